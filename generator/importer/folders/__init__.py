"""Bulk import of a folder of old files, grouped by village and period."""
