"""Reads and appends to the publication log, and obtains timestamps for its entries."""
