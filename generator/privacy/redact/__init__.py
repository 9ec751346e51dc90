"""Takes personal data out: masks names, cleans receipts, and deletes expired lists."""
