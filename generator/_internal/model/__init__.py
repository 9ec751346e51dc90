"""Plain values without I/O: villages, items, periods, tables, findings, sites, the publication log."""
