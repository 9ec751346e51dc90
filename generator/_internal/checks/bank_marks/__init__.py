"""Whether a ledger is still the one that agreed with the bank; no statement is read here."""
