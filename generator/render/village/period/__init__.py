"""The page of one data file: one disclosure item in one period."""
