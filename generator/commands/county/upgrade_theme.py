"""The part of ``cunwu upgrade`` that deletes unedited copies of theme files, and tries edited templates."""

from __future__ import annotations

import logging
import tempfile
from collections.abc import Iterator
from datetime import date
from logging.handlers import QueueHandler
from pathlib import Path
from queue import SimpleQueue

from generator.admin.migrations.upgrade_files import FileAction, UpgradeStep
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.own_site.own_files import follow_links
from generator.core.config.setup_files import theme_folders
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.publish.builder.build_paths import BuildPaths
from generator.render.templating.county_theme import FAILURE_LOGGER, TEMPLATE_SUFFIXES, CountyTheme


def copy_deletions(root: Path) -> Iterator[UpgradeStep]:
    """Yield a step that deletes each unedited copy of a built-in file; raises SetupError."""
    for theme in _themes(root):
        # A file that an edited style sheet imports is published only while the county has it.
        imported = set[str]().union(*follow_links([theme.folder], theme.used).values())
        for name in sorted(theme.copies - imported):
            path = theme.folder / name
            yield UpgradeStep(path.relative_to(root).as_posix(), FileAction.REMOVED, path.read_bytes(), None)


def template_failures(root: Path, as_of: date) -> list[str]:
    """Return a warning for each published template that fails, and the error that stops the build, if any.

    A template can fail on any page, so a county with custom templates is built in a temporary folder, and
    its posters are rendered.
    """
    if not any(name.endswith(TEMPLATE_SUFFIXES) for theme in _themes(root) for name in theme.used):
        return []
    # Most counties have no custom template, and the build is slow to import.
    from generator.audit.build_step.county_audit import AUDIT_STEP
    from generator.publish.builder.build_county import run_build

    records: SimpleQueue[logging.LogRecord] = SimpleQueue()
    handler = QueueHandler(records)
    logger = logging.getLogger(FAILURE_LOGGER)
    logger.addHandler(handler)
    errors = []
    try:
        with tempfile.TemporaryDirectory(prefix="cunwu-") as scratch:
            run_build(root, BuildPaths.below(Path(scratch)), as_of=as_of, audit_step=AUDIT_STEP)
    except SetupError as error:
        message = _(
            "The new version rejects this setting, "
            "and the site will not be updated until it is corrected: {problem}"
        )
        errors.append(message.format(problem=error))
    else:
        errors += _poster_errors(root, as_of)
    finally:
        logger.removeHandler(handler)
    warnings = {records.get().getMessage() for _record in range(records.qsize())}
    return [*sorted(warnings), *errors]


def _poster_errors(root: Path, as_of: date) -> list[str]:
    from generator.publish.builder.posters.render_posters import try_poster_templates

    try:
        try_poster_templates(root, as_of)
    except SetupError as error:
        return [_("Notice sheets cannot be printed until this is corrected: {problem}").format(problem=error)]
    return []


def _themes(root: Path) -> list[CountyTheme]:
    return [CountyTheme(folder) for folder in theme_folders(root, MkDocsFile(root))]
