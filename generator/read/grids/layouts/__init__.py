"""Normalises how clerks write tables: ditto marks, short dates, signs, red figures and row order."""
