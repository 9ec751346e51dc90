"""The clerk's pages in a browser of this machine; the only door to Flask."""
