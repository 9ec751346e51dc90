"""Finds a village's files and reads them into typed tables, or findings; the only door to Frictionless."""
