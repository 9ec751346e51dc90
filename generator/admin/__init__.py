"""What an operator does once or now and then: create and upgrade a county, install a server, back it up.

Anything that runs at each publication belongs in ``publish``.
"""
