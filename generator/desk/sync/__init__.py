"""Exchanges the desk's commits with the server and with other desks."""
