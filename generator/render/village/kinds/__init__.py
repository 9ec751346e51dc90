"""A page for each kind of spending and income, and its comparison among similar villages."""
