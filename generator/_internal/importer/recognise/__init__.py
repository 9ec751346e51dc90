"""Proposes what a sheet holds: its tables, their item, village and period."""
