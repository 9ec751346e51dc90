"""Attaches receipts to rows, and keeps them there."""
