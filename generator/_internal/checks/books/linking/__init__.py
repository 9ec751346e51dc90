"""Links the sums that tables state with the ledger's entries."""
