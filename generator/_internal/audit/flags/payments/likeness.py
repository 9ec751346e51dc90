"""Tells how much two payments resemble each other, and what keeps them apart."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import Decimal
from functools import lru_cache
from itertools import combinations
from operator import attrgetter

from generator._internal.checks.books.decisions import DecisionState, decision_of
from generator._internal.checks.books.named_party import is_firm
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.references import with_digits
from generator._internal.checks.books.readings import readings_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.sameness import Sameness, party_groups, sameness
from generator._internal.checks.books.stated_sums import WORKS
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import (
    are_alike,
    are_apart,
    party_of,
    plain,
    share_named,
    subject_of,
)
from generator._internal.messages import _
from generator._internal.system.lazy_regex import lazy_regex

PAY = ("干部报酬", "误工补贴")
# How many earlier payments one is compared with, so that time stays linear when most amounts are equal.
NEIGHBOURS = 12
# A series is regular from this many months on.
REGULAR_MONTHS = 4
_NUMBER = r"\d+|[一二三四五六七八九十]+"
_MARK = lazy_regex(
    rf"(?P<month>{_NUMBER})月(?!\d+[日号])|(?P<day>\d+月\d+)[日号]|(?P<quarter>{_NUMBER})季度|(?P<year>20\d\d)年"
    r"|(?P<season>[上下]半年|[春夏秋冬](?!节))|(?P<festival>春节|元旦|清明|五一|六一|端午|七一|八一|中秋|国庆|重阳)"
    rf"|(?P<part>(?:{_NUMBER})[期批笔]|第(?:{_NUMBER})次|\d/\d|首[付期批笔次]|[定订]金|[预先]付|进度款|[尾余]款|付清|质保金)"
)
POST = lazy_regex(
    "(?<![老任休])干部|两委|三职|班子|书记|支书|主任|主席|委员(?!会)|会计|出纳|文书|报账员|组长|连长|工作人员"
)
_BOUGHT = lazy_regex("[购买](?!电|服务)|设备|工程|安装")
_FOR_A_JOB = lazy_regex("租金|清运")
_COMES_WITH = lazy_regex(r"(?:[料款材]费?[及和、加]|含)\w{0,4}$")
_DIGITS = str.maketrans("一二三四五六七八九", "123456789")
# A service is what is bought only where no thing follows it: 清运费, not 清运车.
SERVICE = (
    r"(?:保洁|清运|宽带)(?=(?:人?[员工]|服务|劳务|[承外]包|作业|使用|网络|[经年续]|\w{0,2}垃圾)*"
    r"(?:[费款及和与等\W\d]|$|工资|报酬|补[贴助]|支出|[一二三四五六七八九十第上下半]+[月季年]))"
)
_RUNNING = affirmed(
    rf"工资|报酬|[月房]租|水电$|[租息]金|利息|[电水话网]费|{SERVICE}|分期|月供|贷款|还贷|[还偿].*借款"
)


@lru_cache(maxsize=8_192)
def marks_of(text: str) -> dict[str, str]:
    """Return what tells ``text`` from others of its series, by kind: its month, festival, instalment."""
    marks: dict[str, str] = {}
    for match in _MARK.finditer(with_digits(text)):
        kind = match.lastgroup or ""
        marks[kind] = marks.get(kind, "") + match[kind].translate(_DIGITS).lstrip("0")
    return marks


def marked_apart(first: str, second: str) -> set[str]:
    """Return the kinds of mark that both texts have, and in which they differ."""
    theirs = marks_of(second)
    return {kind for kind, mark in marks_of(first).items() if theirs.get(kind, mark) != mark}


def is_running_cost(entry: LedgerEntry) -> bool:
    """Return whether the summary names something that is paid again and again, and nothing bought."""
    if not (word := _RUNNING.search(entry.summary)) or _BOUGHT.search(entry.summary):
        return False
    return not _COMES_WITH.search(entry.summary, 0, word.start())


def is_routine(entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is pay or a running cost, and so no further part of a purchase."""
    return entry.category in PAY or is_running_cost(entry)


def recurs(books: Books, entry: LedgerEntry) -> bool:
    """Return whether ``entry`` is routine; hire and haulage, which a job has too, must show that they are."""
    if entry.category in PAY or not _FOR_A_JOB.search(entry.summary):
        return is_routine(entry)
    names_period = not marks_of(entry.summary).keys().isdisjoint(("month", "quarter", "season", "year"))
    months = books.once(_hired_in).get(subject_of(entry.summary), ())
    return is_routine(entry) and (names_period or len(months) >= min(REGULAR_MONTHS - 1, len(books.months)))


def _hired_in(books: Books) -> dict[str, set[tuple[int, int]]]:
    """Return the months in which each kind of hire or haulage was paid."""
    months: dict[str, set[tuple[int, int]]] = {}
    for entry in (one for one in books.payments if _FOR_A_JOB.search(one.summary)):
        months.setdefault(subject_of(entry.summary), set()).add((entry.day.year, entry.day.month))
    return months


def overlap(first: str, second: str) -> float:
    """Return the greater share that one text's subject has in the other's, from 0 to 1."""
    return max(share_named(first, second), share_named(second, first))


def shared_characters(first: str, second: str) -> tuple[int, int]:
    """Return how many characters two subjects share, and how many the shorter has."""
    ours, theirs = set(subject_of(first)), set(subject_of(second))
    return len(ours & theirs), min(len(ours), len(theirs))


def same_payee(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool | None:
    """Return whether one party received both; None if a payee is unknown, or the names leave it open."""
    ours = parties_of(books, first).payee
    theirs = parties_of(books, second).payee if ours else ""
    if not theirs:
        return None
    if (found := sameness(ours, theirs)) >= Sameness.LIKELY:
        return True
    if len(set(ours) & set(theirs)) > 1 and not are_apart(ours, theirs):
        groups = books.once(payee_groups)
        if groups.get(ours, ours) == groups.get(theirs, theirs):
            return True
    is_open = found is Sameness.NEAR or _is_named_after(ours, theirs) or _is_named_after(theirs, ours)
    return None if is_open else False


def _is_named_after(firm: str, person: str) -> bool:
    """Return whether a firm bears a person's given name, as 大勇施工队 does that of 罗大勇."""
    name = party_of(person)
    return (
        len(name) in (2, 3)
        and not is_firm(person)
        and (is_firm(firm) or len(party_of(firm)) > 3)
        and name[-2:] in firm
    )


def names_payee(books: Books, text: str, entry: LedgerEntry) -> bool:
    """Return whether ``text`` has the name of the known payee of ``entry``."""
    payee = party_of(parties_of(books, entry).payee)
    return len(payee) > 1 and payee in plain(text)


def payee_groups(books: Books) -> dict[str, str]:
    """Return for each payee the first name of its party; ask through ``books.once``."""
    return party_groups(parties_of(books, entry).payee for entry in books.payments)


def spelling_note(books: Books, entries: Iterable[LedgerEntry]) -> str:
    """Return the sentence that the known payees are only likely one, if so."""
    names = dict.fromkeys(filter(None, (parties_of(books, entry).payee for entry in entries)))
    is_certain = all(sameness(*pair) is Sameness.CERTAIN for pair in combinations(names, 2))
    return "" if is_certain else _("收款方的写法不全一样，可能是同一家，不能肯定。")


def equal_amounts(
    entries: Iterable[LedgerEntry],
    margin: Decimal,
    amount: Callable[[LedgerEntry], Decimal] = attrgetter("amount"),
) -> Iterator[list[LedgerEntry]]:
    """Yield each two or more entries whose amounts lie within ``margin`` of the least, by day."""
    group: list[LedgerEntry] = []
    for entry in (*sorted(entries, key=amount), None):
        if group and (entry is None or amount(entry) - amount(group[0]) > margin):
            if len(group) > 1:
                yield sorted(group, key=attrgetter("day", "row.index"))
            group = []
        if entry is not None:
            group.append(entry)


def is_decided(books: Books, entry: LedgerEntry, paid: Sequence[LedgerEntry]) -> bool:
    """Return whether a meeting decided to spend all that is ``paid`` on what ``entry``, one of them, pays."""
    readings = books.once(readings_of)
    before = len(readings)
    decision = decision_of(books, entry.remark, entry.summary, total_of(paid), entry.day, row=entry.row)
    readings[before:] = [one._replace(row=e.row, amount=e.amount) for one in readings[before:] for e in paid]
    return decision.state is DecisionState.DECIDED


def is_on_a_project(books: Books, entry: LedgerEntry, amount: Decimal) -> bool:
    """Return whether ``entry`` names a project on record that has been paid at least ``amount``."""
    cited = {key for _word, key in books.citations(entry.summary + entry.remark)}
    return any(
        (row.number("已付") or 0) >= amount
        and (
            row.text("项目号") in cited
            or (are_alike(name := row.text("项目"), entry.summary) and share_named(name, entry.summary) > 0.6)
            or (entry.category == "工程建设" and are_alike(row.text("施工单位"), entry.summary))
        )
        and not is_other_nature(WORKS, entry, row.text("项目"))
        for row in books.rows("projects")
    )


def total_of(entries: Iterable[LedgerEntry]) -> Decimal:
    """Return the sum of the entries' amounts."""
    return sum((entry.amount for entry in entries), Decimal(0))
