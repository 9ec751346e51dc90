"""Data classes without I/O: villages, items, periods, tables, findings, sites and the log."""
