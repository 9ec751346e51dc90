"""Infers the structure of a sheet: its tables and their item, village and period."""
