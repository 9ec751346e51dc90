"""The desk's screens and their routes, grouped by the role that uses them."""
