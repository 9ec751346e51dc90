"""A disclosure item: what is disclosed, in which columns, how often and on which legal basis.

A record is either a table or a "document". A document's "head" is its top-level fields, and its "parts" are
its lists, such as the candidates of an election. An "open list" is a column that offers standard words but
accepts a village's own. A "scheme" is a particular subsidy, and a "batch" is one of its payments.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from dataclasses import dataclass, field, fields
from datetime import date
from decimal import Decimal
from typing import Any, ClassVar, NamedTuple, Protocol, Self, TypeVar

from generator.core.language import _, stored_word, translate_term
from generator.core.values.answer_rule import AnswerRule, InForce
from generator.core.values.batch_name import BatchKind, BatchName
from generator.core.values.book_kinds import standard_name
from generator.core.values.listed_names import letters_of
from generator.core.values.nature import Nature
from generator.core.values.receipt import ROLE
from generator.core.values.schemes import OpenSchemes, spelt_name, without_words

LAYOUTS = (
    "ledger",
    "list",
    "statement",
    "register",
    "roster",
    "process",
    "project",
    "scorecard",
    "document",
    "election",
)
# What a cell of a boolean column may hold: the defaults of Table Schema, and the words that a clerk writes.
TRUE_TEXTS = ("是", "true", "True", "TRUE", "1")
FALSE_TEXTS = ("否", "false", "False", "FALSE", "0")
BOUNDS = ("minimum", "maximum")
# The suffixes that the file of a record can have.
FORMATS = ("csv", "yaml", "md", "txt")
# The formats of a public table. A list of persons is always CSV.
TABLE_FORMATS = ("csv", "yaml")
CADENCES = ("monthly", "quarterly", "half_yearly", "yearly", "event", "standing")
# The posts of a committee that the statute names. No schema lists them, because a village may have others.
STATUTORY_POSTS = (
    stored_word("主任", "Chair"),
    stored_word("副主任", "Deputy chair"),
    stored_word("委员", "Member"),
)
_GENERAL_ELECTION = stored_word("换届选举", "Elections", context="general")
CADENCE_KINDS = {"monthly": "month", "quarterly": "quarter", "half_yearly": "half", "yearly": "year"}


@dataclass(frozen=True, slots=True)
class Field:
    """One column: a Table Schema field, with what it means."""

    name: str
    type: str
    # The plain Table Schema descriptor, as a stock validator would be given it.
    descriptor: Mapping[str, Any] = field(repr=False)
    # What the column means, such as "income". The role "lead" marks the column that names a row.
    role: str = ""
    unit: str = ""
    step: Decimal | None = None
    example: str = ""
    description: str = ""
    aliases: tuple[str, ...] = ()
    constraints: Mapping[str, Any] = field(default_factory=dict)
    privacy: str = ""
    # Whether a file may lack the column, which then reads as empty.
    is_optional: bool = False
    # Whether a cell may be left empty because it follows from others. The reader fills it in.
    is_derived: bool = False
    # The value of a cell that the file does not state.
    default: str = ""
    # Other words for the allowed values, each with the value that it stands for.
    spellings: tuple[tuple[str, str], ...] = ()
    # Words that a heading or key may have around a name of the field, such as "total" in "total votes".
    fillers: tuple[str, ...] = ()
    # Any heading that ends in one of these words means this field.
    heads: tuple[str, ...] = ()
    # A number is written to its ``step``, but may have more decimals.
    may_be_finer: bool = False
    # The standard words of an open list. ``constraints`` offer them as an enum; ``descriptor`` does not.
    words: tuple[str, ...] = ()
    # Whether the column names a ledger's owners or accounts. It takes any name; its enum lists their kinds.
    names_books: bool = False
    # Set by a village's mappings: the unit is a currency other than yuan; a required cell may be empty.
    is_foreign_money: bool = field(default=False, repr=False)
    is_waived: bool = field(default=False, repr=False)
    # Whether cells are numbers, to be set flush right. Readers and pages ask this for every cell.
    is_numeric: bool = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "is_numeric", self.type in ("number", "integer"))

    @property
    def takes_any_word(self) -> bool:
        """Return whether the enum only offers the standard words."""
        return bool(self.words) or self.names_books

    def standard_name(self, cell: Any) -> Any:
        """Return the standard word for a book's name, or "" if it has none. Other cells are unchanged."""
        if not self.names_books or not cell or self.is_standard(cell):
            return cell
        return standard_name(self.role, cell)

    def is_standard(self, word: str) -> bool:
        """Return whether a cell holds one of the schema's choices, or its default."""
        return word in (self.default, *self.words, *self.constraints.get("enum", ()))

    def is_own(self, word: str | None) -> bool:
        """Return whether a cell holds a village's own word in an open list."""
        return bool(self.words and word) and word != self.default and word not in self.words

    @property
    def is_required(self) -> bool:
        """Return whether an empty cell is a finding; derived cells are filled in before this check."""
        return self.constraints.get("required") is True

    @property
    def finest(self) -> Decimal | None:
        """Return the step of which every number must be a multiple, if there is one."""
        return None if self.may_be_finer else self.step

    @property
    def notation(self) -> str:
        """Return the format or type that Frictionless requires of a column kept as text, or ""."""
        kind = self.descriptor.get("type", self.type)
        if kind == self.type:
            return str(self.descriptor.get("format", ""))
        if kind == "boolean":
            return "/".join((*self.descriptor["trueValues"], *self.descriptor["falseValues"]))
        if "decimalChar" in self.descriptor:
            fraction = f"{self.descriptor['decimalChar']}5" if kind == "number" else ""
            return f"1{self.descriptor['groupChar']}234{fraction}"
        return str(self.descriptor.get("format", kind))

    @property
    def has_foreign_numbers(self) -> bool:
        """Return whether the cells are numbers such as 1.234,5, whose values are texts such as "1234.5"."""
        return self.descriptor.get("bareNumber") is True

    @property
    def missing_values(self) -> Container[str]:
        """Return the texts that the schema declares to mean an empty cell, such as NA."""
        texts: Container[str] = self.descriptor.get("missingValues", ())
        return texts

    @property
    def holds_money(self) -> bool:
        """Return whether the unit or the role of the column marks its numbers as money."""
        return "元" in self.unit or self.role in ("amount", "income", "expense", "balance")

    @property
    def has_free_decimals(self) -> bool:
        """Return whether a number may have any number of decimal places, as a coordinate does."""
        return self.type == "number" and self.step is None and not self.holds_money


class RowRules(NamedTuple):
    """What an item's checks say about its rows, as far as reading a file needs it."""

    # The key, if it only counts the rows.
    counter: str = ""
    # Whether total rows are part of the record.
    has_totals: bool = False
    # Of a ledger: the columns that distinguish its accounts, and the categories of an opening balance.
    accounts: tuple[str, ...] | None = None
    openings: tuple[str, ...] = ()
    # Of the register: the names of the items whose periods are months.
    monthly_items: tuple[str, ...] | None = None
    # The labels of the total rows that are records, and whether any row may add up or break down others.
    kept_totals: tuple[str, ...] = ()
    has_sums: bool = False
    # The column of those labels, and the columns that distinguish the groups with a total row each.
    total_column: str = ""
    total_groups: tuple[str, ...] = ()
    period_kind: str | None = None
    # Of a ledger: each word that suggests a category, with its side.
    keywords: tuple[tuple[str, str], ...] = ()
    # Of a statement that may be laid out freely: its words for opening, income, expense and closing.
    statement: tuple[str, ...] = ()
    # Of a ledger: whether its categories may be accounts of the statutory chart.
    has_chart: bool = False
    # Of a statement: the column of its labels, with the ledger's categories as its ``words``.
    label_field: Field | None = None
    # Of a list of payments: the names of the schemes that the item knows.
    schemes: tuple[str, ...] = ()


class LedgerColumns(NamedTuple):
    """The names of the columns with a ledger's roles; "" for a role that the schema lacks."""

    category: str
    income: str
    expense: str
    balance: str
    # The columns that name a row's book: its owner and its account.
    book: tuple[str, ...]


NO_LEDGER_COLUMNS = LedgerColumns("", "", "", "", ())


class RowSummary(NamedTuple):
    """What a schema states under ``row``."""

    # Each column's part in a collapsed row, such as "outcome".
    parts: Mapping[str, str]
    # The words in the state column that mean "unfinished" and "done".
    unfinished: tuple[str, ...] = ()
    done: tuple[str, ...] = ()

    def named(self, part: str) -> list[str]:
        """Return the columns that have ``part``."""
        return [name for name, its_part in self.parts.items() if its_part == part]


@dataclass(frozen=True, slots=True)
class ShortForm:
    """What a schema states under ``short``, for a document's head or for one of its lists."""

    # The fields of a new file.
    ask: tuple[str, ...] = ()
    # Further keys of a field or list. Unlike a field's own aliases, they are not looked for in prose.
    keys: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    # What an empty cell means, as long as the document has no other value in a column of that name.
    defaults: Mapping[str, str] = field(default_factory=dict)
    # The fields of a list's only row may be written in the head.
    in_head: bool = False
    # The field of the head that an empty cell of the only row repeats.
    from_head: Mapping[str, str] = field(default_factory=dict)
    # The list has one row, written or not, whenever this other list has rows.
    implied_by: str = ""
    # The fields that a form asks for and a file may leave out; pages then do without them.
    may_lack: tuple[str, ...] = ()
    # Checks do not ask for the list; the page says that it is absent.
    is_optional: bool = False


@dataclass(frozen=True, slots=True)
class TableSchema:
    """The columns and keys of one table, which is a file or a part of a document.

    A part that ``is_optional`` is among the parts of a record only if it has rows.
    """

    fields: tuple[Field, ...]
    primary_key: tuple[str, ...] = ()
    title: str = ""
    short: ShortForm = field(default_factory=ShortForm, repr=False, hash=False)
    rows: RowRules = field(default_factory=RowRules)
    is_optional: bool = False
    # Further columns or keys that a file may have without a reminder. They are never read.
    unshown: tuple[str, ...] = ()
    # English phrases, each with the Chinese word that the reader of tables takes it for.
    glossary: tuple[tuple[str, str], ...] = ()
    row: RowSummary | None = field(default=None, repr=False, compare=False)
    # The names of a ledger's rows that have an amount but move no money, such as the year's closing entries.
    moves_no_money: tuple[str, ...] = ()
    # Whether a document is read as version 0.5 published it; see ``read/legacy/exact_keys.py``.
    has_exact_keys: bool = field(default=False, repr=False)
    # Set for a document that was published when the keys that its schema lacks were left off the site.
    hides_unknown_keys: bool = field(default=False, repr=False)
    # Set for rules that were published when the marks of emphasis and lists in YAML were shown as text.
    has_plain_articles: bool = field(default=False, repr=False)
    open_fields: Mapping[str, Field] = field(init=False, repr=False, compare=False)
    # The columns of ``rows.accounts``, if they take the village's own names.
    book_fields: tuple[Field, ...] = field(init=False, repr=False, compare=False)
    # The unit of the fields that hold foreign money, or "".
    currency: str = field(init=False, repr=False, compare=False)
    ledger_columns: LedgerColumns = field(init=False, repr=False, compare=False)
    # Whether the rows are numbered articles.
    is_rule_book: bool = field(init=False, repr=False, compare=False)
    _by_role: Mapping[str, str] = field(init=False, repr=False, compare=False)
    _by_name: Mapping[str, Field] = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        # Roles are looked up 900 times per village. If two columns share a role, the first wins.
        by_role = {field.role: field.name for field in reversed(self.fields)}
        object.__setattr__(self, "_by_role", by_role)
        object.__setattr__(self, "_by_name", {field.name: field for field in reversed(self.fields)})
        object.__setattr__(self, "is_rule_book", "number" in by_role and "text" in by_role)
        object.__setattr__(self, "open_fields", {field.name: field for field in self.fields if field.words})
        named = {field.name: field for field in self.fields if field.names_books}
        book_fields = tuple(named[name] for name in self.rows.accounts or () if name in named)
        object.__setattr__(self, "book_fields", book_fields)
        ledger_columns = LedgerColumns(
            category=by_role.get("category", ""),
            income=by_role.get("income", ""),
            expense=by_role.get("expense", ""),
            balance=by_role.get("balance", ""),
            book=self.rows.accounts or (),
        )
        object.__setattr__(self, "ledger_columns", ledger_columns)
        currencies = [field.unit for field in self.fields if field.is_foreign_money]
        object.__setattr__(self, "currency", currencies[0] if currencies else "")

    @property
    def is_steps(self) -> bool:
        """Return whether a document shows this list as steps, and not as rows."""
        return self.row is None and "stage" in self._by_role

    @property
    def chart_field(self) -> Field | None:
        """Return the column of categories, if it may name accounts of the statutory chart."""
        return self.open_fields.get(self._by_role.get("category", "")) if self.rows.has_chart else None

    @property
    def account_field(self) -> Field | None:
        """Return the column that may have sub-accounts: a ledger's categories or a statement's labels."""
        return self.rows.label_field or self.chart_field

    @property
    def unnamed_book(self) -> tuple[str, ...]:
        """Return the defaults that stand for an entity and an account which nobody named."""
        book_fields = (field for field in self.fields if field.role in ("entity", "account"))
        return tuple(field.default for field in book_fields if field.default)

    def field_named(self, name: str) -> Field:
        """Return the field called ``name``; KeyError when there is none."""
        return self._by_name[name]

    def name_of(self, role: str) -> str | None:
        """Return the name of the column that plays ``role``, or None."""
        return self._by_role.get(role)

    @property
    def filled_in(self) -> tuple[Field, ...]:
        """Return the columns that a person fills in: receipts are attached, never typed."""
        return tuple(field for field in self.fields if field.role != ROLE)

    def columns_of(self, header: Container[str]) -> tuple[Field, ...]:
        """Return the columns that a file with ``header`` has, or must have."""
        return tuple(field for field in self.fields if not field.is_optional or field.name in header)


@dataclass(frozen=True, slots=True)
class Reminder:
    """An upcoming date in a record, and the text with which the village's home page announces it.

    ``kind`` says whether ``column`` holds the day itself (on), the first (from) or the last (until); without
    a column it is the last day on which the record is on display. ``part`` names a table in a document.
    """

    kind: str
    text: str
    column: str = ""
    part: str = ""


@dataclass(frozen=True, slots=True)
class ThingRule:
    """How an item's rows describe lasting subjects ("things"), such as roads, that each get a page."""

    # The column that identifies a thing across periods.
    key: str
    # The word by which other records cite the item, such as 项目 in 「（项目 2026-02）」.
    cited: str = ""
    # The columns that give a thing's current state.
    now: tuple[str, ...] = ()
    # The column ``done`` is drawn as a share of the column ``of``.
    done: str = ""
    of: str = ""
    # Maps the columns that begin with a date to the event on that date, in the expected order.
    steps: Mapping[str, str] = field(default_factory=dict)
    # The column that replaces ``of`` once it is filled in, as the settled price does the agreed one.
    final: str = ""


class GroupRates(NamedTuple):
    """The ``part`` of a plan that lists its groups, and the columns that give each group's own rate."""

    part: str
    name: str
    rate: str
    shares: str
    amount: str


@dataclass(frozen=True, slots=True)
class EntitlementRule:
    """The columns from which a household can calculate what is due to it; "" where an item has none."""

    rate: str
    # Without a title, each row's lead names its scheme.
    title: str = ""
    # The rate is paid either per share, or per the unit in the column ``per``.
    per_share: bool = False
    per: str = ""
    # The unit of land.
    area: str = ""
    who: str = ""
    # The limits of an age band, both included.
    age_from: str = ""
    age_to: str = ""
    # The column that says when the money is paid.
    paid: str = ""
    # Further columns to show.
    show: tuple[str, ...] = ()
    groups: GroupRates | None = None


class GuideRows(NamedTuple):
    """The rows of another ``item`` whose lead contains the word ``about``, and the columns to ``show``."""

    item: str
    about: str
    show: tuple[str, ...]


class Guide(NamedTuple):
    """A question that ``articles`` answer, by kind of village; ``asked`` are the ways people ask it."""

    name: str
    asked: tuple[str, ...]
    articles: Mapping[str, tuple[str, ...]]
    rows: GuideRows | None = None


class CheckType(Protocol):
    """What an item knows of the classes in ``generator.check``."""

    name: ClassVar[str]

    @classmethod
    def parse(cls, item: DisclosureItem) -> tuple[Self, ...]:
        """Return the instances of the check that ``item`` states."""


_Check = TypeVar("_Check", bound=CheckType)


class NameDisplay(NamedTuple):
    """How a list of persons shows their names."""

    # During the display period: "full" or "mask".
    during: str = "full"
    # After the display period: "mask" or "totals".
    after: str = "totals"


class CategoryRules(NamedTuple):
    """What an item's schema says about the categories of its rows."""

    # The words of a description that suggest a category, by side: {"income": {"利息": ("结息",)}}.
    suggested: Mapping[str, Mapping[str, tuple[str, ...]]] = {}
    # Like ``suggested``, but for a category in the village's own word, and on either side.
    proposed: Mapping[str, tuple[str, ...]] = {}
    # The categories of money that is neither earned nor spent.
    natures: Mapping[str, Nature] = {}


class AcceptedFiles(NamedTuple):
    """The files that an item's folder may hold besides its usual ones."""

    # The suffixes that a document may have besides "yaml".
    other_formats: tuple[str, ...] = ()
    # The item whose tables of totals may be in this item's public folder.
    also_holds: str = ""
    # The kinds of period that a file may cover besides that of the cadence.
    also_covers: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class DisclosureItem:
    """One version of one disclosure item, as its schema file describes it."""

    name: str
    title: str
    description: str
    # The rows of a table, or the head of a document.
    schema: TableSchema
    # The lists of a document.
    parts: Mapping[str, TableSchema]
    # The section of the menu.
    category: str
    question: str
    layout: str
    cadence: str
    # The kinds of village that disclose the item, and for each kind the articles that require it.
    applies_to: tuple[str, ...]
    basis: Mapping[str, tuple[str, ...]]
    # The YAML of the item's checks. The methods ``check`` and ``rules`` return them typed.
    written_checks: Mapping[str, Mapping[str, object]]
    # Whether the records are lists of persons.
    is_private: bool = False
    name_display: NameDisplay = field(default=NameDisplay())
    is_document: bool = False
    # The title of each listed scheme, by its slug.
    schemes: Mapping[str, str] = field(default_factory=dict)
    # This version applies to the periods that end between these dates.
    valid_from: date | None = None
    valid_to: date | None = None
    # The path of the schema file.
    source: str = ""
    # Other titles of the item's forms.
    called: tuple[str, ...] = ()
    category_rules: CategoryRules = field(default=CategoryRules())
    reminders: tuple[Reminder, ...] = ()
    # Set if the rows describe lasting subjects, such as roads.
    things: ThingRule | None = None
    # The questions that the item answers.
    answers: tuple[AnswerRule, ...] = ()
    entitlement: EntitlementRule | None = None
    guides: tuple[Guide, ...] = ()
    in_force: InForce | None = None
    # The schemes that are paid once a year. If there are any, a file of the item may cover a year.
    yearly: tuple[str, ...] = ()
    open_schemes: OpenSchemes | None = None
    updated_quarterly: tuple[str, ...] = ()
    accepts: AcceptedFiles = field(default=AcceptedFiles())
    # Of a statement, the ledger that ``also_holds`` it: its lines are that ledger's categories.
    ledger: DisclosureItem | None = field(default=None, repr=False)
    # Whether the schema relies on the defaults of ``disclosure``, as a plain Table Schema does.
    is_plain: bool = False
    # Besides the titles in ``schemes``: the names under which the county allows a list to show people.
    confirmed: tuple[str, ...] = ()
    # Set for a custom item of lists whose schema does not say that names are shown.
    has_unconfirmed_title: bool = False
    # Whether the rows are the entries of accounting entities, each with its running balance.
    is_ledger: bool = field(init=False, repr=False, compare=False)
    _parsed: dict[type, tuple[Any, ...]] = field(default_factory=dict, init=False, repr=False, compare=False)
    _batches: dict[str, BatchName] = field(default_factory=dict, init=False, repr=False, compare=False)
    _unconfirmed: dict[str, str] = field(default_factory=dict, init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        is_ledger = "running_balance" in self.written_checks and self.schema.name_of("entity") is not None
        object.__setattr__(self, "is_ledger", is_ledger)

    def __reduce__(self) -> tuple[type, tuple[object, ...]]:
        # Without the parsed checks: loading a cached configuration must not import their modules.
        return DisclosureItem, tuple(getattr(self, entry.name) for entry in fields(self) if entry.init)

    @property
    def shown_title(self) -> str:
        """Return the title for villagers, in the current language.

        The item 换届选举 (general election) also holds by-elections and recalls, so pages call it 选举
        (elections). The schema keeps its title, because the publication log has a digest of it.
        """
        return _("Elections") if self.title == _GENERAL_ELECTION else translate_term(self.title)

    @property
    def all_fields(self) -> tuple[Field, ...]:
        """Return the columns of the table, or those of a document's head and of its lists."""
        part_fields = (field for part in self.parts.values() for field in part.fields)
        return (*self.schema.fields, *part_fields)

    @property
    def formats(self) -> tuple[str, ...]:
        """Return the suffixes that its files may have; the program writes the first."""
        if self.is_document:
            return ("yaml", *self.accepts.other_formats)
        return ("csv",) if self.is_private else TABLE_FORMATS

    def is_valid_on(self, day: date) -> bool:
        """Return whether this version governs a period that ends on ``day``."""
        if self.valid_from is not None and day < self.valid_from:
            return False
        return self.valid_to is None or day <= self.valid_to

    @property
    def period_kind(self) -> str | None:
        """Return the kind of period in which this item is owed, or None for events and standing texts."""
        return CADENCE_KINDS.get(self.cadence)

    def scheme_named(self, slug: str) -> str:
        """Return the name of the scheme that ``slug`` stands for or spells, or ""."""
        return self.schemes.get(slug) or spelt_name(slug)

    @property
    def pays_in_batches(self) -> bool:
        """Return whether each record is a list of the recipients of one payment of a scheme."""
        return self.is_private and bool(self.schemes)

    def batch_of(self, slug: str) -> BatchName:
        """Return the scheme, kind and label that the slug of a list states."""
        if slug not in self._batches:
            self._batches[slug] = BatchName.parse(slug, self.schemes)
        return self._batches[slug]

    def scheme_title(self, slug: str) -> str:
        """Return the name of the scheme to which the batch ``slug`` belongs; "" if the slug names none."""
        scheme = self.batch_of(slug).scheme
        return self.scheme_named(scheme) or scheme.replace("-", " ").capitalize()

    def batch_title(self, slug: str) -> str:
        """Return the title of a batch in the current language, such as "Rice subsidy (batch 2)"."""
        return self.batch_of(slug).qualify(translate_term(self.scheme_title(slug)) or self.shown_title)

    def withholds(self, slug: str) -> bool:
        """Return whether a list shows only totals: it is a recovery, or its name may reveal an illness."""
        if self.is_private and self.batch_of(slug).kind is BatchKind.RECOVERED:
            return True
        return bool(self.unconfirmed_name(slug))

    def unconfirmed_name(self, slug: str) -> str:
        """Return the name that the county must confirm before the list ``slug`` shows people, or ""."""
        if not self.is_private:
            return ""
        if slug not in self._unconfirmed:
            self._unconfirmed[slug] = self._find_unconfirmed_name(slug)
        return self._unconfirmed[slug]

    def _find_unconfirmed_name(self, slug: str) -> str:
        if self.has_unconfirmed_title and not self.is_harmless(self.title):
            return self.title
        batch = self.batch_of(slug)
        name = spelt_name(slug)
        if name and not self.is_harmless(name):
            return name
        if name:
            # A word before an encoded name is not in the page's title, but it is in the page's address.
            batch = self.batch_of(batch.label)
        if batch.scheme in self.schemes or self.is_familiar(batch.scheme + batch.label):
            return ""
        name = batch.scheme.replace("-", " ").capitalize()
        return "" if self.is_harmless(name) else name

    @property
    def confirmed_names(self) -> tuple[str, ...]:
        """Return the names of the schemes that the schema lists or the county has confirmed."""
        return (*self.schemes.values(), *self.confirmed)

    def is_harmless(self, name: str) -> bool:
        """Return whether the name of a scheme is confirmed, or consists of harmless words."""
        if letters_of(name) in map(letters_of, self.confirmed_names):
            return True
        return self.open_schemes is not None and self.open_schemes.is_harmless(name)

    def is_familiar(self, slug: str) -> bool:
        """Return whether a plain slug is made of listed schemes, harmless words, digits and one letter."""
        words = [self.name, *self.schemes]
        if self.open_schemes is not None:
            words += [*self.open_schemes.general, *self.open_schemes.harmless]
        return len(without_words(slug, words)) <= 1

    def takes(self, kind: str) -> bool:
        """Return whether a file of this item may cover a period of ``kind``."""
        is_yearly = kind == "year" and bool(self.yearly)
        is_monthly = kind == "month" and self.pays_in_batches
        return self.period_kind in (None, kind) or kind in self.accepts.also_covers or is_yearly or is_monthly

    @property
    def check_names(self) -> tuple[str, ...]:
        """Return the names of the checks that the schema states, in its order."""
        return tuple(self.written_checks)

    def has_check(self, kind: type[CheckType]) -> bool:
        """Return whether the schema states this check."""
        return kind.name in self.written_checks

    def check(self, kind: type[_Check]) -> _Check | None:
        """Return a check with the options that the schema gives it, or None if it is not stated."""
        return self.rules(kind)[0] if kind.name in self.written_checks else None

    def rules(self, kind: type[_Check]) -> tuple[_Check, ...]:
        """Return each rule of a check that is stated as a list of rules; none if it is not stated."""
        parsed = self._parsed.get(kind)
        if parsed is None:
            parsed = kind.parse(self) if kind.name in self.written_checks else ()
            self._parsed[kind] = parsed
        return parsed
