"""Elections, by-elections and recalls, as their pages and answers tell them."""
