"""Red flags on the balances that one table hands on to the next."""
