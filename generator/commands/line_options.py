"""The options by which a clerk decides the open lines of a document."""

from __future__ import annotations

import re

import click

from generator.messages import N_, _

_RANGE = re.compile(r"([0-9]{1,5})(?:[-–]([0-9]{1,5}))?")


def _numbers(_context: click.Context, _option: click.Parameter, texts: tuple[str, ...]) -> frozenset[int]:
    numbers: set[int] = set()
    for text in map(str.strip, re.split("[,，、]", ",".join(texts)) if texts else ()):
        match = _RANGE.fullmatch(text)
        if match is None:
            raise click.UsageError(_("段号要写成 5 或 5-9，「{text}」不是").format(text=text))
        numbers.update(range(int(match[1]), int(match[2] or match[1]) + 1))
    return frozenset(numbers)


leave_out_option = click.option(
    "--leave-out",
    "left_out",
    multiple=True,
    callback=_numbers,
    metavar=N_("段号"),
    help=N_("文书里没有着落的这几段不收，例如 5,8-12"),
)
keep_option = click.option(
    "--keep",
    "kept",
    multiple=True,
    callback=_numbers,
    metavar=N_("段号"),
    help=N_("文书里没有着落的这几段，照原样放进正文或说明"),
)
