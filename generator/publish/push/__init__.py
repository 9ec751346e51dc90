"""Checks who may push which commits."""
