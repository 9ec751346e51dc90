"""The summary of each village for the portal and the audit site, decompressed on demand."""

from __future__ import annotations

import hashlib
import json
import sys
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from functools import lru_cache
from operator import itemgetter
from types import MappingProxyType
from typing import NamedTuple, cast

from generator.core.language.languages import SOURCE
from generator.core.language.translate import current_language
from generator.core.system.packed_text import digest_of, pack_text, unpack_text
from generator.core.values.site_change import ChangeOfSite
from generator.core.values.village import Village

# The keys of the packed JSON that come from village.yaml.
_BASIC_KEYS = ("slug", "name", "kind", "township", "closed", "households")
_Facts = tuple[str, str, str, str, bool, int | None]
_CACHE_SIZE = 64


class LateRecord(NamedTuple):
    """A period that was not published in time; ``posted`` and ``days`` are "" while it is overdue."""

    item: str
    period: str
    due: str
    posted: str
    days: str
    basis: str
    # The period as in 2026Q3, for pages in other languages; "" in a summary of an earlier release.
    period_key: str = ""


class UnpublishedItem(NamedTuple):
    """An item without a deadline that lacks periods past their suggested day.

    ``first`` and ``last`` bound the newest unbroken run of them.
    """

    item: str
    first: str
    last: str
    lacks_earlier: bool = False


class FlaggedCorrection(NamedTuple):
    """A correction that needs an explanation, in words; ``flags`` name the rules that ask for it.

    ``money`` is its amount as a decimal number, and ``amount`` as text. ``quarter`` is when it was published.
    ``page`` is its place on the public site, which begins with the site's address if the county has set one.
    """

    title: str
    heading: str
    reason: str
    sums: Sequence[str]
    commit: str
    flags: Sequence[str]
    source: str = ""
    money: str = "0"
    amount: str = ""
    quarter: str = ""
    page: str = ""
    # The quarter as in 2026Q4, which sorts by time.
    quarter_key: str = ""


class CorrectionNews(NamedTuple):
    """A correction for the feeds; ``url`` is relative to the village's home, "" if the page is gone.

    ``record`` and ``commit`` identify it, because one commit corrects a record only once.
    """

    url: str
    record: str
    title: str
    day: str
    commit: str
    text: str
    # The end of ``text``: the reason, and what changed. It is shown if a summary lacks ``outlines``.
    change: str = ""
    # For the county's page: what changed, by language code ("" for the default), and the URL fragment.
    briefs: Mapping[str, str] = MappingProxyType({})
    fragment: str = ""
    # The title of a withdrawn record, by language code. It has no page to take the title from.
    withdrawn_titles: Mapping[str, str] = MappingProxyType({})
    # For the township's page: the title and ``change``, by language code.
    outlines: Mapping[str, tuple[str, str]] = MappingProxyType({})
    # If only one amount changed: its row's description, its old and new value, and its unit.
    amount: Sequence[str] = ()
    # True for a statement that was corrected for the same mistake as a ledger. Only feeds list it.
    is_repeat: bool = False

    @property
    def language_key(self) -> str:
        """Return the key of the current language's texts; it is "" in a county with only Chinese pages."""
        if language := current_language():
            return language.code
        return SOURCE if SOURCE in self.briefs else ""


class HouseholdFigure(NamedTuple):
    """A village's total that can be divided by its households; ``period`` starts on the day ``since``."""

    figure: str
    entity: str
    amount: str
    since: str
    period: str
    # The period as a file's name has it, from which other languages make its title.
    stem: str = ""


class KindFigures(NamedTuple):
    """A village's sums in 元 for one standard category, by quarter. All its kinds have the same quarters."""

    side: str
    category: str
    slug: str
    sums: Mapping[str, str]


class NewestBooks(NamedTuple):
    """One entity's figures in a village's newest ledger, in 元; ``until`` is their last day, or ""."""

    entity: str
    period: str
    until: str
    income: str
    expense: str
    closing: str
    # What all the village's accounts that this ledger leaves out had when last seen; "" for none.
    left_out: str = ""
    # Another table of the period is held back.
    is_partial: bool = False
    # A later period is held back.
    is_outdated: bool = False
    # The village's own pages have a remark on these tables, other than on the money in ``passing``.
    has_remarks: bool = False
    # The money in all the village's books that was neither earned nor spent, such as a loan. Each entry has
    # the side ("income" or "expense"), the category and the sum in 元.
    passing: Sequence[Sequence[str]] = ()
    # Whether ``income`` and ``expense`` are only money in and money out, as ``MoneySums`` decides.
    is_neutral: bool = False
    # The part of all the village's money in that is known to be income; "" if none is to be shown.
    known_income: str = ""


class HomeBalance(NamedTuple):
    """The balance on a village's home page. ``amount`` and the ISO date ``until`` are "" if unknown."""

    amount: str
    unit: str
    until: str
    # The sentences that qualify the balance, by language code.
    notices: Mapping[str, Sequence[str]]
    # The accounts of a period after ``until`` are overdue.
    is_overdue: bool = False
    # No accounts have followed for months.
    is_old: bool = False
    # A recent month, or a part of the last period, is not published.
    has_gaps: bool = False
    # The owners whose money the amount is, if it is not the village's.
    only_owners: Sequence[str] = ()

    @property
    def translated_notices(self) -> Sequence[str]:
        """Return the notices in the current language, or in another if the summary predates that one."""
        language = current_language()
        fallback = next(iter(self.notices.values()), ())
        return self.notices.get(language.code if language else SOURCE, fallback)


class YearSpending(NamedTuple):
    """A village's spending in yuan on the year page at ``url``, by standard category.

    ``first`` and ``last`` are the ISO dates that its books cover; ``last`` is "" if they do not say.
    """

    year: int
    url: str
    first: str
    last: str
    categories: Mapping[str, str]
    unclassified: str
    # The year page says that its sums leave something out, or may be wrong.
    is_doubted: bool


class HeadlineRate(NamedTuple):
    """A scheme of the county: its ``lowest`` rate in ``unit`` for each ``per``, and when it is ``paid``."""

    url: str
    year: int
    name: str
    unit: str
    per: str
    lowest: str = ""
    has_higher: bool = False
    paid: str = ""


class SummaryDetails(NamedTuple):
    """How a village met its obligations, and what it corrected and paid."""

    # The number of obligations in each ObligationStatus.
    counts: Mapping[str, int] = MappingProxyType({})
    # The numbers of tables held back, of postings that were too short, and of corrections.
    held: int = 0
    short: int = 0
    corrected: int = 0
    late: Sequence[LateRecord] = ()
    # The title and the ObligationStatus of the newest period, by item.
    newest: Mapping[str, Sequence[str]] = MappingProxyType({})
    # A digest of the titles of the village's pages, which the portal's search shows.
    titles: str = ""
    flagged: Sequence[FlaggedCorrection] = ()
    news: Sequence[CorrectionNews] = ()
    per_household: Sequence[HouseholdFigure] = ()
    books: Sequence[NewestBooks] = ()
    # The number of records with a binding due date whose posting is not in the register.
    undated: int = 0
    unpublished: Sequence[UnpublishedItem] = ()
    # The day of the last posting or correction, and the current year, which dates may leave out.
    updated: str = ""
    year: int = 0
    rates: Sequence[HeadlineRate] = ()
    # In a demonstration, the addresses that a first visitor is led to.
    starts: Mapping[str, str] = MappingProxyType({})
    kinds: Sequence[KindFigures] = ()
    # The fields that hold finished sentences, again for the audit site's English edition if there is one.
    english_late: Sequence[LateRecord] = ()
    english_newest: Mapping[str, Sequence[str]] = MappingProxyType({})
    english_flagged: Sequence[FlaggedCorrection] = ()
    balance: HomeBalance | None = None
    # The names of the items that have a page, which links to the data dictionary.
    items: Sequence[str] = ()
    spending: Sequence[YearSpending] = ()
    # The village's part of the county's changes of the site, without the paths of the files.
    site_changes: Sequence[ChangeOfSite] = ()

    def translated(self) -> SummaryDetails:
        """Return the details as the current edition of the audit site shows them."""
        if current_language() is None:
            return self
        # A village that could not be rebuilt may have a summary from before English was added.
        return self._replace(
            late=self.english_late or self.late,
            newest=self.english_newest or self.newest,
            flagged=self.english_flagged or self.flagged,
        )


_LISTS = {
    "kinds": KindFigures,
    "late": LateRecord,
    "flagged": FlaggedCorrection,
    "english_late": LateRecord,
    "english_flagged": FlaggedCorrection,
    "news": CorrectionNews,
    "per_household": HouseholdFigure,
    "books": NewestBooks,
    "unpublished": UnpublishedItem,
    "rates": HeadlineRate,
    "spending": YearSpending,
    "site_changes": ChangeOfSite,
}


def pack_summary(village: Village, details: SummaryDetails, as_of: date = date.max) -> bytes:
    """Return a village's summary as compressed JSON, the form in which the cache keeps it."""
    fields = details._asdict()
    fields.update(zip(_BASIC_KEYS, _basic_fields(village, as_of), strict=True))
    for key in _LISTS:
        fields[key] = [entry._asdict() for entry in getattr(details, key)]
    return pack_text(json.dumps(fields, ensure_ascii=False, sort_keys=True, default=dict))


def _unpack_details(content: bytes) -> SummaryDetails:
    fields = json.loads(unpack_text(content))
    for key, kind in _LISTS.items():
        fields[key] = [kind(**entry) for entry in fields.get(key, ())]
    if fields.get("balance"):
        fields["balance"] = HomeBalance(*fields["balance"])
    return SummaryDetails(**{key: fields[key] for key in SummaryDetails._fields if key in fields})


def _unpack_basic_fields(content: bytes) -> _Facts:
    return cast("_Facts", itemgetter(*_BASIC_KEYS)(json.loads(unpack_text(content))))


def _basic_fields(village: Village, as_of: date) -> _Facts:
    is_closed = village.is_closed_on(as_of)
    return village.slug, village.name, village.kind, village.township, is_closed, village.households


class SummaryCache:
    """Unpacks summaries and keeps the latest, since the portal goes through a township several times."""

    def __init__(self) -> None:
        self.details = lru_cache(_CACHE_SIZE)(_unpack_details)


class VillageSummary:
    """One village's summary: its name and other basic fields stay in memory; ``details`` are unpacked on use.

    ``digest`` covers the summary and ``leftovers`` (see PortalVillage). Passing the ``village`` that the
    summary was made from, and the day ``as_of``, spares unpacking it.
    """

    __slots__ = ("_cache", "content", "digest", "households", "is_closed", "kind", "name", "slug", "township")

    def __init__(
        self,
        content: bytes,
        cache: SummaryCache,
        leftovers: str = "",
        village: Village | None = None,
        as_of: date = date.max,
    ) -> None:
        self.content, self._cache = content, cache
        self.digest = hashlib.blake2b(content, digest_size=16).digest() + leftovers.encode()
        basic_fields = _unpack_basic_fields(content) if village is None else _basic_fields(village, as_of)
        self.slug, self.name, kind, township, self.is_closed, self.households = basic_fields
        self.kind = sys.intern(kind)
        self.township = sys.intern(township)

    @property
    def details(self) -> SummaryDetails:
        """Return the rest of the summary."""
        return self._cache.details(self.content)


def digest_of_villages(setup_digest: str, inputs: str, villages: Iterable[VillageSummary]) -> str:
    """Return a digest of the configuration's digest, other ``inputs``, and the summaries of ``villages``."""
    return digest_of(setup_digest, inputs, *(village.digest for village in villages))
