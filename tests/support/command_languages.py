"""The smallest counties and servers for which a command chooses its language."""

from __future__ import annotations

from pathlib import Path

from generator.commands.command_language import command_language
from generator.core.config.staff_language import SETTINGS
from generator.core.git.run_git import try_git
from generator.core.language import _, for_user


def county_with(folder: Path, settings: str) -> Path:
    (folder / "site_config").mkdir(parents=True)
    (folder / SETTINGS).write_text(settings, "utf-8")
    return folder


def server_of(county: Path) -> Path:
    try_git(county, "init")
    try_git(county, "add", ".")
    try_git(county, "-c", "user.name=Clerk", "-c", "user.email=a@example.invalid", "commit", "-m", "Start")
    try_git(county, "clone", "--bare", ".", "../county.git")
    return county.with_name("county.git")


def is_english(*arguments: str) -> bool:
    with command_language(["cunwu", *arguments]):
        return for_user(_("Options")) == "Options"
