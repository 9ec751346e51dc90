"""Red flags from the bank's statements and from invoices."""
