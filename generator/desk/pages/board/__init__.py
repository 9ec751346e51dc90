"""The month board, and the page of an approved submission.

The month board is the desk's home page. It shows the state of each table that a village has to publish, and
who has to act next.
"""
