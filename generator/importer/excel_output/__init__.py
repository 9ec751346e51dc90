"""Writes workbooks: blank forms for clerks, and copies of their own with the errors marked."""
