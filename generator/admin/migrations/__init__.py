"""The one-time changes with which ``cunwu upgrade`` brings a county's repository up to date."""
