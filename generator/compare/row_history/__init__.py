"""The history of single rows, traced through the changes to their file."""
