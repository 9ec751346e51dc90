"""The reconciliation page: what each row was taken for, her totals beside ours, the next question."""
