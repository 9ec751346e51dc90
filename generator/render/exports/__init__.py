"""Exports a county's data as SQLite, CSV and Parquet."""
