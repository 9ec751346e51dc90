"""Renders Jinja templates other than site pages: server configurations, scripts and reports."""

from __future__ import annotations

import shlex
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.language import translate_message
from generator.core.language.translate import LazyText

if TYPE_CHECKING:
    import jinja2


def render_template(path: Path, /, **values: object) -> str:
    """Return the template at ``path`` filled with ``values``; it may include the templates beside it.

    Templates have ``_`` for messages and the filter ``shell``, which quotes a value as one shell word.
    Values are escaped for HTML in ``*.html.j2`` only. A line that holds nothing but a tag leaves no trace.
    """
    return _environment(path.parent).get_template(path.name).render(values)


@cache
def _environment(folder: Path) -> jinja2.Environment:
    # Imported late: hooks and pushes load the modules that have templates, but render none.
    import jinja2

    from generator.core.system.template_messages import EnglishMessages

    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(folder),
        undefined=jinja2.StrictUndefined,
        autoescape=jinja2.select_autoescape(["html.j2"]),
        finalize=lambda value: format(value) if isinstance(value, LazyText) else value,
        extensions=[EnglishMessages],
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )
    environment.globals["_"] = translate_message
    environment.filters["shell"] = lambda value: shlex.quote(str(value))
    return environment
