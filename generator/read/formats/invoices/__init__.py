"""Reads what an electronic invoice says of itself: in its QR code and its text."""
