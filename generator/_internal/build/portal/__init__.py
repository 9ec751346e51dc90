"""Builds the portal and the audit site, part by part."""
