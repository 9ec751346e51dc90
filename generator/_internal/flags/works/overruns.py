"""Prices that rose: from the offer to the contract, and from the contract to the settlement."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from generator._internal.checks.books.decisions import Meeting
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.resolutions import resolved_on
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, plain
from generator._internal.checks.books.written_sums import sums_in
from generator._internal.checks.figures import money
from generator._internal.flags.income.uncounted_meetings import uncounted
from generator._internal.flags.red_flag import RedFlag
from generator._internal.flags.works.projects import projects_of
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag
from generator._internal.model.table import ZERO

CHANGE = affirmed(r"变更|追加|增加|新增|增项|增建|加[做修建长宽]|签证|超出|调增|结算价|调整(?:为|到|合同)")


class SettlementAboveContract(RedFlag):
    """A project cost more than its contract says."""

    name = "settlement-above-contract"
    kind = N_("虚报工程量")
    title = N_("结算价高于合同价")
    question = N_("多出来的钱做了什么？是哪次会议同意的？")
    rule = N_(
        "结算价（还没有结算的看已付）高于合同价。工程表没有写合同价的，用招标记录里的。"
        "会议同意了变更却没有写钱数的，列为没有比对。招标记录也没有合同价的，用中选价；都没有的不查。"
        "金额是比合同价多出的全部，含会议同意的那一部分。"
    )
    why = N_("多报工程量，钱就在结算时多付出去。合同价里本来就有的水分，只有到现场量才看得出。")
    innocent = N_("经过同意的变更。会议记录里同意了这项工程的变更、钱数也够的，不提出；开标以前的会议不算。")
    look_at = N_("对着变更签证和结算书，到现场量长、宽、厚。")
    needs = ("projects",)
    also_reads = ("tenders", "meeting")

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each project that is dearer than agreed."""
        for project in books.once(projects_of):
            row = project.row
            column = "结算价" if row.number("结算价") else "已付"
            final, tenders = row.number(column), [] if row.number("合同价") else _lots(project.tenders)
            agreed = row.number("合同价") or sum(
                (tender.number("合同价") or tender.number("中选价") or ZERO for tender in tenders), ZERO
            )
            if not (final and agreed) or final <= agreed:
                continue
            if (allowed := allowed_price(books, row, agreed, final, project.opened)) >= final:
                continue
            message = (
                _("「{name}」结算价 {final} 元，比合同价 {agreed} 元多 {more} 元，")
                if column == "结算价"
                else _("「{name}」已付 {final} 元，比合同价 {agreed} 元多 {more} 元，")
            ).format(name=project.name, final=money(final), agreed=money(agreed), more=money(final - agreed))
            message += _approved_part(books, row, allowed - agreed, project.opened)
            if not all(tender.number("合同价") for tender in tenders):
                message += _("没有写合同价的，用的是中选价。")
            yield self.flag(
                [row, *tenders],
                final - agreed,
                message + (project.link_note if tenders else ""),
                is_dated=False,
                is_likely=bool(tenders) and project.is_likely,
            )


class ContractAboveOffer(RedFlag):
    """A contract was signed for more than the offer that won."""

    name = "contract-above-offer"
    kind = N_("虚报工程量")
    title = N_("合同价高于中选价")
    question = N_("签合同时为什么加了价？是哪次会议同意的？")
    rule = N_(
        "工程表或招标记录里的合同价高于中选价。分几个标段招标的，中选价加在一起算。"
        "会议同意了变更却没有写钱数的，列为没有比对。和工程表比时，名称相同的几次招标只算最后一次。"
        "没有写合同价或中选价的不查。金额是比中选价多出的全部，含会议同意的那一部分。"
    )
    why = N_("先报低价中选，签合同时再加上去，别家就白比了。")
    innocent = N_("经过同意的变更。会议记录里同意了这项工程的变更、钱数也够的，不提出。")
    look_at = N_("把合同和中选单位的报价文件逐项对一遍。")
    needs = ("tenders",)
    also_reads = ("projects", "meeting")

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each project whose price rose, and each tender by which it rose more."""
        asked: dict[Row, Decimal] = {}
        for project in books.once(projects_of):
            lots, agreed = _lots(project.tenders), project.row.number("合同价") or ZERO
            offered = sum((lot.number("中选价") or ZERO for lot in lots), ZERO)
            if agreed > offered > 0:
                asked |= dict.fromkeys(lots, agreed - offered)
                yield from self._ask(books, [project.row, *lots], offered, agreed, project.link_note)
        for tender in books.rows("tenders"):
            offered, agreed = tender.number("中选价") or ZERO, tender.number("合同价") or ZERO
            if offered > 0 and agreed - offered > asked.get(tender, ZERO):
                yield from self._ask(books, [tender], offered, agreed, "")

    def _ask(
        self, books: Books, rows: list[Row], offered: Decimal, agreed: Decimal, link_note: str
    ) -> Iterator[Flag]:
        tender = rows[-1]
        if (allowed := allowed_price(books, rows[0], offered, agreed, tender.day("开标日"))) < agreed:
            message = _("「{name}」合同价 {agreed} 元，比中选价 {offered} 元多 {more} 元，").format(
                name=rows[0].text("项目"),
                agreed=money(agreed),
                offered=money(offered),
                more=money(agreed - offered),
            )
            yield self.flag(
                rows,
                agreed - offered,
                message + _approved_part(books, rows[0], allowed - offered, tender.day("开标日")) + link_note,
                day=tender.day("合同签订日"),
                is_dated=bool(tender.day("合同签订日")),
                subject=f"tenders/{tender.resource.stem}",
                is_likely=bool(link_note),
            )


def _lots(tenders: list[Row]) -> list[Row]:
    """Return the tenders of a project, less those that were held again under the same name."""
    return list({plain(tender.text("项目")): tender for tender in tenders}.values())


def allowed_price(books: Books, row: Row, before: Decimal, after: Decimal, since: date | None) -> Decimal:
    """Return the price that meetings allowed, as such or as an addition; ``after`` if they name no sum."""
    passed = resolved_on(books, row, after - before, CHANGE, since)
    sums = [one for text in passed for one in set(sums_in(text, with_rates=False))]
    if passed and not sums:
        return after
    return max([before + sum((one for one in sums if one < before), ZERO), *sums])


def _approved_part(books: Books, row: Row, amount: Decimal, since: date | None) -> str:
    def names(text: str) -> bool:
        return bool(CHANGE.search(text)) and names_matter(text, row.text("项目"))

    def why(meeting: Meeting) -> str:
        return (
            _("会是在开标或开工以前开的")
            if since and meeting.days[0] < since
            else _("没有读到同意这项工程加价")
        )

    if not amount:
        return uncounted(books, row, names, why) or _("没有找到同意的会议。")
    return _("会议记录里读到同意增加的只有 {amount} 元。").format(amount=money(amount))
