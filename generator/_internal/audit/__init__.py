"""What supervisors use: red flags, the bank's reconciliation and the audit site."""
