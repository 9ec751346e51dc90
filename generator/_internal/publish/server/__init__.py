"""A county's own server: its repositories, its night, its web server and its health."""
