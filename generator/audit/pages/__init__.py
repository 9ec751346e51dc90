"""Pages for supervisors: late and missing disclosures, and suspicious corrections."""
