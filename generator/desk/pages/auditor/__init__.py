"""The auditor's screens: red flags, records and evidence."""
