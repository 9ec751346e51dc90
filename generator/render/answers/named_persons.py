"""Keeps persons' names out of what is passed on to a group or read over the loudspeaker."""

from __future__ import annotations

import re
from functools import lru_cache

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.names.find_names import find_names
from generator.core.values.item import TableSchema
from generator.core.values.per_village import per_village
from generator.privacy.detectors.normalise import plain_text
from generator.render.answers.answer import Answer

# 付保洁费 means "paid for cleaning", but 付 ("pay") is a surname too, and 保洁 ("cleaning") could be a given
# name. The same goes for 保安 ("security").
_PAYS_A_JOB = re.compile("^付(?=保洁[员费工人]|保安[员费])")
_UNMASKED_PRIVACIES = ("", "public")


@per_village
def lists_persons(schema: TableSchema) -> bool:
    """Return whether a table's rows are about private persons, whether by name or by code."""
    return any(
        field.role == "person" or field.privacy not in _UNMASKED_PRIVACIES or is_person_heading(field.name)
        for field in schema.fields
    )


@lru_cache(maxsize=4_096)
def names_in(text: str) -> tuple[str, ...]:
    """Return what seem to be personal names in a clerk's own words."""
    plain = plain_text(_PAYS_A_JOB.sub("", text))
    return tuple(plain[start:end] for start, end in find_names(plain))


def names_somebody(text: str) -> bool:
    """Return whether a clerk's text seems to contain a person's name."""
    return bool(names_in(text))


def has_private_lines(answer: Answer) -> bool:
    """Return whether the lines of an answer stay out of pictures and shared texts."""
    return answer.may_name_persons or any(names_somebody(line.label) for line in answer.lines)
