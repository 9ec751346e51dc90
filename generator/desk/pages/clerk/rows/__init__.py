"""The short forms for one row of a table, and for a village's phone numbers."""
