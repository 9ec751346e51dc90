"""A county's records as SQLite, CSV and Parquet; the only door to PyArrow."""
