"""Finds a village's CSV and YAML files, and parses them into typed tables or findings."""
