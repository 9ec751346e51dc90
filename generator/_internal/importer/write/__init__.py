"""Turns proved tables into record files and lines of the register."""
