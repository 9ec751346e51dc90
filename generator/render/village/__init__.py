"""Pages of one village."""
