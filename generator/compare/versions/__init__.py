"""Versions and corrections of published records, as git records them."""
