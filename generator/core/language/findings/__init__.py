"""The message templates of findings (errors and warnings), grouped by topic."""
