"""The county desk's pages for the bank's statements."""
