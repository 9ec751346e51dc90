"""Red flags about lists of subsidies, and about votes."""
