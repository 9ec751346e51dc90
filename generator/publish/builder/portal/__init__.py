"""Builds the portal (the county's landing site) and the audit site incrementally."""
