"""Exchanges commits with other machines, and checks who may push them."""
