"""Loads each schemas/<item>.yaml into a DisclosureItem."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from datetime import date
from functools import lru_cache
from itertools import pairwise
from pathlib import Path
from typing import Any, NamedTuple

from generator import SHIPPED_FOLDER
from generator.core.config.catalogue.answer_rules import load_answers, load_in_force
from generator.core.config.catalogue.county_words import NO_WORDS, CountyWords
from generator.core.config.catalogue.entitlements import load_entitlement
from generator.core.config.catalogue.forbidden_columns import (
    NAMES_AFTER,
    NAMES_DURING,
    refuse_personal_columns,
)
from generator.core.config.catalogue.guides import load_guides
from generator.core.config.catalogue.item_defaults import (
    DEFAULT_CADENCE,
    DEFAULT_PUBLISHERS,
    default_category,
    default_layout,
    is_plain_schema,
    require_privacy_choice,
    with_person_columns,
)
from generator.core.config.catalogue.reminders import load_reminders
from generator.core.config.catalogue.row_rules import as_register, with_row_rules
from generator.core.config.catalogue.short_forms import (
    require_short_names,
)
from generator.core.config.catalogue.standard_keys import (
    read_table_keys,
)
from generator.core.config.catalogue.table_schemas import load_table_schema
from generator.core.config.catalogue.things import load_things
from generator.core.config.catalogue.unknown_keys import close_leniently
from generator.core.config.catalogue.vocabulary_file import Vocabulary, read_vocabulary, with_vocabulary
from generator.core.config.config_reader import Section, section_of
from generator.core.config.engine_version import LOCK
from generator.core.config.folder_names import item_name
from generator.core.config.rule_files import RuleFiles
from generator.core.config.schema_files import own_schemas, schema_names, schemas_digest
from generator.core.language import _
from generator.core.values.english_names import english_word
from generator.core.values.finding import SetupError
from generator.core.values.item import (
    CADENCE_KINDS,
    CADENCES,
    FORMATS,
    LAYOUTS,
    AcceptedFiles,
    CategoryRules,
    DisclosureItem,
    NameDisplay,
    TableSchema,
)
from generator.core.values.nature import Nature
from generator.core.values.period import Period
from generator.core.values.receipt import ROLE
from generator.core.values.schemes import OpenSchemes
from generator.core.values.setup_errors import collecting_errors, noting
from generator.core.values.village import KINDS

PRIVACIES = ("surname", "hidden", "alias", "public")
REGISTER = "publications"
# The columns of publications.csv that are read by name, each with its type and whether it must be filled in.
# They are the item, period, attempt, kind, preparer, reviewer, date of review, first and last day of
# posting, place and note.
REGISTER_COLUMNS: Mapping[str, tuple[str, bool]] = {
    "项目": ("string", True),
    "期间": ("string", True),
    "次": ("integer", True),
    "类型": ("string", True),
    "编制": ("string", False),
    "审核": ("string", False),
    "审核日": ("date", False),
    "张贴起": ("date", False),
    "张贴止": ("date", False),
    "地点": ("string", False),
    "说明": ("string", False),
}
RESERVED_NAMES = frozenset({"calendar", "data", "entitlement", "receipts", "search", "topics"})
_NAME = "abcdefghijklmnopqrstuvwxyz0123456789_"


class Catalogue(NamedTuple):
    """All disclosure items, each with its versions; ``register`` describes publications.csv.

    ``digest`` identifies the county's own schema files. The log has it, so that they can be found in git.
    ``has_valid_checks`` is true if a build has validated the options of the items' checks.
    """

    versions: Mapping[str, tuple[DisclosureItem, ...]]
    register: DisclosureItem
    digest: str = ""
    has_valid_checks: bool = False

    def version(self, name: str, day: date) -> DisclosureItem | None:
        """Return the version of item ``name`` that governs ``day``, or None."""
        for item in self.versions.get(name, ()):
            if item.is_valid_on(day):
                return item
        return None

    def governing(self, name: str, period: Period) -> DisclosureItem | None:
        """Return the version of item ``name`` that applies to a period: the one valid at its end."""
        return self.version(name, period.end)

    def guest_of(self, name: str) -> DisclosureItem | None:
        """Return the public table that the folder ``name`` also holds, if the county has that item."""
        versions = self.versions.get(self.versions[name][-1].accepts.also_holds)
        if not versions:
            return None
        guest = versions[-1]
        return None if guest.is_private or guest.is_document else guest

    def latest(self) -> tuple[DisclosureItem, ...]:
        """Return the newest version of each item, in order of name."""
        return tuple(self.versions[name][-1] for name in sorted(self.versions))

    def private_items(self) -> list[DisclosureItem]:
        """Return the newest version of each item whose records are lists of persons."""
        return [item for item in self.latest() if item.is_private]


def load_catalogue(
    root: Path, categories: Mapping[str, str], words: CountyWords = NO_WORDS, only: Collection[str] = ()
) -> Catalogue:
    """Return the county's items with ``words`` added; raises SetupError naming file and key.

    If ``only`` names any items, the others are not read.
    """
    by_name: dict[str, list[DisclosureItem]] = {}
    files = RuleFiles(root)
    names = schema_names(files)
    if REGISTER not in map(item_name, names):
        problem = _(
            "This file is missing. If the county uses the built-in schemas, "
            "restore {lock} from the version history"
        )
        raise SetupError(problem.format(lock=LOCK), file="schemas/publications.yaml")
    if only:
        names = [name for name in names if item_name(name) in only or item_name(name) == REGISTER]
    with collecting_errors() as errors:
        for name in names:
            with noting(errors):
                item = words.added_to(_load_item(name, files, categories))
                by_name.setdefault(item.name, []).append(item)
    register = by_name.pop(REGISTER)
    for item in register:
        _require_register(item)
    versions = {name: _in_order(items) for name, items in sorted(by_name.items())}
    # A ledger's folder may also hold financial statements. Link those to the ledger, whose categories they
    # use.
    for *_older, host in list(versions.values()):
        if host.is_ledger and host.schema.name_of("category") and host.accepts.also_holds in versions:
            versions[host.accepts.also_holds] = tuple(
                replace(item, ledger=host) if item.schema.rows.statement else item
                for item in versions[host.accepts.also_holds]
            )
    all_versions = (item for items in versions.values() for item in items)
    newest_register = as_register(_in_order(register)[-1], all_versions)
    return Catalogue(versions, newest_register, schemas_digest(own_schemas(root)))


def _require_register(item: DisclosureItem) -> None:
    """Raise SetupError when the register lacks a column that the calendar reads."""
    fields = {field.name: field for field in item.schema.fields}
    for name, (kind, is_required) in REGISTER_COLUMNS.items():
        field = fields.get(name)
        if field is None or field.type != kind or (is_required and not field.is_required):
            problem = _("The register must have the column “{key}” of type {kind}").format(
                key=name, kind=kind
            )
            if is_required:
                problem += _(", with required: true")
            raise SetupError(problem, file=item.source, key=f"fields.{name}")


def _in_order(items: list[DisclosureItem]) -> tuple[DisclosureItem, ...]:
    ordered = sorted(items, key=lambda item: item.valid_from or date.min)
    for earlier, later in pairwise(ordered):
        if earlier.valid_to is None or later.valid_from is None or earlier.valid_to >= later.valid_from:
            raise SetupError(
                _("Overlaps in validity with {other}; give valid_from and valid_to").format(
                    other=earlier.source
                ),
                file=later.source,
                key="disclosure.valid_from",
            )
    return tuple(ordered)


def load_item(path: Path, root: Path, categories: Mapping[str, str]) -> DisclosureItem:
    """Return the disclosure item described by one schema file."""
    name = path.relative_to(root) if path.is_relative_to(root) else path.absolute()
    return _load_item(name.as_posix(), RuleFiles(root), categories)


def _load_item(name: str, files: RuleFiles, categories: Mapping[str, str]) -> DisclosureItem:
    file_name, text = files.text(name)
    vocabulary = read_vocabulary(section_of(file_name, text), posixpath.dirname(name), files)
    return _item(file_name, text, item_name(name), tuple(categories), vocabulary)


@lru_cache(maxsize=256)
def _item(
    file_name: str, text: str, file_stem: str, categories: tuple[str, ...], vocabulary: Vocabulary | None
) -> DisclosureItem:
    """Return the item that ``text`` describes; cached, as items are the slowest part to load."""
    section = section_of(file_name, text)
    with collecting_errors() as errors:
        section.errors = errors
        item = _read_item(with_vocabulary(section, vocabulary), file_stem, categories)
    return with_row_rules(item)


def _read_item(section: Section, name: str, categories: tuple[str, ...]) -> DisclosureItem:
    if name in RESERVED_NAMES:
        section.report(_("This name is reserved; choose another"), "name")
    if not set(name) <= set(_NAME):
        section.report(_("Rename the file, using only lower-case letters, digits and underscores"), "name")
    disclosure = section.section("disclosure")
    # Only ``folder_names`` uses this key, and only that of the built-in schemas.
    disclosure.texts("folders")
    parts = {key: load_table_schema(part, {}, title=key) for key, part in section.section("parts").entries()}
    masking = disclosure.section("privacy")
    privacy = {key: masking.choice(key, PRIVACIES) for key in masking.names()}
    schema = load_table_schema(section, privacy, title="")
    for key in privacy:
        if key not in (field.name for field in schema.fields):
            masking.report(_("There is no column “{key}”").format(key=key), key)
    read_table_keys(section)
    is_plain = is_plain_schema(disclosure)
    is_private = disclosure.flag("private")
    if is_plain:
        require_privacy_choice(disclosure, (schema, *parts.values()))
    if is_plain and is_private:
        schema = with_person_columns(schema)
    applies_to = disclosure.choices("applies_to", KINDS) if "applies_to" in disclosure else DEFAULT_PUBLISHERS
    if not applies_to:
        disclosure.report(_("“{key}” is missing").format(key="applies_to"), "applies_to")
    names = disclosure.section("names")
    if "names" in disclosure and not is_private:
        disclosure.report(_("Only for items that list people (private: true)"), "names")
    person = schema.name_of("person")
    is_masked_later = names.choice("after", NAMES_AFTER, NAMES_AFTER[0]) == "mask"
    if person and is_masked_later and schema.field_named(person).privacy in ("", "public"):
        # A list never keeps whole names on its page after its last day, whatever the schema says.
        fields = (
            replace(field, privacy="surname") if field.name == person else field for field in schema.fields
        )
        schema = replace(schema, fields=tuple(fields))
    is_document = disclosure.flag("document", default=bool(parts))
    if is_document and is_private:
        # Masking, list commitments and expiry work on table rows only, not on documents.
        disclosure.report(
            _(
                "an item that lists people must be a single table, not a document or a record with parts; "
                "otherwise names could not be masked, or removed when the display period ends"
            ),
            "private",
        )
    scheme_titles = disclosure.section("schemes")
    schemes = {slug: scheme_titles.text(slug) for slug in scheme_titles.names()}
    title = section.text("title", name)
    description = section.text("description", "")
    layout = default_layout(is_private=is_private, is_document=is_document)
    has_unconfirmed_title = False
    if is_private and not schemes and "during" not in names:
        # The titles of the built-in items need no confirmation.
        has_unconfirmed_title = not (SHIPPED_FOLDER / "schemas" / f"{name}.yaml").is_file()
    item = DisclosureItem(
        name=name,
        title=title,
        description=description,
        schema=schema,
        parts=parts,
        category=disclosure.choice("category", categories, default_category(categories)),
        question=disclosure.text("question", description or title),
        layout=disclosure.choice("layout", LAYOUTS, layout),
        cadence=disclosure.choice("cadence", CADENCES, DEFAULT_CADENCE),
        applies_to=applies_to,
        basis=_basis(disclosure.section("basis")),
        written_checks=_checks(disclosure),
        is_private=is_private,
        name_display=NameDisplay(
            during=names.choice("during", NAMES_DURING, NAMES_DURING[0]),
            after=names.choice("after", NAMES_AFTER, NAMES_AFTER[0]),
        ),
        is_document=is_document,
        schemes=schemes,
        confirmed=tuple(map(english_word, schemes.values())),
        has_unconfirmed_title=has_unconfirmed_title,
        open_schemes=_open_schemes(disclosure.section("open_schemes")),
        yearly=disclosure.choices("yearly", tuple(schemes)),
        updated_quarterly=disclosure.choices("updated_quarterly", applies_to),
        accepts=AcceptedFiles(
            other_formats=disclosure.choices("other_formats", FORMATS),
            also_holds=disclosure.text("also_holds", ""),
            also_covers=disclosure.choices("also_covers", tuple(CADENCE_KINDS.values())),
        ),
        called=disclosure.texts("called"),
        valid_from=disclosure.day("valid_from"),
        valid_to=disclosure.day("valid_to"),
        source=section.file,
        is_plain=is_plain,
    )
    if item.valid_from and item.valid_to and item.valid_from > item.valid_to:
        disclosure.report(_("Earlier than valid_from"), "valid_to")
    is_money = any(field.role == "income" and field.unit.endswith("元") for field in schema.fields)
    if schema.row and is_money and "running_balance" in item.check_names:
        # A ledger of money is shown as a monthly statement, which has no row summaries.
        item = replace(item, schema=replace(schema, row=None))
    with section.recovering():
        refuse_personal_columns(item)
    _refuse_receipts(item, section)
    with section.recovering():
        require_short_names(item, section)
    item = _with_page_rules(item, disclosure)
    names.close()
    disclosure.close()
    close_leniently(section, {*disclosure.known_keys, "constraints"})
    return item


def _with_rule(item: DisclosureItem, key: str, rule: Any) -> DisclosureItem:
    """Return ``item`` with the ``rule`` that its schema has under ``key``."""
    if key in CategoryRules._fields:
        return replace(item, category_rules=item.category_rules._replace(**{key: rule}))
    return replace(item, **{key: rule})


def _with_page_rules(item: DisclosureItem, disclosure: Section) -> DisclosureItem:
    """Return ``item`` with the rules that refer to its columns. A mistake in one does not hide the others."""
    schema = item.schema
    loaders: dict[str, Callable[[], Any]] = {
        "suggested": lambda: _suggested(disclosure.section("suggested"), schema),
        "proposed": lambda: _keywords(disclosure.section("proposed"), schema),
        "natures": lambda: _natures(disclosure.section("natures"), schema),
        "reminders": lambda: load_reminders(disclosure, schema, item.parts, is_private=item.is_private),
        "things": lambda: load_things(disclosure, schema, is_private=item.is_private),
        "entitlement": lambda: load_entitlement(disclosure, schema, item.parts),
        "guides": lambda: load_guides(disclosure),
        "answers": lambda: load_answers(disclosure, item),
        "in_force": lambda: load_in_force(disclosure, item),
    }
    # A rule would be blamed for a mistake in the type or role of the column that it refers to.
    has_wrong_column = any("fields" in error.key.split(".") for error in disclosure.errors or ())
    for key, load in loaders.items():
        if disclosure.plain(key) is not None and not has_wrong_column:
            with disclosure.recovering():
                item = _with_rule(item, key, load())
    return item


def _open_schemes(section: Section) -> OpenSchemes | None:
    words = OpenSchemes(section.texts("headings"), section.texts("general"), section.texts("harmless"))
    section.close()
    return words if any(words) else None


def _categories(section: Section, schema: TableSchema) -> list[str]:
    """Return the keys of ``section``; raises SetupError for a key that is not a category."""
    column = schema.name_of("category")
    allowed = schema.field_named(column).constraints.get("enum", ()) if column else ()
    for category in section.names():
        if category not in allowed:
            section.fail(_("“{word}” is not one of the categories").format(word=category), category)
    return list(section.names())


def _natures(section: Section, schema: TableSchema) -> dict[str, Nature]:
    return {name: Nature(section.choice(name, tuple(Nature))) for name in _categories(section, schema)}


def _keywords(section: Section, schema: TableSchema) -> dict[str, tuple[str, ...]]:
    return {category: section.texts(category) for category in _categories(section, schema)}


def _suggested(section: Section, schema: TableSchema) -> dict[str, dict[str, tuple[str, ...]]]:
    """Return the keywords in an entry's summary that suggest a category, by side and category."""
    keywords: dict[str, dict[str, tuple[str, ...]]] = {}
    for side in [name for name in ("income", "expense") if name in section]:
        words = section.section(side)
        keywords[side] = _keywords(words, schema)
        words.close()
    section.close()
    return keywords if any(keywords.values()) else {}


def _basis(section: Section) -> dict[str, tuple[str, ...]]:
    basis = {kind: section.texts(kind) for kind in KINDS}
    section.close()
    return basis


def _checks(disclosure: Section) -> dict[str, Mapping[str, object]]:
    checks = disclosure.section("laws")
    for name in checks.names():
        checks.section(name)  # raises SetupError unless the options are a mapping
    return {name: checks.plain(name) or {} for name in checks.names()}


def _refuse_receipts(item: DisclosureItem, section: Section) -> None:
    """Raise SetupError for receipts in a document, or beside names of persons."""
    fields = item.all_fields
    if item.is_document and any(field.role == ROLE for field in fields):
        section.report(_("A document cannot have receipts (role: receipts)"), "fields")
    if item.is_private and any(field.role == ROLE for field in fields):
        section.report(
            _(
                "Items that list people (private: true) cannot have receipts: "
                "names on images cannot be hidden"
            ),
            "fields",
        )
