"""Reads financial statements, which give income and expense by category, in the layouts that clerks use."""
