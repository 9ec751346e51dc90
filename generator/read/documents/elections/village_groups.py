"""Recognises the village group of a candidate, in a heading or in brackets after the name."""

from __future__ import annotations

from generator.read.formats.cells.normalise_label import without_brackets

_GROUP_HEADINGS = ("组", "屯", "社", "队", "自然村", "group")


def is_group_heading(text: str) -> bool:
    """Return whether a column of a tally holds the village group in which each candidate lives."""
    heading, _remarks = without_brackets(text.lower())
    return heading.rstrip("别号").endswith(_GROUP_HEADINGS)


def group_in_name(name: str) -> str:
    """Return the village group in a name such as 王某甲（一组）, or "" if the name has none."""
    group = name.partition("（")[2].removesuffix("）")
    return group if is_group_heading(group) else ""
