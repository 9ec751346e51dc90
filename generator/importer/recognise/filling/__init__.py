"""Fills the cells that a sheet leaves empty: days, groups, categories, amounts and numbers."""
