"""What the desk has only on the county's server: signing in, and rights for every route."""
