"""Submit, review, approve, reject, revert and sync: branches and signed merges."""
