"""Tells the search page how to add up a year's ledger rows as they stand in the index."""

from __future__ import annotations

from generator._internal.checks.books.phrases.named_months import months_named
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.messages import _
from generator._internal.model.table import ZERO
from generator._internal.site.answers.answer import Answer
from generator._internal.site.answers.time_spans import later_gaps, months_of, year_gaps
from generator._internal.site.answers.year_answers import ledgers_of_year, year_remarks
from generator._internal.site.search.search_text import cell_roles
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.entry_remarks import PASSING
from generator._internal.site.year.passing_money import entries_in, money_of

_FIRST_CELLS = ["date", "lead", "income", "expense"]
_FEN, _MONTHS = 100, 12


def ledger_cells(village_data: VillageData, year: Answer) -> dict[str, object] | None:
    """Return the ledgers behind the answer on a ``year``; None if their lines do not begin alike.

    Each of ``pages`` has its address, the cell of its entity, the rows that are no income or spending, those
    that may have been given back, and by row the kind of money that only passes, such as a loan, and the
    first and the last month that the summary names, if those are not the ledger's own. Last come
    the negative rows that cite another's voucher, each with that row's page and index, and the rows
    that a refund may concern which does not say what it is for.
    The page adds nothing up unless all its rows give ``fen``.
    ``gaps`` is the remark on months without a ledger, and ``short`` says that the year is not whole.
    ``others`` are the other years that have a ledger.
    """
    counted, held = ledgers_of_year(village_data, year.item, year.end.year)
    kinds, refunds = money_of(village_data, year.item)
    refunded = {place for refund in refunds if not refund.is_loose for place in refund.shares}
    loose = {place for refund in refunds if refund.is_loose for place in refund.shares}
    numbers = {resource.path: number for number, resource in enumerate(counted)}
    cited = {
        refund.place: (numbers[path], row)
        for refund in refunds
        for path, row in (refund.shares if refund.is_vouched and not refund.is_opposite else ())
        if path in numbers
    }
    pages, sums = [], [ZERO, ZERO]
    for resource in counted:
        table = village_data.tables.get(resource.path)
        roles = cell_roles(table) if table is not None else []
        if roles[: len(_FIRST_CELLS)] != _FIRST_CELLS:
            return None
        entries = village_data.once(entries_in, resource)
        for entry in entries:
            sums[not entry.is_income] += entry.amount
        skipped = set(range(len(resource.table))).difference(entry.row.index for entry in entries)
        pages.append(
            (
                village_data.resource_url(resource).removeprefix(village_data.url),
                roles.index("entity") if "entity" in roles else -1,
                sorted(skipped),
                sorted(row for path, row in refunded if path == resource.path),
                {str(row): _(kind) for (path, row), kind in kinds.items() if kind and path == resource.path},
                {str(entry.row.index): named for entry in entries if (named := _other_months(entry))},
                {str(row): place for (path, row), place in cited.items() if path == resource.path},
                sorted(row for path, row in loose if path == resource.path),
            )
        )
    years = {resource.period.end.year for resource in village_data.items[year.item]}
    gaps = [*year_gaps(counted, held), *later_gaps(village_data, counted, held)][len(held) :]
    remarks = [one for one in year_remarks(village_data, counted, held) if one not in gaps]
    months = len(months_of(resource.period for resource in counted))
    short = _("这里只有 {count} 个月的账，不是一整年的数。").format(count=months)
    return {
        "pages": pages,
        # In groups, or the privacy gate would take a very large sum for an account number.
        "fen": [f"{int(_FEN * one):,}" for one in sums],
        "remarks": remarks,
        "gaps": gaps,
        "short": short if months < _MONTHS else "",
        "others": sorted(years - {year.end.year}),
        "words": _total_words(),
    }


def _other_months(entry: LedgerEntry) -> tuple[str, ...]:
    """Return the first days of the first and last month that a summary names; none for its period or year."""
    months, period = months_named(entry.summary, entry.day), entry.row.resource.period
    if not months or period.start <= months[0] <= months[-1] <= period.end:
        return ()
    is_own_year = len(months) == _MONTHS and months[0].year == months[-1].year == period.end.year
    return () if is_own_year else (months[0].isoformat(), months[-1].isoformat())


def _total_words() -> dict[str, str]:
    """Return the messages with which the script tells a total of ledger rows."""
    return {
        "totalAsked": _("账里写着{words}的{side}有多少？"),
        "total": _(
            "{span}的账里，摘要里有{words}的{side}共 {count} 笔、{amount}；摘要里没有这样写的不在内。"
        ),
        "none": _("{span}的账里，没有找到摘要里有{words}的{side}；可能记成了别的写法。"),
        "onlyOtherSide": _("摘要里这样写的 {count} 笔是{other}，不是{side}。"),
        "totalShort": _("{span}，{count} 笔，共 {amount}"),
        "byBooking": _("按记账的日子算，不是按摘要里写的年月。"),
        "bookedElsewhere": _("摘要写着所问的年月、记在别的时候的，另有 {count} 笔、{amount}，不在内。"),
        "namesOther": _("其中 {count} 笔、{amount}的摘要写着别的年月，也算在里面。"),
        "otherSide": _("摘要里这样写的{side}另有 {count} 笔、{amount}，没有相抵。"),
        "mixed": _("其中 {count} 笔、{amount}的摘要像是并列写着几件事，整笔算在里面。"),
        "crossed": _("其中 {count} 笔、{amount}写的是{words}，可能是另一回事，也算在里面。"),
        "near": _("摘要里用相近的词写的{side}另有 {count} 笔、{amount}，不在内。"),
        "gross": _("这是收到的钱，没有减去成本，不是净赚的。"),
        "negative": _("其中 {count} 笔是负数（冲销或退回），已经减去。"),
        "cited": _("其中 {count} 笔是按凭证号对上的冲销，已经减去。"),
        "refunded": _(
            "其中 {count} 笔（共 {amount}）后来可能有冲销或退回；记在另一栏、别的月份，"
            "或者摘要不这样写的，没有减去。"
        ),
        "loose": _("账上另有退回的钱，看不出退的是哪一笔，没有减去。"),
        "refundedToo": _("别处如果还记着冲销或退回，没有减去。"),
        "passingIn": _(PASSING[0]),
        "passingOut": _(PASSING[1]),
        "otherYear": _("{span}的账不在内，那里这样写的{side}另有 {count} 笔、{amount}。"),
        "otherYears": _("{years} 年的账不在内。"),
        "shares": _("{total}里，{parts}。"),
        "rest": _("其余 {count} 项"),
        "month": _("{year} 年 {first} 月"),
        "months": _("{year} 年 {first} 至 {last} 月"),
        "yuan": _("{amount} 元"),
        "quoted": _("「{word}」"),
        "and": _("、"),
        "comma": _("，"),
        "income": _("收入"),
        "spending": _("支出"),
    }
