"""Red flags about land, ponds and buildings that are let."""
