"""The one note beside an answer: that by the records' fields it is incomplete or replaced."""
