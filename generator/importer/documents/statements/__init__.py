"""Reads the balance sheet and the income statement that the accounting rules prescribe."""
