"""A resource is one file of one item and period; a package is all resources of a village.

A file's "stem" is its name without the suffix: a period and perhaps a "slug", as in 2026-03--east. A
resource is "held back" if an error keeps it off the site, and "shown" once it has been published.

Two independent facts decide where a resource appears: whether it has ``errors``, and whether it
``is_outside_totals``. The other states follow from these, and cannot be set:

    errors  outside totals  is_withheld  is_held_back  also
    no      no              no           no
    no      a public table  no           yes           is_uncounted
    no      a list          no           no            is_unsummed
    yes     any             yes          yes           is_uncounted or is_unsummed, as above

In a ledger, a "book" is the money of one owner in one account. A "book set" is a run of files in which the
same name means the same book: 2026-03--east and 2026-04--east are in the set "east". A period is "split" if
several files divide one book by date. A "strand" keeps tables of different lengths apart where they cover
the same money, such as the quarterly and the yearly statements.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from generator.core.language import _, translate_term, with_period, with_term
from generator.core.language.translate import cached_per_language
from generator.core.values.batch_name import BatchKind
from generator.core.values.book_names import book_name
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.display_holds import Hold
from generator.core.values.finding import Finding
from generator.core.values.item import DisclosureItem
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.listed_names import mentions_any
from generator.core.values.period import Period, stem_of
from generator.core.values.table import Table
from generator.core.values.village import Village

# The key in ``Finding.facts`` that marks a warning which nobody is shown; see ``Resource.waived``.
WAIVED = "is_waived"
# The errors that another file can cause. They hold back no table that ``was_shown``.
BETWEEN_FILES = frozenset(("continuity", "cross-total", "opening-missing", "book-unnamed", "word-doubt"))

WORDS = "words.csv"
MAPPING_FILE = "mappings.yaml"
# The slug of a further ledger of a period begins with this if it is made from the book in the file's name.
BOOK_SLUG = "book-"

# Written in publications.csv as the preparer or reviewer of an old table that names nobody.
UNSTATED = "原表未注明"
# Written as the preparer or reviewer where nobody has registered one yet.
UNREGISTERED = "未登记"
# Written as the place of posting for a list that is published only online.
ONLINE = "仅网上公示"


class RegisterKind(StrEnum):
    """What a line of a village's publications.csv declares, as its column 类型 spells it."""

    PUBLISHED = "公开"
    CORRECTED = "更正"
    NOTHING_TO_REPORT = "本期无"


class SplitPart(NamedTuple):
    """A file's place among those that divide the books of one period by date. ``number`` counts from 1."""

    book_set: str
    number: int


class PrivateList(NamedTuple):
    """What proves the rows of a list of persons. A public record has the defaults."""

    # A list's commitment is stored in the public content folder, and its salt beside its rows.
    commitment: ListCommitment | None = None
    salt: str = ""
    # Whether this is an expired list, of which only the commitment remains.
    is_forgotten: bool = False


class BookFiling(NamedTuple):
    """Which books a ledger's file holds, and how they relate to those of other files."""

    # The owner, the account or both that the name of a ledger's file states.
    book_label: tuple[str, ...] = ()
    # Set if this ledger and others of its period hold parts of the same book.
    split: SplitPart | None = None
    # For each book that the earlier periods kept in a file with another slug, the ``book_set`` of that file.
    taken_over: Mapping[tuple[object, ...], str] = {}
    # Set for a further book that has the name of another, and was published before such books were one.
    is_kept_apart: bool = False
    # Set for a ledger that was published when an account with a new name could continue an earlier one.
    joins_unknown_accounts: bool = False
    # For each book, what a line such as "Account: Cash" says, if the ledger was published without that line.
    ignored_labels: frozenset[frozenset[str]] = frozenset()


class ChainLink(NamedTuple):
    """How a table's derived balances depend on the period before, and affect the period after."""

    # What the table adds to each account's balance, if the empty cells of a later table are computed from it.
    carries: Mapping[tuple[object, ...], Decimal] | None = None
    # Whether an opening that the file leaves out was taken from the period before.
    continues: bool = False
    # The missing or unreadable period because of which a ledger has no balance.
    gap: Period | None = None


@dataclass(frozen=True, slots=True)
class Resource:
    """One file of records, read and checked."""

    village: Village
    item: DisclosureItem
    period: Period
    slug: str
    # The path below the county's root.
    path: str
    sha256: str
    # The rows of a table, or a document's head as one row.
    table: Table
    # The lists of a document.
    parts: Mapping[str, Table] = field(default_factory=dict)
    findings: tuple[Finding, ...] = ()
    # The file's bytes. This is None for a list of persons, whose bytes never leave the private folder.
    committed: bytes | None = None
    private_list: PrivateList = field(default=PrivateList())
    # Whether the cells and bytes are masked. ``sha256`` is still that of the stored file.
    is_masked: bool = False
    chain: ChainLink = field(default=ChainLink())
    # The file's position among several files of its period, from 1; 0 if it is the only one.
    position: int = 0
    # The accounting entity whose rows only this file holds, if its period has several files.
    owner: str = ""
    # Warnings that nobody is shown, each with the number of findings before it. The publication log digests
    # them in that place, so that waiving a warning corrects no record.
    waived: tuple[tuple[int, Finding], ...] = ()
    # Set only where an error makes it matter: the site has shown this table.
    was_shown: bool = False
    # The findings of a newer file that an error stops. All other fields are then of the version last shown.
    waiting: tuple[Finding, ...] = ()
    filing: BookFiling = field(default=BookFiling())
    # The village's saved mapping for this file's headings, with the answers that all its ledgers share.
    mappings: tuple[ColumnMapping, ...] = ()
    # Set for a plan, another body's table or one in another currency, if it was published before such files
    # were refused. The record keeps its page, but no figure counts it.
    is_outside_totals: bool = False
    # Whether the stem may differ from what the file's name says, as for ferry.yml.
    is_named_freely: bool = field(default=False, compare=False, repr=False)
    # The encoding in which the file was read; "" if there is no readable file.
    encoding: str = field(default="", compare=False)
    # An unconfirmed scheme that a list's file states in its name, title or a column. No page may show it.
    stated_scheme: str = field(default="", repr=False)
    # The resource as the publication log digests it, if a page masks more of it.
    digested: Resource | None = field(default=None, compare=False, repr=False)
    # The period in the record's address, if ``period`` is the other date that its document states.
    address_period: Period | None = field(default=None, compare=False, repr=False)
    # The file name without its suffix: the period, and the slug when there is one.
    stem: str = field(init=False, compare=False, repr=False)
    # Whether the resource's own page shows none of its rows.
    is_withheld: bool = field(init=False, compare=False, repr=False)
    # Whether an error keeps this resource off the pages, or it ``is_uncounted``.
    is_held_back: bool = field(init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        # A build reads each of these dozens of times for every resource.
        is_withheld = bool(self.findings and self.errors)
        object.__setattr__(self, "stem", stem_of(self.filed_period, self.slug))
        object.__setattr__(self, "is_withheld", is_withheld)
        object.__setattr__(self, "is_held_back", is_withheld or bool(self.findings and self.is_uncounted))

    def with_findings(self, findings: Iterable[Finding]) -> Resource:
        """Return a copy with other ``findings``, of which the waived ones are set aside."""
        shown: list[Finding] = []
        waived = list(self.waived)
        for finding in findings:
            if WAIVED in finding.facts:
                waived.append((len(shown), finding))
            else:
                shown.append(finding)
        waived.sort(key=itemgetter(0))
        return replace(self, findings=tuple(shown), waived=tuple(waived))

    def left_out_of_totals(self) -> Resource:
        """Return this published record, marked so that it keeps its page and no figure counts it."""
        return replace(self, is_outside_totals=True)

    @property
    def is_uncounted(self) -> bool:
        """Return whether this is a public table outside the totals. Only its own page shows its rows."""
        return self.is_outside_totals and not self.item.is_private

    @property
    def is_unsummed(self) -> bool:
        """Return whether this is a list of persons outside the totals. It is displayed as usual."""
        return self.is_outside_totals and self.item.is_private

    def kept_apart(self, is_apart: bool) -> Resource:
        """Return this ledger with ``filing.is_kept_apart`` set or cleared."""
        return replace(self, filing=self.filing._replace(is_kept_apart=is_apart))

    @property
    def matches_commitment(self) -> bool:
        """Return whether a list's rows are those of its commitment, by which the log identifies it."""
        if self.private_list.commitment is None or not self.private_list.salt:
            return False
        return self.private_list.commitment.binds(self.table, self.private_list.salt)

    @property
    def mapping_digest(self) -> str:
        """Return the digest of the mapping that the file was read with; "" if there is none."""
        return self.mappings[0].digest if self.mappings else ""

    def table_of(self, part: str) -> Table:
        """Return a part, empty if the record leaves it out; for "" the table or head itself."""
        if not part:
            return self.table
        return self.parts[part] if part in self.parts else Table.empty(self.item.parts[part])

    @property
    def book_set(self) -> str:
        """Return the slug within which an account's name identifies it.

        Files that are named after their books are one set, however a period's books are divided among them.
        """
        if self.filing.split:
            return self.filing.split.book_set
        return "" if self.filing.book_label and self.slug.startswith(BOOK_SLUG) else self.slug

    @property
    def part_index(self) -> int:
        """Return the key that sorts the parts of a split period so that each continues the one before."""
        return self.filing.split.number if self.filing.split else 0

    @property
    def unique_path(self) -> str:
        """Return a path that identifies the record even without the other files of its folder."""
        is_further_book = self.slug.startswith(BOOK_SLUG) and self.stem not in self.path
        if not is_further_book and not self.is_named_freely:
            return self.path
        return f"{self.path.rpartition('/')[0]}/{self.stem}.{self.path.rpartition('.')[2]}"

    @property
    def strand(self) -> str:
        """Return the key of the tables that continue each other: a year's totals repeat its quarters'."""
        if self.period.kind in self.item.accepts.also_covers and not self.item.is_ledger:
            return self.period.kind
        return ""

    @property
    def errors(self) -> list[Finding]:
        """Return the findings that hold this resource back."""
        excused = BETWEEN_FILES if self.was_shown else ()
        return [finding for finding in self.findings if finding.is_error and finding.code not in excused]

    @property
    def scheme(self) -> str:
        """Return the title of the scheme and batch that the slug names, or ""."""
        if not self.slug:
            return ""
        if self.item.schemes:
            return self.item.batch_title(self.slug)
        return translate_term(self.item.scheme_named(self.slug) or self.slug)

    @property
    def is_recovery(self) -> bool:
        """Return whether this is a list of money that was taken back."""
        return self.item.pays_in_batches and self.item.batch_of(self.slug).kind is BatchKind.RECOVERED

    @property
    def unconfirmed_scheme(self) -> str:
        """Return the name that the county must confirm before this list shows people, or ""."""
        if self.item.batch_of(self.slug).kind is BatchKind.RECOVERED:
            return ""
        return self.item.unconfirmed_name(self.slug) or self.stated_scheme

    @property
    def shows_only_totals(self) -> bool:
        """Return whether this is a list that shows nobody, even during its display period."""
        return self.item.withholds(self.slug) or bool(self.stated_scheme)

    def lists_anyone_in(self, text: str) -> bool:
        """Return whether ``text`` mentions one of the people in this list."""
        person = self.item.schema.name_of("person") or ""
        return mentions_any(text, self.table.texts.get(person, ()))

    @property
    def is_further_batch(self) -> bool:
        """Return whether this is a list other than the first regular one of its scheme and period."""
        return self.item.pays_in_batches and self.item.batch_of(self.slug).scheme != self.slug

    @property
    def subject(self) -> str:
        """Return the title of the scheme, or else of the item; any other slug only keeps files apart."""
        return self.scheme if self.slug and self.item.schemes else self.item.shown_title

    @property
    def title(self) -> str:
        """Return what a villager calls this page: period, scheme or item."""
        subject = self.subject
        if self.slug or self.is_named_freely:
            subject = self.title_of_set or subject
        return _titled(self.stated_period.title, self.as_part(subject))

    @property
    def title_of_set(self) -> str:
        """Return the title that a set of rules states; "" for any other record, or if it is held back."""
        if self.item.name != "village_rules" or self.is_held_back:
            return ""
        return "".join(self.table.texts.get(self.table.schema.name_of("lead") or "", ()))

    @property
    def stated_period(self) -> Period:
        """Return ``period``, or the corrected date of a document that keeps the stem of an earlier date."""
        if self.period.kind != "day" or not self.item.is_document or self.is_held_back:
            return self.period
        day = next(iter(self.table.values.get(self.table.schema.name_of("date") or "", ())), None)
        return Period.holding(day, "day") if day else self.period

    @property
    def filed_period(self) -> Period:
        """Return the period in the record's stem, which a corrected date does not change."""
        return self.address_period or self.period

    @property
    def period_title(self) -> str:
        """Return the title of all files of this period together."""
        return _titled(self.stated_period.title, self.subject)

    def as_part(self, text: str) -> str:
        """Return ``text``, followed by what distinguishes this file from the others of its period."""
        # A further vote, such as a committee's, does not make the main election one of a numbered series.
        is_main_election = self.position == 1 and self.item.layout == "election"
        if not self.position or is_main_election:
            return text
        name = book_name(self.owner) if self.owner else _("no. {number}").format(number=self.position)
        name = " ".join(map(book_name, self.filing.book_label)) or name
        return with_term(text, name)


def in_order_of_parts(resources: Sequence[Resource]) -> Sequence[Resource]:
    """Return one item's sorted files so that the parts of each split period continue one another."""
    if not any(resource.filing.split for resource in resources):
        return resources
    periods = groupby(resources, key=lambda resource: resource.period)
    return [file for _period, files in periods for file in sorted(files, key=lambda file: file.part_index)]


def publishable(resources: Iterable[Resource]) -> list[Resource]:
    """Return the resources that no error holds back. Lists of persons are included."""
    return [resource for resource in resources if not resource.is_held_back]


def only_held_back(resources: Iterable[Resource]) -> list[Resource]:
    """Return the resources that an error keeps off the site."""
    return [resource for resource in resources if resource.is_held_back]


def without_lists(resources: Iterable[Resource]) -> list[Resource]:
    """Return the resources of public items, leaving out the lists of persons."""
    return [resource for resource in resources if not resource.item.is_private]


@cached_per_language(4_096)
def _titled(period: str, what: str) -> str:
    return with_period(what, period)


@dataclass(frozen=True, slots=True)
class Publication:
    """One line of the village's register of publications (publications.csv).

    ``kind`` is a RegisterKind, unless a county's schema allows further ones. ``receipts`` is the cell that
    names the receipts of the whole period, as it is written.
    """

    item: str
    stem: str
    attempt: int
    kind: str
    prepared_by: str
    reviewed_by: str
    reviewed_on: date | None
    posted_from: date | None
    posted_to: date | None
    location: str
    note: str
    line: int
    receipts: str = ""
    # The first day of an online display according to the publication log; set only for pages.
    first_online: date | None = None
    # Why a pipeline keeps a list's names offline, and the later last day of a list that has waited.
    hold: Hold | None = None
    moved_to: date | None = None
    # The line as the publication log digests it, if a page masks more of it.
    digested: Publication | None = field(default=None, compare=False, repr=False)

    @property
    def first_day(self) -> date | None:
        """Return the first day that a page may state: as registered on paper, and as logged online."""
        return self.first_online if self.location == ONLINE else self.posted_from

    @property
    def online_until(self) -> date | None:
        """Return the last day on which a list's names may be online; None while its days have not begun."""
        return None if self.hold is Hold.WAITING else self.moved_to or self.posted_to

    @property
    def last_day(self) -> date | None:
        """Return the last day that a page may state. A pipeline cannot move that of a posting on paper."""
        return self.online_until if self.location == ONLINE else self.posted_to


def postings_of(lines: Iterable[Publication], day: date = date.max) -> list[Publication]:
    """Return those of one record's ``lines`` whose posting has begun by ``day``, in order of attempt.

    The first decides whether the record was posted in time, and the last for how long it is displayed. A
    correction without a posting of its own changes neither.
    """
    posted = [
        line
        for line in lines
        if line.kind != RegisterKind.NOTHING_TO_REPORT and line.posted_from and line.posted_from <= day
    ]
    if len(posted) > 1:
        posted.sort(key=lambda line: (line.attempt, line.posted_to or date.min))
    return posted


@dataclass(frozen=True, slots=True)
class PartyFile:
    """The private file that says who is named beside the rows of a ledger; no public page may use it."""

    item: str
    stem: str
    path: str
    content: bytes = field(repr=False)


class WordLine(NamedTuple):
    """One line of a village's words.csv: its own ``word`` in an open list counts as the ``standard`` one."""

    item: str
    column: str
    word: str
    standard: str


class SkippedTable(NamedTuple):
    """A table of money that did not become a record. ``period`` is None if the file does not reveal one."""

    item: str
    period: Period | None


@dataclass(frozen=True, slots=True)
class Package:
    """All resources and publications of one village, read and checked."""

    village: Village
    resources: tuple[Resource, ...]
    publications: tuple[Publication, ...]
    findings: tuple[Finding, ...]
    publications_path: str = ""
    # The register's bytes, which its history is compared with.
    register: bytes = field(default=b"", repr=False, compare=False)
    parties: tuple[PartyFile, ...] = ()
    # The public record of months that agree with the bank; and, for no public page, the bank's files.
    marks: bytes = field(default=b"", repr=False)
    bank_files: Mapping[str, bytes] = field(default_factory=dict, repr=False)
    # The private file of links that were stated after publication.
    links: bytes = field(default=b"", repr=False)
    # The resources whose exact bytes have been on the site.
    shown: Container[Resource] = field(default=(), repr=False, compare=False)
    words: tuple[WordLine, ...] = ()
    skipped: tuple[SkippedTable, ...] = ()

    def of_item(self, item: str) -> list[Resource]:
        """Return the item's resources, oldest first."""
        return [resource for resource in self.resources if resource.item.name == item]
