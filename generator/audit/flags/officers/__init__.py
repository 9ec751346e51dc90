"""Red flags about those who hold office. None prints a name, nor points at the roster's row that bears it."""
