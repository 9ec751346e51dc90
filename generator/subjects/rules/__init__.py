"""Village rules: their editions and articles."""
