"""The choice in a form that links a document or a row to a project or a contract (a "thing").

Where the schema has no field for it, the link is a citation such as 「（项目 2026-01）」 in one of its texts.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import Books
from generator.compare.changes.rows.row_updates import is_kept_by_row
from generator.core.language import join_texts, translate_term, with_term
from generator.core.values.item import DisclosureItem
from generator.core.values.spoken_references import is_sayable
from generator.core.values.village import Village
from generator.desk.pages.views.choices import Choice, ChoiceGroup, table_items
from generator.desk.stores.row_drafts import TablesSoFar
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import text_field
from generator.importer.links.link_choices import link_word
from generator.subjects.finance.citations import Ref

# A name, and the citation in Chinese or ASCII brackets that follows it.
_NAME_AND_CITATION = re.compile(r"(.*)(（[^（）]+）| \([^()]+\))")


@dataclass(frozen=True, slots=True)
class ThingChoice:
    """The things to choose from, and the ``chosen`` one; ``named`` are those that the form's texts name."""

    groups: tuple[ChoiceGroup, ...]
    chosen: str
    named: tuple[str, ...]
    # The title of the list whose field takes the link instead.
    part: str = ""


def link_column(item: DisclosureItem) -> str | None:
    """Return the field that takes the citation: a document's text, or the remark of a thing's own row."""
    if item.is_document:
        return item.schema.name_of("text")
    free = [
        field.name
        for field in item.schema.fields
        if field.type == "string" and not field.role and field.constraints.keys() <= {"maxLength"}
    ]
    return free[-1] if free and item.things else None


def thing_choice(
    context: AppContext, village: Village, item: DisclosureItem, fields: Mapping[str, str]
) -> ThingChoice | None:
    """Return the choice for a form filled with ``fields``; None where there is nothing to link to."""
    snapshot = context.snapshot()
    column = link_column(item)
    others = [other for other in table_items(snapshot) if other.things and other.name != item.name]
    if column is None or not others:
        return None
    tables = TablesSoFar(context.office, snapshot.config)
    language = snapshot.config.settings.language
    words = "\n".join(fields.values())
    groups = []
    chosen = ""
    named = []
    for other in filter(is_kept_by_row, others):
        choices = []
        for draft, row in tables.rows(village, other):
            rule = draft.item.things
            if rule is None or not rule.cited or not is_sayable(row[rule.key]):
                continue
            name = row.get(other.schema.name_of("lead") or "", "")
            ref = Ref(rule.cited, row[rule.key])
            citation = ref.citation_in(language)
            reference = join_texts(" ", (link_word(rule.cited), row[rule.key]))
            label = with_term(name, reference)
            choices.append(Choice(name + citation, label))
            written = [text for text in (citation, ref.citation_in("")) if text in fields.get(column, "")]
            if not chosen and written:
                # The choice keeps the record's own spelling, so that choosing another thing replaces it.
                chosen = name + written[0]
                choices[-1] = Choice(chosen, label)
            elif name and name in words and str(ref) not in words and ref.written_in(language) not in words:
                named.append(name)
        if choices:
            groups.append(ChoiceGroup(translate_term(other.title), tuple(choices)))
    part = next(
        (translate_term(schema.title) for schema in item.parts.values() if schema.name_of("link")), ""
    )
    return ThingChoice(tuple(groups), chosen, () if chosen else tuple(named), part) if groups else None


def choices_by_role(
    context: AppContext, village: Village, item: DisclosureItem, stem: str
) -> dict[str, dict[str, str]]:
    """Return what the link (关联) and amendment (变更) fields of the document ``stem`` may name.

    Each value comes with its title.
    """
    if not any(field.role in ("link", "changes") for field in item.all_fields):
        return {}
    snapshot = context.snapshot()
    package = context.package_of(village)
    books = Books(package, snapshot.config, context.day(snapshot))
    language = snapshot.config.settings.language
    things = {
        thing.ref.written_in(language): _link_title(thing.ref, thing.name) for thing in things_of(books).all
    }
    # Also those that still wait for approval.
    tables = TablesSoFar(context.office, snapshot.config)
    for other in filter(is_kept_by_row, table_items(snapshot)):
        if (rule := other.things) is None or not rule.cited:
            continue
        for _draft, row in tables.rows(village, other):
            ref = Ref(rule.cited, row[rule.key])
            name = row.get(other.schema.name_of("lead") or "", "")
            things.setdefault(ref.written_in(language), _link_title(ref, name))
    changeable = dict.fromkeys(
        resource.item.name for resource in package.resources if resource.item.schema.name_of("changes")
    )
    rows = sorted((row for name in changeable for row in books.rows(name)), key=lambda row: row.resource.stem)
    records = {
        f"{row.resource.item.name}/{row.resource.stem}": join_texts(
            " ", (row.resource.period.title, row.role("lead"))
        )
        for row in reversed(rows)
    }
    records.pop(f"{item.name}/{stem}", None)
    return {"link": things, "changes": records}


def _link_title(ref: Ref, name: str) -> str:
    return join_texts(" ", (link_word(ref.word), ref.key, name))


def with_link(item: DisclosureItem, fields: Mapping[str, str], form: Mapping[str, str]) -> dict[str, str]:
    """Return ``fields`` with the citation that a form has chosen, in place of the one that it showed."""
    column = link_column(item)
    old, new = (_NAME_AND_CITATION.fullmatch(text_field(form, name)) for name in ("thing_was", "thing"))
    if column is None or form.get("thing", "") == form.get("thing_was", ""):
        return dict(fields)
    text = fields.get(column, "").strip()
    if old:
        text = "" if text == old[0] else text.replace(old[2], "")
    if new and new[2] not in text:
        text = text + new[2] if text else new[0]
    return {**fields, column: text}
