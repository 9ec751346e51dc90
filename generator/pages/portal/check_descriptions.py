"""Describes an item's checks and their statutes for the data dictionary."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from generator.checks import election_articles, recalls
from generator.checks.quorum import BODIES, MODES, Body, Mode
from generator.checks.registry import CHECK_TITLES
from generator.config.statutes import Statutes
from generator.messages import _, translate_term
from generator.model.item import DisclosureItem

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
_OF_THE_OTHER = ("item", "to", "other", "total")


def check_descriptions(item: DisclosureItem, book: Statutes) -> Iterator[str]:
    """Yield each check of ``item`` once: what it asks, of which columns, by which articles."""
    for name, options in item.laws.items():
        title = _(CHECK_TITLES[name])
        rules = options.get("rules")
        if not isinstance(rules, list):
            sources = dict.fromkeys(book.articles[key].citation for key in cited_by(item, name))
            basis = _("、").join(sources)
            yield _("{title}（{basis}）").format(title=title, basis=basis) if basis else title
            continue
        details = dict.fromkeys(filter(None, (_detail(rule, book) for rule in rules)))
        yield _("{title}：{details}").format(title=title, details=_("；").join(details)) if details else title


def _detail(rule: Mapping[str, Any], book: Statutes) -> str:
    columns: dict[str, None] = {}
    for key, value in rule.items():
        if (
            isinstance(value, dict)
            or key in _NOT_COLUMNS
            or key.startswith("other_")
            or ("item" in rule and key in _OF_THE_OTHER)
        ):
            continue
        columns.update(dict.fromkeys(value if isinstance(value, list) else [value]))
    keys = dict.fromkeys(key for keys in rule.get("articles", {}).values() for key in keys)
    sources = [book.articles[key].citation for key in keys] or [rule.get("basis", "")]
    shown = _("、").join(map(translate_term, columns))
    basis = _("、").join(dict.fromkeys(translate_term(source) for source in sources if source))
    return _("{columns}（{basis}）").format(columns=shown, basis=basis) if basis else shown


def cited_by(item: DisclosureItem, law: str) -> tuple[str, ...]:
    """Return the keys of the articles built into the check ``law`` for ``item``; most checks have none."""
    options = item.laws[law]
    found: list[str] = []
    if law == "majority" and "rounds" in options:
        modes = [mode for kind in item.applies_to for mode in MODES.get(kind, {}).values()]
        found += [key for mode in modes for key in _keys_of_mode(mode)]
    if law == "majority" and "votes" in options:
        part = item.parts[options["votes"]]
        words = part.field_named(part.name_of("body") or "").constraints["enum"]
        found += [key for word in words for key in _keys_of_body(BODIES[word])]
    if law == "contest":
        found += _of_kinds(election_articles.ARTICLES.values(), item)
    if law == "recall":
        found += [
            key
            for kind in item.applies_to
            for keys in recalls.ARTICLES.get(kind, {}).values()
            for key in keys
        ]
    return tuple(dict.fromkeys(found))


def _keys_of_mode(mode: Mode) -> tuple[str, ...]:
    return (*mode.turnout, *mode.elected, *mode.again)


def _keys_of_body(body: Body) -> tuple[str, ...]:
    return (*body.attend, *body.households, *body.agree, *body.notice, *body.size)


def _of_kinds(questions: Iterable[election_articles.ByKind], item: DisclosureItem) -> list[str]:
    return [key for question in questions for kind in item.applies_to for key in question.get(kind, ())]
