"""Red flags on money that a table names and the ledger lacks."""
