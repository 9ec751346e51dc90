"""Opens an input file of any supported format as a workbook of cell grids."""
