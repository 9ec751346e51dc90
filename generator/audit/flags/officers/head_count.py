"""The red flag for more officers paid than the roster names.

The pay table's columns are 岗位 (post), 人数 (number of people), 计算单位 (unit), 数量 (quantity) and
发放金额 (amount paid). ``_BODIES`` are the committees, the groups' leaders and the supervisors.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from itertools import chain
from operator import attrgetter

from generator.audit.flags.officers.extra_months import months_in
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.officers import (
    ELECTION,
    ROSTER,
    SUPERVISION,
    SUPERVISORS,
    Officer,
    officers_of,
)
from generator.check.cross_checks.village_books import Books
from generator.core.language import N_, ngettext
from generator.core.values.flag import Flag
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

# A handover that begins this shortly before a period may extend into it.
_HANDOVER = timedelta(14)

# Do not reorder: the index of a body is part of the ids of stored flags.
_BODIES = (("党组织", "村民委员会", "居民委员会"), ("村民小组", "居民小组"), (SUPERVISION,))
# The words in a post of the pay table that show which body it belongs to.
_SEATS = ("主任", "委员")
_COMMITTEES = ("村干部", "村组干部", "社区干部", "两委", "书记", "支委", "支书", "村长", "正职", "副职")
_LEADERS = ("组长", "组干部")
_SUPERVISORS = ("监督", "监委")
# Posts that no roster has, such as hired (聘), former (离任) or seconded (驻村) staff.
_NOT_LISTED = (
    "聘",
    "后备",
    "离任",
    "卸任",
    "离职",
    "退休",
    "原",
    "老",
    "驻村",
    "第一书记",
    "妇",
    "团支",
    "误工",
)
# Bonuses and allowances, such as 绩效 (performance pay) or 通讯 (phone allowance).
_KINDS_OF_PAY = ("绩效", "奖", "考核", "通讯", "交通", "保险", "差", "补发", "调")


class MoreOfficersPaid(RedFlag):
    """The pay table or the ledger pays more officers than the roster names."""

    name = "more-officers-paid"
    kind = N_("Ghost employees")
    title = N_("More officials are paid than are on the roster")
    question = N_("Who received the extra pay?")
    rule = N_(
        "The pay table lists more officials than the roster shows in office. "
        "Committee members, group leaders and supervisors are counted separately. "
        "Hired staff and former officials are excluded, and a one-month handover is allowed "
        "for each new official. The flag's amount is estimated using the lowest rate of pay."
    )
    example = N_("The roster lists two committee members, but three are paid for the whole quarter.")
    why = N_("Pay may go to somebody who is not in office, and the books still balance.")
    innocent = N_("Hired staff paid with the officials; a handover; an outdated roster.")
    look_at = N_("The payroll and the bank's list of payments; check each name against the roster.")
    needs = (ROSTER,)
    also_reads = ("cadre_pay", SUPERVISORS, ELECTION)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield one flag for each kind of officers and year."""
        by_body: dict[str, list[tuple[list[Row], int, Decimal]]] = defaultdict(list)
        for (period, kinds, _pay), rows in _payrolls(books).items():
            bodies = [
                [officer for officer in officers_of(books) if officer.body in _BODIES[kind]] for kind in kinds
            ]
            counts = [_in_office(body, period) for body in bodies]
            latest_first = sorted(chain(*bodies), key=attrgetter("start"), reverse=True)
            starts = {officer.name: officer.start for officer in latest_first}.values()
            begun = sum(period.start - _HANDOVER <= start <= period.end for start in starts)
            if all(counts) and (amount := _excess(rows, sum(counts), begun)) > 0:
                by_body[f"{period.end.year}/{kinds}"].append((rows, sum(counts), amount))
        for subject, excesses in by_body.items():
            first, serving, _amount = excesses[0]
            sentence = ngettext(
                "The pay table for {period} lists {paid} people in total, but {named} is in office.",
                "The pay table for {period} lists {paid} people in total, but {named} are in office.",
                serving,
            ).format(period=first[0].resource.period.title, paid=sum(map(_heads, first)), named=serving)
            rows = [*(row for pay_rows, *_rest in excesses for row in pay_rows), books.rows(ROSTER)[-1]]
            total = sum((amount for *_rest, amount in excesses), ZERO)
            yield self.flag(rows, total, sentence, subject=subject, is_likely=True)


def _heads(row: Row) -> Decimal:
    return row.number("人数") or ZERO


def _payrolls(books: Books) -> dict[tuple[Period, tuple[int, ...], object], list[Row]]:
    """Return the rows that pay different persons, by period, kinds of officers and kind of pay."""
    by_period: dict[tuple[Period, tuple[int, ...], object], list[Row]] = defaultdict(list)
    for row in sorted(books.rows("cadre_pay"), key=lambda row: (row.resource.period, -_heads(row))):
        if _heads(row) and row.number("发放金额") and (kinds := _bodies_paid(row.text("岗位"))):
            # A bonus or an allowance goes to the same persons as their basic pay, so it is counted apart.
            extras = [word for word in _KINDS_OF_PAY if word in row.text("岗位")]
            pay = (row.text("主体"), *extras) if row.text("计算单位") == "月" else row
            by_period[row.resource.period, kinds, pay].append(row)
    return by_period


def _in_office(body: Sequence[Officer], period: Period) -> int:
    """Return the most who serve on one day of ``period``; 0 if the lists do not reach back to it."""
    if all(officer.row.resource.item.name == ELECTION for officer in body):
        # An election shows only the posts that were contested.
        return 0
    listed_bodies = {officer.body for officer in body if officer.start <= period.end}
    if listed_bodies != {officer.body for officer in body}:
        return 0
    first_days = {officer.start for officer in body if period.start < officer.start <= period.end}
    most = 0
    for day in {period.start, *first_days}:
        # An official who joins a list later replaced someone, so that post counts from the list's start.
        lists = {officer.row.resource.path for officer in body if officer.serves(day)}
        names = {
            officer.name for officer in body if officer.row.resource.path in lists and day <= officer.end
        }
        most = max(most, len(names))
    return most


def _excess(rows: Sequence[Row], serving: int, begun: int) -> Decimal:
    """Return the least that was paid beyond the months of those in office."""
    span = months_in(rows[0].resource.period) if rows[0].text("计算单位") == "月" else 1
    months = {row: _heads(row) * min(row.number("数量") or span, span) for row in rows}
    lowest = min((row.number("发放金额") or ZERO) / months[row] for row in rows)
    return round(max(ZERO, sum(months.values(), ZERO) - serving * span - begun) * lowest, 2)


def _bodies_paid(post: str) -> tuple[int, ...]:
    """Return the indexes in _BODIES of those who hold ``post``; none if no roster lists them."""
    text = plain(post)
    # In "A 兼 B" (A, who is also B), only the first post counts for this.
    if any(word in text.partition("兼")[0] for word in _NOT_LISTED):
        return ()
    seats, committees, leaders, supervisors = (
        any(word in text for word in words) for words in (_SEATS, _COMMITTEES, _LEADERS, _SUPERVISORS)
    )
    paid_bodies = committees or (seats and not supervisors), leaders, supervisors
    return tuple(index for index, is_paid in enumerate(paid_bodies) if is_paid)
