"""The Flask routes of the desk."""
