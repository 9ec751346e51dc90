"""Opens a file of any supported format as a workbook, and makes example rows for a blank one."""
