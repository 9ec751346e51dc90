"""Words the sentences of a JSON report, whose keys follow the county.

Programs read the reports of a Chinese county, so their sentences are Chinese for every user. In an English
county, the sentences are in the user's language.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar, cast

from generator.core.language.languages import ENGLISH
from generator.core.language.translate import for_user, in_user_language, use_language

_Report = TypeVar("_Report")


def worded_json(make: Callable[[], _Report], county_language: str) -> _Report:
    """Return the dicts and lists that ``make`` returns, with their sentences worded."""
    if county_language != ENGLISH:
        with use_language(None):
            return make()
    with in_user_language():
        return cast("_Report", _for_user(make()))


def _for_user(value: Any) -> Any:
    if isinstance(value, dict):
        return {_for_user(key): _for_user(entry) for key, entry in value.items()}
    if isinstance(value, list | tuple):
        return [_for_user(entry) for entry in value]
    return for_user(value) if isinstance(value, str) else value
