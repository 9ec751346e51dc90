"""Red flags on the balances that are carried from one table to the next."""
