"""The verbs that set a county up, and check and build it."""
