"""Loads the ``short`` sections of a document's schema.

A short form says what a clerk may leave out of a document, or write more briefly. For example, the fields
of a list's only row may be written among the top-level fields (the "head"). ``ShortForm`` lists the
options.
"""

from __future__ import annotations

from collections.abc import Container, Iterable
from dataclasses import replace

from generator.core.config.config_reader import Section
from generator.core.language import _
from generator.core.values.item import DisclosureItem, Field, ShortForm


def load_short_form(section: Section) -> ShortForm:
    """Return the short form of a head or a list."""
    if not section.names():
        return ShortForm()
    keys, defaults, from_head = map(section.section, ("keys", "defaults", "from_head"))
    form = ShortForm(
        ask=section.texts("ask"),
        keys={name: keys.texts(name) for name in keys.names()},
        defaults={name: defaults.text(name) for name in defaults.names()},
        may_lack=section.texts("may_lack"),
        in_head=section.flag("in_head"),
        from_head={name: from_head.text(name) for name in from_head.names()},
        implied_by=section.text("implied_by", ""),
        is_optional=section.flag("optional"),
    )
    section.close()
    return form


def with_short_spellings(fields: tuple[Field, ...], section: Section) -> tuple[Field, ...]:
    """Return ``fields`` with the spellings that earlier schemas state under ``short``."""
    if "spellings" not in section.names():
        return fields
    by_name = {field.name: field for field in fields}
    for name, words in section.section("spellings").entries():
        if name not in by_name:
            section.fail(_("There is no column “{key}”").format(key=name), "spellings")
        pairs = ((word, words.text(word)) for word in words.names())
        by_name[name] = replace(by_name[name], spellings=(*by_name[name].spellings, *pairs))
    return tuple(by_name.values())


def require_short_names(item: DisclosureItem, section: Section) -> None:
    """Raise SetupError where a short form names a field or list that the item lacks."""

    def require(names: Iterable[str], known: Container[str], part: str) -> None:
        for name in names:
            if name and name not in known:
                owner = section.section("parts").section(part) if part else section
                owner.fail(_("There is no column “{key}”").format(key=name), "short")

    for part, schema in {"": item.schema, **item.parts}.items():
        form = schema.short
        field_names = [field.name for field in schema.fields]
        require((*form.ask, *form.may_lack, *form.defaults, *form.from_head), field_names, part)
        require(form.keys, field_names if part else [*field_names, *item.parts], part)
        require(form.from_head.values(), [field.name for field in item.schema.fields], part)
        require([form.implied_by], item.parts, part)
