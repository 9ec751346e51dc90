"""Words the subjects of the commits that cunwu makes. Programs read only trailers, which stay Chinese."""

from __future__ import annotations

from pathlib import Path

from generator.core.config.staff_language import staff_language
from generator.core.language import translate_again, use_language
from generator.core.language.languages import ENGLISH


def commit_subject(root: Path, message: str, language: str = "") -> str:
    """Return ``message`` in English if that is the language of the county at ``root``, whoever commits.

    Fill in placeholders afterwards. Give the county's ``language`` if its settings are not in ``root``.
    """
    if (language or staff_language(root)) != ENGLISH:
        return message
    from generator.core.config.translations import load_language

    with use_language(load_language(root, ENGLISH)):
        return str(translate_again(message))
