"""Keeps programs working that were written for a released version; nothing in ``_internal`` imports this."""
