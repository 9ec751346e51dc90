"""Where git keeps submissions: a branch while one waits, another ref once it is done.

A submission is a change that a clerk has handed in at the desk, the web application, for review.
"""

WAITING = "refs/heads/"
DONE = "refs/cunwu/"
BRANCH = "desk/"
WAITING_FOLDER = f"{WAITING}{BRANCH}"
