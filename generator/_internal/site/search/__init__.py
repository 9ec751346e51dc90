"""Search indexes that a phone can load, and their pages."""
