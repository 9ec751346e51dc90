"""Turns an upload into a submission, and previews what the submission would change."""
