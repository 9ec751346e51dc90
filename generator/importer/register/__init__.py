"""Writes reviews, postings and days of display into a village's register."""
