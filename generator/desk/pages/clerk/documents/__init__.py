"""The form for a document, which is a record stored as YAML, such as the decision of a meeting."""
