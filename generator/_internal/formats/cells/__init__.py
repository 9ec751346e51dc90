"""A sheet as a grid of cells, and the ways in which people write amounts, dates and labels in them."""
