"""The remarks beside an answer, which say that it is incomplete, doubtful or replaced."""
