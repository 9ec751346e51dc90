"""The verbs of auditors: they compare, verify and export."""
