"""Reads workbooks as their office program shows them: .xlsx, .xls, .et and .ods."""
