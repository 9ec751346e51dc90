"""Parses the option --row of an import, and finds the file that each answer is about.

For example, ``--row March:C5=total`` says that the row with the cell C5 in the sheet March is a total.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from pathlib import Path

import click

from generator.core.language import _
from generator.core.system.shown_names import printable
from generator.core.values.finding import Finding
from generator.importer.workbooks.open_file import open_workbook
from generator.read.folders.source_file import read_bytes
from generator.read.formats.cells.row_words import ANSWERS, ENGLISH_ANSWERS, Role


def given_rows(answers: Sequence[str], names: Mapping[Path, str]) -> dict[tuple[str, str, str], Role]:
    """Return the answers by file, sheet and cell; raises UsageError. ``names`` are those of the files."""
    files = _Files(names)
    roles = {}
    for answer in answers:
        location, _equals, word = (part.strip() for part in answer.rpartition("="))
        role = ANSWERS.get(word) or ENGLISH_ANSWERS.get(word.lower())
        if not location or role is None:
            problem = _(
                "--row expects SHEET:CELL=TYPE, where TYPE is entry, total, opening, closing, part or skip, "
                "but got “{text}”"
            )
            raise click.UsageError(problem.format(text=answer))
        prefix, _colon, cell = location.replace("：", ":").rpartition(":")
        file, sheet = files.locate(location[: len(prefix)], answer)
        roles[file, sheet, cell.upper()] = role
    return roles


class _Files:
    """The files of an import. They are opened only if an answer does not show which one it is about."""

    def __init__(self, names: Mapping[Path, str]) -> None:
        self._paths = {printable(name): path for path, name in names.items()}

    def locate(self, prefix: str, answer: str) -> tuple[str, str]:
        """Return the file and sheet for SHEET, FILE or FILE:SHEET, which precedes the cell in ``answer``."""
        file, _colon, sheet = prefix.partition(":")
        if file in self._paths:
            return file, sheet
        candidates = list(self._paths)
        if len(candidates) > 1:
            candidates = [name for name in candidates if prefix in self._sheets[name]]
        if len(candidates) != 1:
            problem = _("It is unclear which file --row {text} refers to; write --row FILE:{text}")
            raise click.UsageError(problem.format(text=answer))
        return candidates[0], prefix

    @cached_property
    def _sheets(self) -> dict[str, list[str]]:
        return {name: _sheet_names(path, name) for name, path in self._paths.items()}


def _sheet_names(path: Path, name: str) -> list[str]:
    content = read_bytes(str(path), name)
    if isinstance(content, Finding):
        return []
    workbook, _findings = open_workbook(content, name)
    return [grid.name for grid in workbook.grids]
