"""Finds the officer whom a party's name may mean, and the meeting that knew of it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from generator._internal.audit.flags.payments.likeness import PAY
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.minutes.meetings import Meeting
from generator._internal.checks.books.officers import SUPERVISION, Officer, officers_named, officers_of
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.resolutions import said_on
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, plain
from generator._internal.checks.figures import money
from generator._internal.formats.cells.simplified import simplified
from generator._internal.messages import _, translate_term
from generator._internal.model.flag import NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_POST = lazy_regex(
    r"(?<![原前老任])(?:村干部|村(?:委会)?副?主任|(?:村|支部)副?书记|村支书|监委会?主任|[一二三四五六七八九十\d]组组长"
    "|(?:本社|经济合作社|经联社)副?理事长)"
    r"(?!.{0,2}(?:亲|属|妻|子|女|父|母|兄|弟|姐|妹)|们|办公|会议|培训)"
)
_WITNESS = lazy_regex(
    r"\w{2,4}(?:经[手办]|审批|批准|验收|监督|负责)(?:办理|同意|签字|合格)?(?!\w)"
    r"|(?:经[手办]|审批|批准|验收|监督|(?:村[里方]?|甲方)负责)(?:人:?|:)\w{2,4}"
)
_CONTRACTS = lazy_regex("承[建揽包租做]|施工|[租包]给|交[给由]|中[选标]|借给|借款|暂借|本人[^,未没不]*回避")
_OVERSEES = lazy_regex("监督|验收|主持|组织|牵头")
_GOES_TO = lazy_regex(f"(?:由|给|同意|[人方]是)[^,]{{0,4}}{_POST.pattern}")
# A clause that gives the work to "him" belongs to the one in which he stood aside.
_CLAUSE_END = lazy_regex("(?<!回避)(?<!回避表决)(?<!申报),|,(?![^,]*[由给](?:其(?![他它余])|[他她](?!人)))")
_PLACE = lazy_regex(r"^(?:\w{1,3}[县镇乡村]|[一二三四五六七八九十\d]+[组社])+(?=\w\w)")
_NAME_OR_WORDS = lazy_regex(r"\w{4,}|\b\w\w\b")
_LONG_AGO, _RATIFIED_WITHIN = timedelta(730), timedelta(120)


class Mention(NamedTuple):
    """The ``officer`` whom a text names, None if it gives only a post.

    One who ``is_early`` took office later, and no record says who held it then. One who ``is_disputed``
    held it by the roster, and no longer by an election's record.
    """

    officer: Officer | None = None
    is_early: bool = False
    is_disputed: bool = False

    @property
    def person(self) -> str:
        """Return what tells one officer from another; it is never printed."""
        return self.officer.name if self.officer else ""

    def said_of(self, party: str) -> str:
        """Return the sentences that say what ``party`` has in common with an officer."""
        if self.officer is None:
            return _("{party}写的是村干部的职务。").format(party=party)
        body = _("监督委员会") if self.officer.body == SUPERVISION else translate_term(self.officer.body)
        text = _("{party}里有和{body}的一位成员相同的姓名或称呼，也可能只是同名。").format(
            party=party, body=body
        )
        if self.is_disputed:
            differ = _("按名册，这位成员那时还在任；按 {day} 的选举记录，已经不在任。两份记录不一致。")
            return text + differ.format(day=self.officer.end + timedelta(days=1))
        early = _("这位成员本届从 {day} 起任职；上一届没有记录，不知道那时是否在任。")
        return text + (early.format(day=self.officer.start) if self.is_early else "")


def mention_in(books: Books, text: str, day: date, *, is_party: bool = False) -> Mention | None:
    """Return the officer of ``day`` whom ``text`` names.

    One who only handled or approved does not count, unless the whole text ``is_party``.
    """
    harmless = books.once(_harmless)
    if text in harmless or not (_POST.search(text) or officers_named(books, text, None)):
        harmless.add(text)
        return None
    text = text if is_party else _WITNESS.sub(",", text.replace("：", ":"))
    named = officers_named(books, text, None)
    if serving := [officer for officer in named if officer.serves(day)]:
        return Mention(serving[0])
    if disputed := [officer for officer in named if officer.is_disputed(day)]:
        return Mention(disputed[0], is_disputed=True)
    known = {officer.body for officer in officers_of(books) if officer.start <= day}
    if early := [officer for officer in named if officer.body not in known]:
        return Mention(min(early, key=lambda officer: officer.start), is_early=True)
    return Mention() if not named and _POST.search(text) else None


def may_name_officer(books: Books, party: str, day: date) -> bool:
    """Return whether a party has an officer's given name alone, or his name within longer words."""
    return any(
        (
            officer.name in words != officer.name
            or (len(officer.name) > 2 and _PLACE.sub("", words).startswith(officer.name[-2:]))
        )
        and (officer.serves(day) or officer.is_disputed(day))
        for words in _NAME_OR_WORDS.findall(simplified(party))
        for officer in officers_of(books)
    )


def within_names(
    red_flag: RedFlag, books: Books, rows: Sequence[tuple[Row, Decimal]], least: Decimal = Decimal(0)
) -> Iterator[NotCompared]:
    """Yield the note on the ``rows`` whose party only may name an officer, if they come to ``least``."""
    if rows and (total := sum_by_table(rows)[0]) >= least:
        reason = _("有的名称里有两个字和村干部的姓名相同，看不出是姓名，还是字号或别人姓名的一部分。")
        yield red_flag.not_compared(
            books,
            reason + _("见{rows}。").format(rows=title_of_rows([row for row, _amount in rows])),
            total or None,
        )


def paid_out_of_office(books: Books, least: Decimal) -> Iterator[tuple[Row, Decimal]]:
    """Yield the payments, other than pay, to an officer's name within a year before or after his term."""
    for entry in books.payments if officers_of(books) else ():
        if entry.amount >= least and entry.category not in PAY and (payee := parties_of(books, entry).payee):
            named = officers_named(books, payee, None)
            is_near = any(max(one.start - entry.day, entry.day - one.end).days <= 366 for one in named)
            if is_near and not mention_in(books, payee, entry.day, is_party=True):
                yield entry.row, entry.amount


def _harmless(_books: Books) -> set[str]:
    """Return the set for the texts that proved to name no officer and no post."""
    return set()


def sum_by_table(rows: Iterable[tuple[Row, Decimal]]) -> tuple[Decimal, str]:
    """Return the largest of the sums by kind of table, which may tell of the same money, and all in words."""
    sums: dict[str, Decimal] = {}
    for row, amount in rows:
        title = translate_term(row.resource.item.title)
        sums[title] = sums.get(title, 0) + amount
    most = max(sums.values())
    if len(sums) == 1:
        return most, _("共 {amount} 元。").format(amount=money(most))
    each = (_("「{table}」里共 {amount} 元").format(table=t, amount=money(one)) for t, one in sums.items())
    return most, _("{sums}；其中可能有同一笔钱，所以没有相加，金额取最大的一项。").format(
        sums=_("、").join(each)
    )


def is_voted(books: Books, mention: Mention, about: str, day: date, row: Row, amount: Decimal | None) -> bool:
    """Return whether a meeting on record passed ``about``, and said that this officer has a part in it."""

    def pick(meeting: Meeting) -> str:
        is_in_time = meeting.days[0] - day <= _RATIFIED_WITHIN
        own = meeting.on(lambda sentence: names_matter(sentence, about)) if is_in_time else ()
        return "。".join(
            one for one in own if any(_gives(books, mention, part) for part in _CLAUSE_END.split(plain(one)))
        )

    return bool(said_on(books, row, amount, pick, day - _LONG_AGO))


def _gives(books: Books, mention: Mention, clause: str) -> bool:
    if _OVERSEES.search(clause.replace("监督委员会", "")) or not _CONTRACTS.search(clause):
        return False
    named = {officer.name for officer in officers_named(books, clause, None)}
    return mention.person in named if named and mention.person else bool(_GOES_TO.search(clause))
