"""Versions and corrections of published records, as git tells them."""
