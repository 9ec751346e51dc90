"""cunwu diff --corrections: reports the corrections that were made after publication."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.auditor.diff_arguments import asked_path, asked_span
from generator.commands.common_options import effective_date
from generator.compare.corrections.corrections_report import (
    corrections_csv,
    corrections_html,
    corrections_json,
    corrections_text,
)
from generator.compare.corrections.county_corrections import CountyCorrections, read_county_corrections
from generator.core.config.staff_language import staff_language
from generator.core.language import _, in_user_language, join_list
from generator.publish.builder.config_cache import load_county

_FORMATS = ("text", "json", "html", "csv")
# These formats follow the user's language, and JSON follows the county's.
_FOR_PEOPLE = {"text": corrections_text, "html": corrections_html, "csv": corrections_csv}


def corrections_report(root: Path, names: tuple[str, ...], form: str) -> str:
    """Return the report on the period and the paths in ``names``; raises UsageError for another ``form``."""
    if form not in _FORMATS:
        message = _("--corrections supports these formats: {names}")
        raise click.UsageError(message.format(names=join_list(_FORMATS)))
    corrections = _corrections(root, names)
    if form == "json":
        return corrections_json(corrections, staff_language(root))
    with in_user_language():
        return _FOR_PEOPLE[form](corrections)


def _corrections(root: Path, names: tuple[str, ...]) -> CountyCorrections:
    config, _county = load_county(root)
    as_of = effective_date(None, config.settings.as_of)
    span, rest = asked_span(names, as_of)
    paths = [asked_path(name, root) for name in rest]
    return read_county_corrections(config, span, as_of, [path for path in paths if path])
