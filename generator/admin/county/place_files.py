"""The first files of a new township or village."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import date

from generator.admin.county.init_answers import TownshipAnswer, VillageAnswer
from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language.languages import SOURCE
from generator.read.registers.publications_file import empty_register


def place_files(
    townships: Sequence[TownshipAnswer],
    villages: Sequence[VillageAnswer],
    catalogue: Catalogue,
    first_day: date | None = None,
    language: str = SOURCE,
    *,
    added_on: date | None = None,
) -> dict[str, bytes]:
    """Return the first files of townships and villages, by their paths below the content folder.

    The villages owe no period that begins before ``first_day``. Without it, ``added_on`` is the date on which
    they join a county that began earlier.
    """
    since = ""
    if first_day:
        since = f'valid_from: "{first_day}"\n'
    elif added_on:
        since = f'added_on: "{added_on}"\n'
    register = empty_register(catalogue.register.schema, language).decode()
    files = {}
    for township in townships:
        text = f'name: {quoted(township.name)}\ncode: "{township.code}"\ncontacts: []\n'
        files[f"{township.folder}/township.yaml"] = text
    for village in villages:
        folder = f"{village.township}/{village.slug}"
        name = village.name if village.name.isalpha() else quoted(village.name)
        households = f"households: {village.households}\n" if village.households else ""
        files[f"{folder}/village.yaml"] = (
            f"slug: {village.slug}\nname: {name}\ncode: {quoted(village.code)}\n"
            f"kind: {village.kind}\n{households}{since}contacts: []\n"
        )
        files[f"{folder}/publications.csv"] = register
    return {path: text.encode() for path, text in files.items()}


def quoted(text: str) -> str:
    """Return a text as a YAML value in quotation marks."""
    return json.dumps(text, ensure_ascii=False)
