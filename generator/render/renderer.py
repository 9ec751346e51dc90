"""Renders views into page content through Jinja templates.

A view is the data that one template reads. In templates, the filter ``said`` translates a term, ``anchor``
makes a tel: link, ``spoken`` drops a row number's leading zeros, ``whole`` prevents line breaks in figures,
``aside`` sets a trailing note in small type and ``unit`` a figure's unit. ``rounded`` and ``exact`` write a
value with its unit, and ``percent_of`` gives the length of its bar. ``followed_by`` joins two sentences.
"""

from __future__ import annotations

import copy
from collections.abc import Callable
from decimal import Decimal
from functools import lru_cache
from pathlib import Path
from typing import Any

import jinja2
from markupsafe import Markup

from generator.core.language import translate_counted, translate_message, translate_term
from generator.core.language.translate import cached_per_language, current_language, in_current_language
from generator.core.system.template_messages import EnglishMessages
from generator.core.values.item import DisclosureItem
from generator.core.values.spoken_references import spoken_row
from generator.render.answers.named_persons import has_private_lines, names_somebody
from generator.render.parts.charts import bar_percent
from generator.render.parts.number_text import (
    capitalised,
    day,
    day_beside,
    dialled_digits,
    exact_figure,
    has_bare_columns,
    in_unit,
    join_sentences,
    ledger_figure,
    money_text,
    month_day,
    month_of,
    rounded_amount,
    short_day,
    signed_figure,
)
from generator.render.templating.built_in_environment import BuiltInEnvironment
from generator.render.templating.built_in_templates import FOLDERS
from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.escaping import escape_html, figure_rows, no_break, small_suffix, small_unit
from generator.render.templating.page_styles import page_style
from generator.render.templating.template_cache import TemplateCache
from generator.render.templating.template_sandbox import SandboxedTemplates

# A file may use the macros of those before it.
_MACROS = {
    "household": "_household.html.j2",
    "parts": "_parts.html.j2",
    "frame": "_frame.html.j2",
    "record_parts": "_record.html.j2",
    "elections": "_election.html.j2",
    "corrections": "_corrections.html.j2",
    "plots": "_plots.html.j2",
    "sums": "_sums.html.j2",
    "adds": "_adds.html.j2",
    "month_parts": "_month.html.j2",
}
_NUMBERS = (int, float, Decimal)


class _PackageLoader(jinja2.FileSystemLoader):
    """Loads the package's templates, and none of the modules beside them."""

    def get_source(
        self, environment: jinja2.Environment, template: str
    ) -> tuple[str, str, Callable[[], bool]]:
        if not template.endswith(".j2"):
            raise jinja2.TemplateNotFound(template)
        return super().get_source(environment, template)


class _LazyMacros:
    """A file's macros, which are compiled when the first is used. Most counties need only some files."""

    def __init__(self, environment: jinja2.Environment, template: str) -> None:
        self._environment = environment
        self._template = template

    def __getattr__(self, name: str) -> Any:
        macro = getattr(_macros(self._environment, self._template), name)
        # Stored on the instance, so that later lookups do not come here.
        setattr(self, name, macro)
        return macro


class Renderer:
    """Turns views into HTML; made once per process. Every template can use the macros in ``_MACROS``.

    ``theme`` has the county's custom templates.
    """

    def __init__(self, theme: Path | CountyTheme) -> None:
        self._theme = theme if isinstance(theme, CountyTheme) else CountyTheme(theme)
        # The package's templates need no sandbox, which costs time on every page.
        kind: type[jinja2.Environment] = SandboxedTemplates if self._theme.used else BuiltInEnvironment
        loader = jinja2.ChoiceLoader([self._theme.loader(), _PackageLoader(FOLDERS)])
        self._environment: jinja2.Environment = kind(
            loader=loader,
            autoescape=True,
            undefined=jinja2.StrictUndefined,
            trim_blocks=True,
            lstrip_blocks=True,
            auto_reload=False,
            # Folding constants slows down compiling, and our templates have hardly any.
            optimized=False,
            extensions=["jinja2.ext.i18n", EnglishMessages],
        )
        self._environment.bytecode_cache = TemplateCache(self._environment)
        self._environment.install_gettext_callables(  # type: ignore[attr-defined]
            translate_message,
            lambda singular, _plural, count: translate_counted(singular, count),
            newstyle=True,
        )
        self._environment.globals["_"] = _message
        self._environment.policies["json.dumps_kwargs"] = {"sort_keys": True, "ensure_ascii": False}
        filters = {
            "day": day,
            "month": month_of,
            "said": translate_term,
            "worded": in_current_language,
            "anchor": tel_link,
            "spoken": spoken_row,
            "whole": no_break,
            "figure_rows": figure_rows,
            "followed_by": followed_by,
            "aside": small_suffix,
            "unit": small_unit,
            "rounded": rounded_amount,
            "capitalised": capitalised,
            "money": money_text,
            "column": ledger_figure,
            "signed": signed_figure,
            "month_day": month_day,
            "short_day": short_day,
            "day_beside": day_beside,
            "in_unit": in_unit,
            "exact": exact_figure,
            "percent_of": bar_percent,
            "style_sheet": lambda name: page_style(name).path,
        }
        self._environment.filters.update(filters)
        tests: dict[str, Any] = self._environment.tests
        tests["naming"] = names_somebody
        tests["private"] = has_private_lines
        self._environment.globals["has_bare_columns"] = has_bare_columns
        self._prefix = ""
        self._environments: dict[str, jinja2.Environment] = {}
        self._templates: dict[tuple[str, str], jinja2.Template] = {}
        # The renderers that take over when a custom template fails, by the theme that then remains.
        self._stand_ins: dict[CountyTheme, Renderer] = {}

    @property
    def is_stock(self) -> bool:
        """Return whether the county has no templates of its own, which may read any field of a view."""
        return not self._environment.sandboxed

    def below(self, prefix: str) -> Renderer:
        """Return a renderer for another language, whose pages are below ``prefix`` ("en/")."""
        other = copy.copy(self)
        other._prefix = prefix
        return other

    def content(self, template: str | DisclosureItem, url: str, **context: object) -> str:
        """Return a template, or an item's template, filled for the page at ``url``; raises SetupError.

        In the template, ``link`` makes addresses relative. ``data`` is the relative path to the page's folder
        in the main language, which holds the files; in the main language itself it is "". ``neutral_view`` is
        ``view`` unless it is given.
        """
        if "view" in context:
            context.setdefault("neutral_view", context["view"])
        name = template if isinstance(template, str) else self.template_for(template)
        link = relative_link_function(url, self._prefix)
        # The added "." makes the folder look like a file, so that the link leads to the main language.
        data = link(f"{url}.").removesuffix(".") if self._prefix else ""
        try:
            return self._template(name).render(link=link, data=data, **context)
        except Exception as error:
            remaining = self._theme.recover(error, name)
        if remaining not in self._stand_ins:
            self._stand_ins[remaining] = Renderer(remaining)
        return self._stand_ins[remaining].below(self._prefix).content(template, url, **context)

    def _template(self, name: str) -> jinja2.Template:
        """Return a template in the current language."""
        language = current_language()
        code = language.code if language is not None else ""
        template = self._templates.get((code, name))
        if template is None:
            template = self._templates[code, name] = self._environment_in(code).get_template(name)
            # Jinja copies the globals for every page, and a dict copies much faster than a ChainMap.
            template.globals = dict(template.globals)
        return template

    def _environment_in(self, code: str) -> jinja2.Environment:
        """Return the environment of the current language, whose tag is ``code``."""
        if code not in self._environments:
            environment = self._environment.overlay()
            environment.globals = dict(self._environment.globals)
            # The macros are globals: an import in a template would be resolved again for each page.
            for name, template in _MACROS.items():
                # An error in a county's macros must be reported even if no page of this build uses them.
                load = _macros if environment.sandboxed else _LazyMacros
                environment.globals[name] = load(environment, template)
            self._environments[code] = environment
        return self._environments[code]

    def template_for(self, item: DisclosureItem) -> str:
        """Return the county's own template for the item, or its layout's."""
        name = f"items/{item.name}.html.j2"
        return name if name in self._theme.used else f"layouts/{item.layout}.html.j2"


def _message(message: str, /, **values: object) -> Markup:
    """Return what Jinja's ``_`` returns. That takes three slow calls, and a village has 5,000 messages."""
    html = _message_html(message)
    if "%" not in html:
        return html
    for name, value in values.items():
        # A number stays a number for placeholders such as %(count)d.
        if not isinstance(value, _NUMBERS):
            values[name] = escape_html(value)
    return Markup(str(html) % values)  # noqa: S704 (escaped first)


@cached_per_language(4_096)
def _message_html(message: str) -> Markup:
    return Markup(translate_message(message))  # noqa: S704 (messages are part of the template)


def _macros(environment: jinja2.Environment, template: str) -> jinja2.environment.TemplateModule:
    return environment.get_template(template).module


def relative_link_function(url: str, prefix: str = "") -> Callable[[str], str]:
    """Return a function from addresses below the output folder to links relative to ``url``.

    ``url`` and the targets are written without a language's ``prefix``. Links to pages stay in the language;
    other files exist once for all languages.
    """
    base = "../" * url.count("/")
    above = base + "../" * prefix.count("/")

    def link(target: str) -> str:
        if prefix and not _is_page(target):
            return f"{above}{target}"
        return f"{base}{target}" or "./"

    return link


def _is_page(target: str) -> bool:
    path = target.partition("#")[0]
    return not path or path.endswith("/")


def followed_by(first: str, second: str) -> Markup:
    """Return two sentences as HTML, joined as the current language joins them."""
    return Markup(join_sentences(escape_html(first), escape_html(second)))  # noqa: S704 (escaped first)


@lru_cache(maxsize=256)
def tel_link(phone: str) -> Markup:
    """Return a phone number as the target of a call: digits only."""
    return Markup(f"tel:{dialled_digits(phone)}")  # noqa: S704 (nothing but digits)
