"""Makes the desk's templates print messages in the reader's language, and all other text as it is.

A "lazy" message (``LazyText``) is a string that remembers its template, so that it can be translated when it
is printed.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from datetime import date, datetime
from typing import Any

from jinja2 import Environment, nodes, pass_context, pass_eval_context
from jinja2.compiler import CodeGenerator, Frame
from jinja2.ext import GETTEXT_FUNCTIONS
from jinja2.filters import make_attrgetter, sync_do_join
from jinja2.runtime import Context
from markupsafe import Markup

from generator.core.config.county_language import county_language
from generator.core.language.stored_notes import translatable_note
from generator.core.language.translate import (
    LazyText,
    current_language,
    desk_term,
    for_user,
    in_user_language,
    needs_space_after,
    reader_reads,
    translate_counted,
    translate_message,
    translate_term,
    user_language,
)
from generator.core.system.template_messages import EnglishMessages
from generator.core.values.fixed_reasons import worded_reason
from generator.core.values.names import names_in
from generator.core.values.period import month_name
from generator.desk.pages.views.choices import worded_cell
from generator.desk.web.app_context import current_context
from generator.importer.links.link_choices import link_word
from generator.read.grids.cell_findings import HIDDEN
from generator.render.parts.roles import role_text

# HTML that ends inside the value of a form's field.
_IN_FIELD = re.compile(r'(?:\svalue="[^"]*|<textarea[^>]*>\s*)\Z')


def _moment_text(moment: datetime, pattern: str = "%Y-%m-%d %H:%M") -> str:
    return current_context().dated(moment).strftime(pattern)


def _commit_day(day: date | str) -> str:
    """Return the date of a commit as pages show it. A demo's visitors commit after its fixed date."""
    demo_day = current_context().counties.last().config.settings.demo_day
    return min(str(day), demo_day.isoformat()) if demo_day else str(day)


def add_wording(environment: Environment) -> None:
    """Let templates translate their own messages, and the lazy messages that they print, join or format."""
    environment.add_extension("jinja2.ext.i18n")
    environment.add_extension(EnglishMessages)
    environment.install_gettext_callables(_gettext, _ngettext, newstyle=True)  # type: ignore[attr-defined]
    environment.code_generator_class = _WordingCodeGenerator
    environment.finalize = _printed
    environment.filters.update(
        term=desk_term,
        said=translate_term,
        month_name=month_name,
        role=role_text,
        reason=worded_reason,
        moment=_moment_text,
        commit_day=_commit_day,
        worded=_worded,
        printed=_printed,
        join=_join,
        stored=_stored,
        named=_named,
        cell=worded_cell,
        original=_original_cell,
        note=translatable_note,
        link_word=link_word,
    )
    environment.globals["option"] = _option
    environment.globals["as_county_stores"] = _as_county_stores


def _gettext(message: str) -> str:
    return _spaced(message, for_user(translate_message(message)))


def _ngettext(singular: str, _plural: str, count: int) -> str:
    with in_user_language():
        return _spaced(singular, translate_counted(singular, count))


def _spaced(chinese: str, translation: str) -> str:
    return f"{translation} " if needs_space_after(chinese, translation) else translation


def _printed(value: object) -> object:
    """Translate a lazy message that other text may follow without a separator."""
    return _spaced(value, for_user(value)) if isinstance(value, LazyText) else _worded(value)


def _worded(value: object) -> object:
    if isinstance(value, LazyText):
        return for_user(value)
    language = user_language()
    # Markup and the values of fields are subclasses of str, and are never taken for the name of a place.
    if language is not None and type(value) is str:
        return language.places.get(value, value)
    return value


def _option(word: str, is_selected: bool = False, title: str = "") -> Markup:
    """Return an option that sends ``word``, and shows its translation or else ``title``."""
    text = for_user(title or translate_term(word))
    selected = Markup(" selected") if is_selected else ""
    value = "" if text == word else Markup(' value="{}"').format(word)
    return Markup("<option{}{}>{}</option>").format(selected, value, text)


def _original_cell(text: str) -> str:
    """Return a cell of a stored original. Its placeholder for personal data is a message."""
    return translate_message(HIDDEN) if text == HIDDEN else text


def _named(word: str) -> str:
    """Return a choice that a browser will put into a text field, as the county writes it."""
    return names_in(current_context().counties.last().config.settings.language).choice(word)


class _FieldValue(str):
    """The value of a form's field, which is printed as it is."""

    __slots__ = ()


def _stored(value: object) -> object:
    is_text = type(value) is str or isinstance(value, LazyText)
    return _FieldValue(value) if is_text else value


@pass_context
def _as_county_stores(context: Context, gettext: Callable[..., str], *arguments: object) -> object:
    with county_language(current_context().root):
        language = current_language()
    with reader_reads(language):
        return context.call(gettext, *arguments)


@pass_eval_context
def _join(context: nodes.EvalContext, parts: Iterable[Any], mark: str = "", attribute: str = "") -> str:
    if attribute:
        parts = map(make_attrgetter(context.environment, attribute), parts)
    return sync_do_join(context, map(_worded if mark else _printed, parts), mark)


class _WordingCodeGenerator(CodeGenerator):
    """Translates the operands of ``~`` and of ``format``, both of which would drop a message's template.

    The value of a form's field comes back and may be stored, so that value never follows the reader.
    """

    def visit_Template(self, node: nodes.Template, frame: Frame | None = None) -> None:
        for joined in list(node.find_all(nodes.Concat)):
            joined.nodes = [self._filtered(part, "printed") for part in joined.nodes]
        for call in list(node.find_all(nodes.Call)):
            if isinstance(call.node, nodes.Getattr) and call.node.attr == "format":
                for keyword in call.kwargs:
                    keyword.value = self._filtered(keyword.value, "worded")
        for output in list(node.find_all(nodes.Output)):
            self._keep_field_values(output)
        super().visit_Template(node, frame)

    def _keep_field_values(self, output: nodes.Output) -> None:
        html = ""
        for index, part in enumerate(output.nodes):
            if isinstance(part, nodes.TemplateData):
                html += part.data
            elif _IN_FIELD.search(html):
                output.nodes[index] = self._field_value(part)

    def _field_value(self, value: nodes.Expr) -> nodes.Expr:
        if isinstance(value, nodes.Call) and getattr(value.node, "name", "") in GETTEXT_FUNCTIONS:
            value.args.insert(0, value.node)
            value.node = nodes.Name(
                "as_county_stores", "load", lineno=value.lineno, environment=self.environment
            )
        return self._filtered(value, "stored")

    def _filtered(self, value: nodes.Expr, name: str) -> nodes.Expr:
        return nodes.Filter(
            value, name, [], [], None, None, lineno=value.lineno, environment=self.environment
        )
