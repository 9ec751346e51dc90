"""Red flags on changes after publication."""
