"""What every stage uses: messages and languages, value types, a county's settings, git and the system.

Nothing here reads a village's records, or knows how they are checked or shown.
"""
