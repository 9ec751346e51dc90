"""Red flags about officials. None prints a name, or cites the row of the roster that contains it."""
