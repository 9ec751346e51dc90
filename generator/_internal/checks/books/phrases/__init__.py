"""Reads sums and months out of what clerks wrote."""
