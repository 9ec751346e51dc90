"""Reads spreadsheets with values as Excel would display them: .xlsx, .xls, .et and .ods."""
