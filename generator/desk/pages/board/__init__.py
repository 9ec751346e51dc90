"""The month board, and the page of an approved submission."""
