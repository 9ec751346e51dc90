"""What many pages are made of: tables, charts, badges, numbers in words, QR codes."""
