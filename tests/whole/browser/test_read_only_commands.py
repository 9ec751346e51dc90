"""Every command that only reads a county works in each of its formats, on the sample and the tutorial."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import click
import pytest

from generator.cli import verbs
from generator.core.git.run_git import git_text
from tests.support.cli import cunwu
from tests.support.manual.blocks import Reader, blocks_of

ALL_CHANGES = "HEAD~3 HEAD"
ONE_TABLE = "{first} HEAD content/qingxi/qingshi/finance/{month}.csv"
CORRECTIONS = "--corrections 2025-12-31 2099-12-31"
# Some formats of `diff` belong to one of its modes only.
NOT_OFFERED = {
    ALL_CHANGES: ("--format csv", "--format highlighter"),
    ONE_TABLE: ("--format csv",),
    CORRECTIONS: ("--format markdown", "--format highlighter"),
}
# The arguments of each command. {out} stands for a new path outside the county.
READ_ONLY = {
    "check": ["--workers 1"],
    "items": [""],
    "flags": ["--workers 1"],
    "diff": [ALL_CHANGES, ONE_TABLE, CORRECTIONS],
    "log": ["qingshi {entry}"],
    "bank show": ["--village qingshi"],
    "verify": ["../www/current"],
    "reproduce": ["HEAD ../www/current --workers 1"],
    "export": ["{out}"],
    "export-docs": ["qingshi {out}"],
    "template": ["finance --village qingshi --out {out}.xlsx"],
    "poster": ["qingshi {month} --item finance --out {out}"],
    "privacy scan": ["content"],
    "words": ["en --output {out}"],
    "owners": [""],
    "upgrade": ["--diff"],
    "copies": ["../www"],
    "doctor": [""],
}
# These commands exit with 1 when they have something to report.
REPORTING = ("diff", "bank show", "doctor")


def commands_of(group: click.Group, prefix: str = "") -> Iterator[tuple[str, click.Command]]:
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        if isinstance(command, click.Group):
            yield from commands_of(command, f"{name} ")
        elif command is not None:
            yield prefix + name, command


def formats_of(command: click.Command) -> list[str]:
    for option in command.params:
        if "--format" in option.opts and isinstance(option.type, click.Choice):
            return [f"--format {choice}" for choice in option.type.choices]
    return []


def command_lines() -> Iterator[tuple[str, str]]:
    commands = dict(commands_of(verbs))
    for name, variants in READ_ONLY.items():
        for arguments in variants:
            for form in formats_of(commands[name]) or [""]:
                if form not in NOT_OFFERED.get(arguments, ()):
                    yield name, f"{name} {arguments} {form}"


def make_sample(folder: Path) -> None:
    assert cunwu("init", "county", "--sample", cwd=folder).returncode == 0
    for verb in (("build",), ("publish", "../www")):
        done = cunwu(*verb, cwd=folder / "county")
        assert done.returncode == 0, done.stdout + done.stderr


def follow_tutorial(folder: Path) -> None:
    reader = Reader(folder)
    for block in blocks_of("zh/start/tutorial"):
        if block.language == "sh":
            reader.follow(block)


def test_no_read_only_command_with_formats_is_missing_from_the_list():
    with_formats = {name for name, command in commands_of(verbs) if formats_of(command)}

    assert with_formats - READ_ONLY.keys() == {"import"}


@pytest.mark.soak
@pytest.mark.parametrize(
    ("make", "month", "entry"),
    [
        (make_sample, "2026-09", "公厕疏通"),
        (follow_tutorial, "2026-10", "修水渠"),
    ],
    ids=["sample", "tutorial"],
)
def test_every_read_only_command_works_in_each_format(
    tmp_path: Path, make: Callable[[Path], None], month: str, entry: str
):
    make(tmp_path)
    county = tmp_path / "county"
    before = git_text(county, "status", "--porcelain")
    first = git_text(county, "rev-list", "--max-parents=0", "HEAD")
    failures = []

    for number, (name, line) in enumerate(command_lines()):
        words = line.format(month=month, entry=entry, first=first, out=f"../output-{number}").split()
        done = cunwu(*words, cwd=county)
        if done.returncode not in ((0, 1) if name in REPORTING else (0,)):
            failures.append(f"{line}: exit {done.returncode}\n{done.stdout[-300:]}{done.stderr[-600:]}")

    assert not failures, "\n".join(failures)
    assert git_text(county, "status", "--porcelain") == before
