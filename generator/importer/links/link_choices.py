"""The things (projects and contracts) and meetings to which a clerk can link a ledger entry."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.village_books import Books
from generator.check.phrases import wording
from generator.core.language import _, join_texts, translate_term
from generator.core.language.translate import translated_as
from generator.core.values.nature import Nature
from generator.subjects.finance.citations import Ref
from generator.subjects.finance.rows import LedgerEntry

MEETING = "决议"
# For a county that sets no ``large_expense``.
_LARGE = Decimal(5000)
# A meeting is a likely link if its minutes contain this share of the entry's summary.
_LIKELY = 0.5
# Routine expenses that need no meeting: officers' pay, lost-work allowances, utilities, taxes and interest.
_DUE_ANYWAY = ("干部报酬", "误工补贴", "水电费", "税费", "利息")


def link_word(word: str) -> str:
    """Return the word that a citation begins with, such as 合同, for translation when it is printed."""
    # As a term of the schemas, 项目 is the column "Item".
    return translated_as(word, _("Project")) if word == "项目" else translate_term(word)


class LinkChoice(NamedTuple):
    """A thing or a meeting: ``word`` is 合同, 项目 or 决议. One that ``is_likely`` is our guess."""

    word: str
    key: str
    title: str
    is_likely: bool = False
    has_meeting: bool = False
    is_remembered: bool = False

    @property
    def name(self) -> str:
        """Return what a form sends to choose it."""
        return f"{self.word} {self.key}"

    @property
    def label(self) -> str:
        """Return how a list shows it."""
        key = () if self.word == MEETING else (self.key,)
        return join_texts(" ", (self.kind, *key, self.title))

    @property
    def kind(self) -> str:
        """Return ``word`` as a person reads it."""
        return link_word(self.word)

    @property
    def role(self) -> str:
        """Return the role of the column that states it."""
        return "meeting" if self.word == MEETING else "link"

    @property
    def ref(self) -> Ref:
        """Return the reference by which a record names it."""
        return Ref(self.word, self.key)

    def cell(self, language: str) -> str:
        """Return what the column of its ``role`` holds in a county with this ``language`` setting."""
        return self.key if self.word == MEETING else self.ref.written_in(language)


def link_choices(books: Books, entry: LedgerEntry) -> list[LinkChoice]:
    """Return the choices for the links that ``entry`` still lacks, likeliest first."""
    links = links_of(books)
    link = links[entry]
    candidates = () if link.refs else links.candidates(entry)
    choices = [
        LinkChoice(*thing.ref, thing.name, thing in link.things, bool(meetings_of(books).of_thing(thing)))
        for thing in candidates
    ]
    if _lacks_meeting(books, entry):
        meetings = meetings_of(books).in_time(entry.day)[::-1]
        shares = {
            meeting: wording.share_named(wording.matter_of(entry.summary), meeting.title + meeting.text)
            for meeting in meetings
        }
        meetings.sort(key=lambda meeting: -shares[meeting])
        choices += (
            LinkChoice(MEETING, meeting.ref, f"{meeting.day} {meeting.title}", shares[meeting] >= _LIKELY)
            for meeting in meetings
        )
    return sorted(choices, key=lambda choice: not choice.is_likely)


def is_worth_asking(books: Books, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` names a project or contract, or is large and lacks a link."""
    link = links_of(books)[entry]
    is_large = entry.amount > books.config.settings.thresholds.get("large_expense", _LARGE)
    evidence = 0 if link.refs else max(link.evidence.values(), default=0)
    if not is_large:
        # An equal amount alone has the weight 1, which is too little for a question about a small entry.
        return entry.amount > 0 and evidence > 1 and bool(link.things)
    return evidence > 0 or _lacks_meeting(books, entry)


def _lacks_meeting(books: Books, entry: LedgerEntry) -> bool:
    link = links_of(books)[entry]
    if (
        entry.is_income
        or link.category in _DUE_ANYWAY
        or link.nature not in (None, Nature.LENT, Nature.INVESTED)
    ):
        return False
    return not link.named_meeting and not (link.stated_things and link.meetings)
