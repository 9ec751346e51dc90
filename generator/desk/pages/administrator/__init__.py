"""The county's settings in the browser, for the administrator."""
