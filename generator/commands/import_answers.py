"""Parses what a clerk tells an import on the command line: what a row is, and a figure from outside."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import click

from generator.config.county_config import printable
from generator.importer.prove.verdict import GivenFigure
from generator.importer.recognise.rows.row_words import ANSWERS, Role
from generator.messages import _
from generator.privacy.detect_personal_data import detect
from generator.readers.amounts import read_amount

_LONGEST_REASON = 80


def given_rows(answers: Sequence[str], files: Sequence[Path]) -> dict[tuple[str, str, str], Role]:
    """Return the answers of --row by file, sheet and cell; raises UsageError."""
    if answers and (len(files) > 1 or not files[0].is_file()):
        raise click.UsageError(_("--row 说的是一个文件里的行，请把这个文件单独导入"))
    found = {}
    for answer in answers:
        place, _equals, word = (part.strip() for part in answer.rpartition("="))
        if not place or word not in ANSWERS:
            problem = _("--row 要写成「工作表:格子=是什么」，等号后面是{words}，「{text}」不是")
            raise click.UsageError(problem.format(words=_("、").join(ANSWERS), text=answer))
        sheet, _colon, cell = place.replace("：", ":").rpartition(":")
        found[printable(files[0].name), place[: len(sheet)], cell.upper()] = ANSWERS[word]
    return found


def given_figures(figures: Sequence[str], reason: str) -> tuple[GivenFigure, ...]:
    """Return the figures of --against, each with the reason of --outstanding; raises UsageError."""
    if reason.strip() and not figures:
        raise click.UsageError(_("--outstanding 说的是和哪个数不同，请同时写 --against"))
    if len(reason) > _LONGEST_REASON or detect(reason):
        raise click.UsageError(_("--outstanding 的原因会公开：请写短一些，不要写个人信息"))
    found = []
    for figure in figures:
        names, _equals, text = figure.rpartition("=")
        amount = read_amount(text.strip())
        if amount is None:
            raise click.UsageError(
                _("--against 要写成数目或「账户=数目」，「{text}」不是").format(text=figure)
            )
        words = tuple(filter(None, re.split(r"[\s,，、]+", names)))
        found.append(GivenFigure(amount.number, words, " ".join(reason.split()), is_registered=True))
    return tuple(found)
