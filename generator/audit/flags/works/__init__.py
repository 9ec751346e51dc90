"""Red flags about works and their tenders."""
