"""The answers on elections, by-elections and recalls."""
