"""What the red flags that hold a table against the ledger share."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator._internal.audit.flags.flagged_rows import lasting_name, quoted
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.linking.entry_fit import is_of_kind
from generator._internal.checks.books.linking.linker import links_of
from generator._internal.checks.books.linking.links import Link, together
from generator._internal.checks.books.linking.other_times import may_be_of_other_time
from generator._internal.checks.books.other_money import years_in
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.stated_sums import READERS, RENT, Kind, StatedSum
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _, translate_term
from generator._internal.privacy.detectors.named_facts import without_any_name

_MOST_QUOTED = 5


def all_links(books: Books) -> Sequence[Link]:
    """Return the links of all tables; ask through ``books.once``."""
    return links_of(books, READERS, lambda entry: parties_of(books, entry).payee)


def joint_links(books: Books) -> Sequence[Link]:
    """Return the links of which figures may be told; ask through ``books.once``."""
    return together(books.once(all_links))


def linked_entries(books: Books) -> set[LedgerEntry]:
    """Return the entries that some row accounts for; ask through ``books.once``."""
    return {entry for link in books.once(all_links) for entry in link.all_entries}


def is_keyed_throughout(books: Books, link: Link) -> bool:
    """Return whether all the ledger's money of a link's kind cites a key, so that none can be its own."""
    known, stated = books.once(_keyed_kinds), link.stated
    if link.has_keys and (stated.kind, stated.is_income) not in known:
        own = (
            e for e in (books.incomes if stated.is_income else books.payments) if is_of_kind(stated.kind, e)
        )
        known[stated.kind, stated.is_income] = all(books.citations(e.summary + e.remark) for e in own)
    return link.has_keys and known[stated.kind, stated.is_income]


def _keyed_kinds(_books: Books) -> dict[tuple[Kind, bool], bool]:
    return {}


def counted_twice(books: Books) -> Iterator[tuple[list[Row], Decimal]]:
    """Yield the rows of an old debt, a later rent and the entries that both took, with what those lack."""
    links = books.once(all_links)
    rents = {entry: link for link in links if link.stated.kind is RENT for entry in link.entries}
    for debt in (link for link in links if link.stated.item == "receivables"):
        row = debt.stated.row
        due = row.day("约定日") or row.resource.period.end
        year = max(years_in(debt.stated.name, row.resource.period.end), default=due.year)
        shared = [one for one in debt.entries if one in rents and rents[one].stated.start.year > year]
        if later := dict.fromkeys(rents[one] for one in shared):
            # What exceeds a year's own rent may be this very debt.
            needed = sum(min(one.booked, one.stated.row.number("年租金") or one.booked) for one in later)
            entries = {entry for link in (debt, *later) for entry in link.all_entries}
            rows = [row, *(one.stated.row for one in later), *(one.row for one in shared)]
            yield rows, debt.booked + needed - sum(one.amount for one in entries)


def sharing_note(link: Link) -> str:
    """Return the sentences that say which entries may hold other money, and how they were counted."""
    said = _("这几行的钱有记在同一笔账里的，看不出各是多少，上面的数是合在一起算的。") if link.joined else ""
    for entries, sentence in (
        (link.read, _("{rows}里不止一项钱，是按它自己写的分项算的，可能读错。")),
        (link.mixed, _("{rows}里还有别的钱，看不出各是多少，可能算多了。")),
        (link.outside, _("{rows}记在这一期以外，看不出是哪一期的钱，可能算多了。")),
        (link.contrary, _("{rows}写的对方或地点和表里的不一样，可能不是这笔钱。")),
    ):
        if entries:
            said += sentence.format(rows=title_of_rows([e.row for e in link.all_entries if e in entries]))
    return said


def unrelated_note(books: Books, link: Link) -> str:
    """Return the sentence that quotes what the first few of a link's entries say beside its rows."""
    if not (entries := [entry for entry in link.all_entries if entry in link.unrelated]):
        return ""
    words = dict.fromkeys(
        without_any_name(quoted(books, "……".join(link.unrelated[one]), [one.row]))
        for one in entries[:_MOST_QUOTED]
    )
    said = _("{rows}算作了表里的钱，摘要里却还写着「{words}」，可能是别的钱。")
    return said.format(rows=title_of_rows([one.row for one in entries]), words=_("；").join(words))


def other_times_note(books: Books, link: Link) -> str:
    """Return the sentences that quote the counted entries which may be of another time."""
    entries = (
        e for one in link.joined or (link,) for e in one.entries if may_be_of_other_time(one.stated, e)
    )
    return said_of_other_times(books, list(dict.fromkeys(entries)))


def said_of_other_times(books: Books, entries: Sequence[LedgerEntry]) -> str:
    """Return that ``entries`` were counted and may be of another time, with the words of the first few."""
    if not entries:
        return ""
    words = dict.fromkeys(
        quoted(books, " / ".join(filter(None, (one.summary, one.remark))), [one.row])
        for one in entries[:_MOST_QUOTED]
    )
    said = _("{rows}算进去了，但也可能是别的时候的钱，账上写的是「{words}」。")
    return said.format(rows=title_of_rows([one.row for one in entries]), words=_("；").join(words))


def column_title(stated: StatedSum) -> str:
    """Return the name of the column that states the sum."""
    return translate_term(stated.column)


def subject_of_row(stated: StatedSum) -> str:
    """Return what tells a flag on this sum from others, whichever entries it rests on."""
    row = stated.row
    stem = row.resource.stem if stated.item != "projects" else ""
    return f"{stem}/{lasting_name(row)}/{stated.column}"


def likely_note(is_likely: bool) -> str:
    """Return the sentence that ends a message which rests on a likely link."""
    return _("账上没有写编号的，是按名称、对方、金额和日期找的，可能没有找对。") if is_likely else ""
