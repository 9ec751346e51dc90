"""Data Packages and ZIP files of a village."""
