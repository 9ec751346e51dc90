"""The addresses of the clerk's pages."""
