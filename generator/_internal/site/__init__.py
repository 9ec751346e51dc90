"""Records become pages: no writing and no clock."""
