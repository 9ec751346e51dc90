"""Red flags on the ledger's payments."""
