"""Loads a county's whole configuration, and checks the references between its parts."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from typing import Any, NamedTuple

from generator.core.config.catalogue.code_lists import NO_CODES, CodeLists, load_codes
from generator.core.config.catalogue.due_dates import Profile, Workdays, load_profile, load_workdays
from generator.core.config.catalogue.guides import require_guides
from generator.core.config.catalogue.schemas import Catalogue, load_catalogue
from generator.core.config.catalogue.statutes import Statutes, load_statutes
from generator.core.config.folder_names import custom_items_in, select_custom_items
from generator.core.config.rule_files import RuleFiles, uses_built_in
from generator.core.config.settings import DOORS, Settings, load_settings
from generator.core.config.translations import load_languages, with_usual_title
from generator.core.language import _, join_list
from generator.core.language.languages import Language
from generator.core.system.shown_names import printable
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from generator.core.values.shown_records import UNREACHED_NOTE


class Institution(NamedTuple):
    """One institution of village governance, such as a meeting or an audit, from institutions.yaml."""

    row: int  # its number in that file
    title: str
    items: tuple[str, ...]  # the items that disclose it
    question: str  # what the page of those items answers
    checks: tuple[str, ...]  # the codes of the related findings; none if there is no arithmetic to check


def load_institutions(root: Path, catalogue: Catalogue) -> tuple[Institution, ...]:
    """Return ``schemas/codes/institutions.yaml`` in order of row; a county without that file has none."""
    files = RuleFiles(root)
    name = "schemas/codes/institutions.yaml"
    if not files.has(name):
        return ()
    section = files.section(name)
    item_names = {*catalogue.versions, catalogue.register.name}
    by_row: dict[int, Institution] = {}
    for entry in section.sections("institutions"):
        institution = Institution(
            row=entry.integer("row"),
            title=entry.text("title"),
            items=entry.texts("items"),
            question=entry.text("question"),
            checks=entry.texts("checks"),
        )
        entry.close()
        missing = [item for item in institution.items if item not in item_names]
        if missing or not institution.items:
            entry.fail(_("There is no disclosure item “{item}”").format(item=join_list(missing)), "items")
        if institution.row in by_row:
            entry.fail(_("Row {row} appears twice").format(row=institution.row), "row")
        by_row[institution.row] = institution
    section.close()
    return tuple(by_row[row] for row in sorted(by_row))


@dataclass(frozen=True, slots=True)
class CountyConfig:
    """Settings, disclosure items, statutes, profile, institutions and languages of one county."""

    root: Path
    settings: Settings
    catalogue: Catalogue
    law: Statutes
    profile: Profile
    workdays: Workdays
    institutions: tuple[Institution, ...] = ()
    codes: CodeLists = NO_CODES
    # The languages of the pages, the main one first; empty if the county uses only simplified Chinese.
    languages: tuple[Language, ...] = ()
    # The words that records use for each colloquial word.
    everyday_words: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    # Whether the schemas and profiles that the county lacks come from the program.
    uses_built_in: bool = False
    custom_items: frozenset[str] = frozenset()

    def __post_init__(self) -> None:
        select_custom_items(self.custom_items)

    def __reduce__(self) -> tuple[type[CountyConfig], tuple[object, ...]]:
        # Workers and the cache restore a configuration by its constructor, which selects its custom items.
        return CountyConfig, tuple(getattr(self, member.name) for member in fields(self))

    def kept_items(self) -> list[tuple[str, tuple[DisclosureItem, ...]]]:
        """Return the name and versions of each item that this county's villages must disclose."""
        chosen = self.settings.items
        return [entry for entry in self.catalogue.versions.items() if not chosen or entry[0] in chosen]

    def described_items(self, used: Container[str]) -> tuple[DisclosureItem, ...]:
        """Return the items that the data dictionary and the editor's files cover, in order of name.

        These are the items that are due or ``used``. A county that has its own copy of every schema has
        published a page for each, and keeps them all.
        """
        items = self.catalogue.latest()
        if not self.uses_built_in:
            return items
        due = dict(self.kept_items())
        return tuple(item for item in items if item.name in due or item.name in used)

    def item_groups(self, items: Iterable[DisclosureItem]) -> list[tuple[str, list[DisclosureItem]]]:
        """Return ``items`` by category title; those that the county has chosen come first, under ""."""
        listed = list(items)
        chosen = self.settings.items
        groups = [("", [item for name in chosen for item in listed if item.name == name])]
        others = [item for item in listed if item.name not in chosen]
        for category, title in self.settings.categories.items():
            groups.append((title, [item for item in others if item.category == category]))
        return [(title, members) for title, members in groups if members]

    @property
    def are_lists_unreached(self) -> bool:
        """Return whether this clone has no lists' repository, or its last publication could not reach it."""
        return self.settings.is_public_only or (self.root / UNREACHED_NOTE).is_file()

    def display_path(self, path: Path) -> str:
        """Return the display path that findings use: relative to the root or a content root's parent."""
        for base in (
            self.root,
            self.settings.content.parent,
            (self.settings.private_content or self.root).parent,
        ):
            if path.is_relative_to(base):
                return printable(path.relative_to(base).as_posix())
        return path.name


def load_config(
    root: Path, *, needs_private: bool = False, rules: Path | None = None, proposed: bytes = b""
) -> CountyConfig:
    """Return the configuration below ``root``; raises SetupError at the first mistake.

    A county whose private content folder is missing is read as if it had none, unless the caller
    ``needs_private``. Schemas and profiles are read below ``rules`` if that is given, and ``proposed``
    in place of county.yaml.
    """
    rules = rules or root
    settings = load_settings(root, needs_private=needs_private, proposed=proposed)
    if settings.lists.is_missing:
        settings = replace(settings, private_content=None)
    catalogue = load_catalogue(rules, settings.categories, settings.words)
    statutes = load_statutes(rules, settings.profile)
    workdays = load_workdays(rules)
    profile = load_profile(rules, settings.profile, settings.suggested_days, workdays)
    items = [item for versions in catalogue.versions.values() for item in versions]
    for item in (catalogue.register, *items):
        for keys in item.basis.values():
            statutes.require(keys, item.source, "disclosure.basis")
        require_guides(item, catalogue.versions, statutes)
        for name, options in item.written_checks.items():
            for cited in cited_articles(options):
                statutes.require(cited, item.source, f"disclosure.laws.{name}")
    statutes.require((rule.basis for rule in profile.due.values()), profile.source, "due")
    statutes.require((rule.basis for rule in profile.items.values()), profile.source, "items")
    statutes.require((rule.basis for rule in profile.national.values()), profile.source, "items")
    for name in profile.items:
        if name not in catalogue.versions:
            raise SetupError(
                _("There is no disclosure item “{item}”").format(item=name), file=profile.source, key="items"
            )
    for key, names in (("items", settings.items), ("doors", settings.doors)):
        for name in names:
            # The default featured items (``doors``) may name items that this county does not have.
            if name not in catalogue.versions and names is not DOORS:
                raise SetupError(
                    _("There is no disclosure item “{item}”").format(item=name),
                    file="site_config/county.yaml",
                    key=key,
                )
    _require_thresholds(settings, catalogue)
    return CountyConfig(
        root=root,
        settings=settings,
        catalogue=catalogue,
        law=statutes,
        profile=profile,
        workdays=workdays,
        institutions=load_institutions(rules, catalogue),
        codes=load_codes(rules, catalogue),
        languages=tuple(
            with_usual_title(language, settings.county_name)
            for language in load_languages(root, settings.languages)
        ),
        everyday_words=load_everyday_words(rules),
        uses_built_in=uses_built_in(rules),
        custom_items=custom_items_in(root),
    )


def written_rules(options: Mapping[str, object]) -> list[Mapping[str, Any]]:
    """Return the rules in the YAML of a check, which ``generator.check`` has yet to validate."""
    rules = options.get("rules")
    return [rule for rule in rules if isinstance(rule, dict)] if isinstance(rules, list) else []


def cited_articles(options: Mapping[str, object]) -> Iterator[Sequence[str]]:
    """Yield the articles that the rules of a check cite, one list per kind of village."""
    for rule in written_rules(options):
        if isinstance(rule.get("articles"), dict):
            yield from (keys for keys in rule["articles"].values() if isinstance(keys, list))


def used_thresholds(catalogue: Catalogue) -> list[str]:
    """Return the names of the thresholds to which the schemas refer."""
    items = [item for versions in catalogue.versions.values() for item in versions]
    rules = [
        rule for item in items for check in item.written_checks.values() for rule in written_rules(check)
    ]
    return sorted({rule["threshold"] for rule in rules if isinstance(rule.get("threshold"), str)})


def _require_thresholds(settings: Settings, catalogue: Catalogue) -> None:
    """Raise SetupError for a threshold that no schema uses, since it is most likely misspelt."""
    used = used_thresholds(catalogue)
    for name in settings.thresholds:
        if name not in used:
            problem = _("No item uses “{name}”; the allowed values are: {allowed}")
            raise SetupError(
                problem.format(name=name, allowed=join_list(used)),
                file="site_config/county.yaml",
                key=f"thresholds.{name}",
            )


def load_everyday_words(root: Path) -> Mapping[str, tuple[str, ...]]:
    """Return the words that records use for each colloquial word.

    They come from ``schemas/codes/everyday_words.yaml``, which is optional.
    """
    files = RuleFiles(root)
    name = "schemas/codes/everyday_words.yaml"
    if not files.has(name):
        return {}
    section = files.section(name)
    return {word: section.texts(word) for word in section.names()}
