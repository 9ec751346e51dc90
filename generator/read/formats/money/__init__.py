"""The currencies, scales and notations in which a table states its amounts."""
