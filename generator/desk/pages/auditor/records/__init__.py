"""Published tables as the auditor opens them."""
