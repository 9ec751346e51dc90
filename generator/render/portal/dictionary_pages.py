"""The data dictionary, which explains each item and each column to readers of the tables."""

from __future__ import annotations

import json
from collections.abc import Container, Iterator, Mapping, Sequence
from typing import Any

from generator.check.registry import CHECK_BY_NAME
from generator.core.config.catalogue.describe_field import kind_of, rules_of
from generator.core.config.catalogue.statutes import Statutes
from generator.core.config.county_config import CountyConfig, written_rules
from generator.core.language import (
    N_,
    _,
    join_list,
    join_statements,
    pgettext,
    translate_message,
    translate_term,
    with_label,
)
from generator.core.values.item import CADENCES, DisclosureItem, TableSchema
from generator.core.values.site import File, Page
from generator.render.downloads.download_sets import download_sets, linked_downloads
from generator.render.downloads.table_schemas import item_descriptor
from generator.render.parts.place_names import KIND_TITLES
from generator.render.portal.guide_page import guide_url
from generator.render.portal.required_disclosures_page import codes_link
from generator.render.portal.shown_columns import shown_aliases, shown_example, shown_name
from generator.render.renderer import Renderer

DICTIONARY = "dictionary/"
# The portal's address of the villagers' chapter. Item names have no hyphen, so none can collide with it.
READING = f"{DICTIONARY}how-to-read/"
CADENCE_TITLES = dict(
    zip(
        CADENCES,
        (
            N_("Every month"),
            N_("Every quarter"),
            N_("Every half year"),
            N_("Every year"),
            N_("After the event"),
            N_("Always published"),
        ),
        strict=True,
    )
)
_DURING = {
    "full": N_("Full name during the display period"),
    "mask": N_("Surname only during the display period"),
}
_AFTER = {
    "totals": N_("after that, the list is deleted and only the household count and totals remain"),
    "mask": N_("surname only afterwards"),
}
_STYLES = {
    "surname": N_("Surname only (Zhang**)"),
    "hidden": N_("Not shown (**)"),
    "alias": N_("A number in place of the name"),
    "public": N_("Name of someone in a public role, shown as written"),
}
# Keys of a rule whose values are not columns of the item.
_NOT_COLUMNS = (
    "at_least",
    "more_than",
    "basis",
    "threshold",
    "times",
    "words",
    "schemes",
)
# Further such keys, in a rule that names another item.
_OTHER_ITEM_KEYS = ("item", "to", "other", "total")


def dictionary_pages(config: CountyConfig, renderer: Renderer, used: Container[str] = ()) -> Iterator[Page]:
    """Yield the dictionary's index, and a page for each item and for the register (publications.csv).

    ``used`` are the items of which a village has a page.
    """
    items = config.described_items(used)
    yield _index_page(config, items, renderer)
    yield from (_item_page(config, item, renderer) for item in (*items, config.catalogue.register))


def dictionary_files(config: CountyConfig, used: Container[str] = ()) -> Iterator[File]:
    """Yield the schema of each item, and of the register, as a JSON descriptor in each set of downloads."""
    for download_set in download_sets(config):
        for item in (*config.described_items(used), config.catalogue.register):
            with download_set.worded(config):
                descriptor = item_descriptor(item, download_set.language)
            text = json.dumps(descriptor, ensure_ascii=False, indent=1)
            yield File(DICTIONARY + download_set.name_of(f"{item.name}.json"), f"{text}\n".encode())


def _index_page(config: CountyConfig, items: Sequence[DisclosureItem], renderer: Renderer) -> Page:
    # ``door`` is the link to the page on the required financial disclosures, if there is one.
    groups = config.item_groups((*items, config.catalogue.register))
    content = renderer.content(
        "dictionary.html.j2", DICTIONARY, categories=groups, door=codes_link(config.codes)
    )
    return Page(
        DICTIONARY,
        _("Data dictionary"),
        _("The disclosure items and what their columns mean"),
        content,
        section=DICTIONARY,
    )


def _item_page(config: CountyConfig, item: DisclosureItem, renderer: Renderer) -> Page:
    url = f"{DICTIONARY}{item.name}/"
    keys = dict.fromkeys(key for keys in item.basis.values() for key in keys)
    articles = [config.law.articles[key] for key in keys]
    tables = [(_("Columns") if not item.is_document else _("Opening section"), list(_rows(item.schema)))]
    tables += [
        (translate_term(part_schema.title or name), list(_rows(part_schema)))
        for name, part_schema in item.parts.items()
    ]
    publishers = [translate_message(KIND_TITLES[kind]) for kind in item.applies_to]
    practices = [
        translate_term(practice.title) for practice in config.institutions if item.name in practice.items
    ]
    basis = []
    for article in articles:
        citation = _("{article} ({act})").format(article=article.named, act=translate_term(article.act))
        basis.append((citation, translate_term(article.summary)))
    view = {
        "name": item.name,
        "schema_url": DICTIONARY + linked_downloads(config).name_of(f"{item.name}.json"),
        "title": translate_term(item.title),
        "question": translate_term(item.question),
        "description": translate_term(item.description),
        "facts": [
            (_("How often it is published"), translate_message(CADENCE_TITLES[item.cadence])),
            (_("Who publishes it"), join_list(publishers)),
            (_("Related governance practice"), join_list(practices) or pgettext("short", "None")),
            *_disclosures(config, item),
            *privacy_lines(item),
        ],
        "tables": tables,
        "checks": list(check_descriptions(item, config.law)),
        "guide": "" if item is config.catalogue.register else guide_url(item),
        "basis": basis,
    }
    content = renderer.content("dictionary_item.html.j2", url, view=view)
    return Page(url, translate_term(item.title), translate_term(item.question), content, section=DICTIONARY)


def _disclosures(config: CountyConfig, item: DisclosureItem) -> Iterator[tuple[str, str]]:
    """Yield the required disclosures of collective finance that an item covers, if any."""
    disclosures = config.codes.disclosed_by(item.name)
    if disclosures:
        yield (
            _("Financial disclosure content covered"),
            join_list(translate_term(disclosure.title) for disclosure in disclosures),
        )


def _rows(schema: TableSchema) -> Iterator[dict[str, str]]:
    for field in schema.fields:
        yield {
            "name": shown_name(field, schema),
            "kind": kind_of(field),
            "rules": join_statements(rules_of(field, schema)),
            "example": shown_example(field, schema, field.example),
            "aliases": join_list(shown_aliases(field)),
        }


def privacy_lines(item: DisclosureItem) -> Iterator[tuple[str, str]]:
    """Yield (label, text) pairs that describe how ``item`` treats personal data."""
    if not item.is_private:
        yield _("Whether recipients are listed"), _("Not listed")
    else:
        yield _("Whether recipients are listed"), _("Names are listed and stored in a private folder")
        yield (
            _("How names are shown"),
            _("{during}; {after}").format(
                during=translate_message(_DURING[item.name_display.during]),
                after=translate_message(_AFTER[item.name_display.after]),
            ),
        )
    styles = [
        f"{translate_term(field.name)}{_(': ')}{translate_message(_STYLES[field.privacy])}"
        for field in item.all_fields
        if field.privacy
    ]
    if styles:
        yield _("Masking"), join_statements(styles)
    forbidden = _("ID numbers, account numbers, phone numbers, addresses") + (
        _(", year and month of birth, illness and reason") if item.is_private else ""
    )
    yield _("Prohibited columns"), forbidden


def check_descriptions(item: DisclosureItem, statutes: Statutes) -> Iterator[str]:
    """Yield one line per check of ``item``: its title, its columns and the articles that it cites."""
    for name, options in item.written_checks.items():
        # Rules as written: their columns are listed in the schema's order.
        title = translate_message(CHECK_BY_NAME[name].title)
        rules = written_rules(options)
        if not rules:
            sources = filter(None, map(statutes.articles.get, cited_by(item, name)))
            basis = join_list(dict.fromkeys(article.citation for article in sources))
            yield _("{title} ({basis})").format(title=title, basis=basis) if basis else title
            continue
        details = dict.fromkeys(filter(None, (_detail(rule, statutes) for rule in rules)))
        yield with_label(title, join_statements(details)) if details else title


def _detail(rule: Mapping[str, Any], statutes: Statutes) -> str:
    columns: dict[str, None] = {}
    for key, value in rule.items():
        if (
            isinstance(value, dict)
            or key in _NOT_COLUMNS
            or key.startswith("other_")
            or ("item" in rule and key in _OTHER_ITEM_KEYS)
        ):
            continue
        columns.update(dict.fromkeys(value if isinstance(value, list) else [value]))
    keys = dict.fromkeys(key for keys in rule.get("articles", {}).values() for key in keys)
    sources = [statutes.articles[key].citation for key in keys] or [rule.get("basis", "")]
    column_names = join_list(map(translate_term, columns))
    basis = join_list(dict.fromkeys(translate_term(source) for source in sources if source))
    return _("{columns} ({basis})").format(columns=column_names, basis=basis) if basis else column_names


def cited_by(item: DisclosureItem, name: str) -> tuple[str, ...]:
    """Return the keys of the articles built into the check ``name`` for ``item``; most checks have none."""
    checks = item.rules(CHECK_BY_NAME[name])
    return tuple(dict.fromkeys(key for check in checks for key in check.builtin_articles(item)))
