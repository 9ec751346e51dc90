"""The worklist at the desk: auditors ask and close, villages answer."""
