"""A village's books: their entries, reversals, balances and totals. A "side" is income or expense."""
