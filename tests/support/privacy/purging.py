"""A telephone number that was committed, and ``cunwu privacy purge`` run against it."""

from __future__ import annotations

from pathlib import Path
from random import Random

from click.testing import CliRunner, Result

from generator.commands.privacy.privacy_purge import purge
from tests.support.git.repositories import Repo
from tests.support.privacy.generators import citizen, mobile

RNG = Random(31)
PHONE, PERSON = str(mobile(RNG)), str(citizen(RNG))
ANSWERS = ("--kind", "mobile", "--role", "县农经科管理员", "--reason", "三月误传")
DONE = ("--yes", "--unsigned", *ANSWERS)


def leaked(root: Path) -> Repo:
    """Return a repository whose history holds the number in a file and in a message."""
    repository = Repo(root)
    repository.commit(content__a=f"户主,电话\n甲,{PHONE}\n")
    repository.commit(f"更正 {PHONE}", content__a="户主\n甲\n")
    return repository


def run(repository: Repo, *arguments: str | Path, given: str = f"{PHONE}\n") -> Result:
    return CliRunner().invoke(purge, ["--root", str(repository.root), *map(str, arguments)], input=given)
