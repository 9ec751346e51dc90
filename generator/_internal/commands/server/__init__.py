"""The verbs of a server: publish, roll back, back up, restore."""
