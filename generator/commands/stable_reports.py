"""Keeps the system's locale out of the reports that commands write to files or for other programs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import click

from generator.core.language.translate import ignoring_locale


def keep_reports_stable(command: click.Command) -> None:
    """Let ``command`` ignore the locale, unless it reports as text on the screen."""
    callback = command.callback
    if callback is None:
        return

    def run(**options: Any) -> Any:
        if _is_text_on_screen(options):
            return callback(**options)
        with ignoring_locale():
            return callback(**options)

    command.callback = run


def _is_text_on_screen(options: Mapping[str, Any]) -> bool:
    """Return whether none of --format, --output and --reports asks for anything else."""
    return options.get("form", "text") == "text" and not options.get("output") and not options.get("reports")
