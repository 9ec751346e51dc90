"""The commands, options and Python names that the manual promises still exist."""

from __future__ import annotations

from pathlib import Path

import click

import cunwu
from generator.cli import verbs
from tests.support.manual.promises import promised_names
from tests.support.sample import AS_OF, lean_sample


def options_of(command_line: str) -> set[str]:
    """Return the options of a command such as "cunwu bank import"."""
    command = verbs
    for word in command_line.split()[1:]:
        command = command.get_command(click.Context(command), word)
        assert command is not None, f"{command_line} does not exist"
    return {name for option in command.params for name in (*option.opts, *option.secondary_opts)}


def test_every_promised_command_and_option_exists():
    missing = []
    for section in ("commands", "hidden commands"):
        for command_line, options in promised_names(section).items():
            present = options_of(command_line)
            missing += [f"{command_line} {option}" for option in options if option not in present]

    assert missing == []


def test_every_promised_python_name_exists(tmp_path: Path):
    root = lean_sample(tmp_path, "finance", villages=("qingxi/qingshi",))
    ledger = root / "content/qingxi/qingshi/finance/2026-09.csv"
    text = ledger.read_text("utf-8")
    ledger.unlink()
    ledger.write_text(text.replace("2026-09-01", "2026-13-01", 1), "utf-8")
    county = cunwu.open_county(root)
    table = county.table("finance", "qingshi", "2026-09")
    check = county.check(AS_OF)
    owners = {
        "cunwu": cunwu,
        "county": county,
        "table": table,
        "village": table.village,
        "row": next(iter(table)),
        "finding": table.findings[0],
        "check": check,
        "findings": check.findings,
        "report": county.build(AS_OF),
        "flags": cunwu.FlagList(),
    }

    missing = []
    for owner, names in promised_names("python").items():
        missing += [f"{owner}.{name}" for name in names if not hasattr(owners[owner], name)]

    assert missing == []
