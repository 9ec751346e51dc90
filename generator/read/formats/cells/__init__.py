"""The grid model of a spreadsheet, and parsers for amounts, dates and labels in its cells."""
