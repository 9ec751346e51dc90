"""The verbs of clerks: they bring records in."""
