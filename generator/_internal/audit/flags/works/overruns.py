"""Prices that rose: from the offer to the contract, and from the contract to the settlement."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.audit.flags.meetings.uncounted_meetings import uncounted
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.audit.flags.works.approved_prices import prices_beyond_meetings
from generator._internal.audit.flags.works.rises import CHANGE, Rise, rises_of
from generator._internal.checks.books.minutes.meetings import Meeting
from generator._internal.checks.books.readings import readings_of
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared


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
        "会议同意增加的钱只算一次：合同加价或别的工程用了的不再算，两次会议说同一个数的算一笔。"
        "合同价或结算价比「决议」里的会议定的钱数多一成以上、多出的还没有付的，连同原话列为没有比对。"
    )
    why = N_("多报工程量，钱就在结算时多付出去。合同价里本来就有的水分，只有到现场量才看得出。")
    innocent = N_("经过同意的变更。会议记录里同意了这项工程的变更、钱数也够的，不提出；开标以前的会议不算。")
    look_at = N_("对着变更签证和结算书，到现场量长、宽、厚。")
    needs = ("projects",)
    also_reads = ("tenders", "meeting")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project that is dearer than agreed, and name prices above a meeting's sum."""
        yield from self.on_minutes(books, prices_beyond_meetings(books))
        for rise in _unapproved(books, is_settlement=True):
            (row, *tenders), agreed, final = rise.rows, rise.before, rise.after
            link_note = rise.project.link_note if rise.project and tenders else ""
            message = (
                _("「{name}」结算价 {final} 元，比合同价 {agreed} 元多 {more} 元，")
                if row.number("结算价")
                else _("「{name}」已付 {final} 元，比合同价 {agreed} 元多 {more} 元，")
            ).format(
                name=row.text("项目"), final=money(final), agreed=money(agreed), more=money(final - agreed)
            )
            message += _approved_part(books, rise)
            if not all(tender.number("合同价") for tender in tenders):
                message += _("没有写合同价的，用的是中选价。")
            yield self.flag(
                [row, *tenders],
                final - agreed,
                message + link_note,
                is_dated=False,
                is_likely=bool(link_note),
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
        "没有写合同价或中选价的，和出租、出售的，不查。金额是比中选价多出的全部，含会议同意的那一部分。"
        "会议同意增加的钱只算一次；签合同以后才同意的，先算给结算。"
    )
    why = N_("先报低价中选，签合同时再加上去，别家就白比了。")
    innocent = N_("经过同意的变更。会议记录里同意了这项工程的变更、钱数也够的，不提出。")
    look_at = N_("把合同和中选单位的报价文件逐项对一遍。")
    needs = ("tenders",)
    also_reads = ("projects", "meeting")

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each project whose price rose, and each tender by which it rose more."""
        for rise in _unapproved(books, is_settlement=False):
            rows, tender, offered, agreed = rise.rows, rise.rows[-1], rise.before, rise.after
            link_note = rise.project.link_note if rise.project and len(rows) > 1 else ""
            message = _("「{name}」合同价 {agreed} 元，比中选价 {offered} 元多 {more} 元，").format(
                name=rows[0].text("项目"),
                agreed=money(agreed),
                offered=money(offered),
                more=money(agreed - offered),
            )
            yield self.flag(
                rows,
                agreed - offered,
                message + _approved_part(books, rise) + link_note,
                day=tender.day("合同签订日"),
                is_dated=bool(tender.day("合同签订日")),
                subject=f"tenders/{tender.resource.stem}",
                is_likely=bool(link_note),
            )


def _unapproved(books: Books, *, is_settlement: bool) -> Iterator[Rise]:
    for rise in books.once(rises_of):
        if rise.is_settlement == is_settlement:
            books.once(readings_of).extend(rise.readings)
            if rise.allowed < rise.after:
                yield rise


def _approved_part(books: Books, rise: Rise) -> str:
    row, amount, since = rise.rows[0], rise.allowed - rise.before, rise.since

    def names(text: str) -> bool:
        return bool(CHANGE.search(text)) and names_matter(text, row.text("项目"))

    def why(meeting: Meeting) -> str:
        return (
            _("会是在开标或开工以前开的")
            if since and meeting.days[0] < since
            else _("没有读到同意这项工程加价")
        )

    if rise.rivals:
        return _("会议同意增加的钱只算一次，已经算给了{rows}的另一次加价，这里还剩 {amount} 元。").format(
            rows=title_of_rows([one.rows[0] for one in rise.rivals]), amount=money(amount)
        )
    if not amount:
        return uncounted(books, row, names, why) or _("没有找到同意的会议。")
    return _("会议记录里读到同意增加的只有 {amount} 元。").format(amount=money(amount))
