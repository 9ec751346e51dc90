"""Deletes drafts, originals and other copies when they may no longer be kept."""
