"""What programs written for version 0.1 still call; the package itself imports nothing from here."""
