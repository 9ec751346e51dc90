"""The wording of each finding, by the part of the program that reports it."""
