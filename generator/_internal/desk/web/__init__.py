"""The Flask application of the desk."""
