"""Where git keeps submissions: a branch while one waits, another ref once it is done."""

WAITING, DONE = "refs/heads/", "refs/cunwu/"
BRANCH = "desk/"
WAITING_FOLDER = f"{WAITING}{BRANCH}"
