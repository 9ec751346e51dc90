"""Where git keeps submissions: a branch while one waits, another ref once it is done."""

WAITING = "refs/heads/"
DONE = "refs/cunwu/"
BRANCH = "desk/"
WAITING_FOLDER = f"{WAITING}{BRANCH}"
