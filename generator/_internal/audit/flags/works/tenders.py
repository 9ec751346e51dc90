"""Tenders that chose nobody: without a rival, after the start, or with another builder."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.flags.income.linked import all_links, likely_note, linked_entries
from generator._internal.audit.flags.meetings.uncounted_meetings import unexcused
from generator._internal.audit.flags.payments.nearby import between
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.audit.flags.works.projects import Project, firm_name, offers_of, projects_of, side_of
from generator._internal.audit.flags.works.remarks import (
    is_passed_on,
    tells_of_other_builder,
    tells_of_start_before,
)
from generator._internal.checks.books.negation import accomplished, affirmed
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.party_cells import holds_more
from generator._internal.checks.books.resolutions import resolved_on
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import Sameness, own_trades, same_party, sameness
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import plain
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex

_NO_RIVAL = affirmed(r"[只仅][^，,；;。]{0,20}?[一1]\s*家|流标|单一来源|不足\s*[三3]\s*家")
_AGAIN = lazy_regex(r"(?:重新|另行|再次)(?:组织|公开)?(?:比选|招标|询价|采购|竞价)[^，,。仍]*(?:。|$)")
_REPAIR = affirmed(r"抢险|抢修|排险|水毁|灾后|应急(?:修|处|加固)")
_URGENT = affirmed(rf"{_REPAIR.pattern}|紧急|先行?(?:[开动施]工)")
WITHDRAWN = affirmed(r"放弃|弃标|退出|递补|解除合同|取消[^，,；;。]*资格")
_RENAMED = accomplished(r"更名|改名|名称变更|变更名称|原名")
_REPLACED = affirmed(rf"{WITHDRAWN.pattern}|{_RENAMED.pattern}|改由|[更改]换施工")
_CONDITION = lazy_regex("(?:^|[,;。])(?:如|若|假如|一旦)[^;。]*")
_VOID = affirmed("废标|作废|无效|不合格|取消[^，,；;。]*资格")
_OUTBID = lazy_regex(
    r"(?:[\W\d]|未?中[选标]人?|落选|合格|有效|[报出总]?价格?|[最较偏过太略次]?[高低贵长]于?|者得|不是|非"
    "|综合|[评得总]?分|排名|第[二三四五]?名?|工期|单位|元|^无$)*+"
)
_SHORTLY = timedelta(120)
_TOWN = lazy_regex(r"^(?:.{2,3}?[省市县区镇乡])+")


class SoleValidOffer(RedFlag):
    """A tender in which only the winner's offer could win."""

    name = "sole-valid-offer"
    kind = N_("假比选")
    title = N_("只有中选的一家报价有效")
    question = N_("为什么只有一家有效报价？别的单位是怎样得到通知、为什么落选的？")
    rule = N_(
        "一次招标比选只有一家报价，或者其余各家都不合格、高于控制价。同一单位和它的分公司、项目部、一队、二分队的几份报价算一家。竞价、出租、出售，"
        "和中选价本身高于控制价的，不按控制价排除。别的有效报价都没有写钱数、或者单位名称和中选的相近的，列为没有比对。"
        "「原因」写着废标、无效的，算不合格；写着价钱、评分、工期以外的话的，列为没有比对。"
        "「说明」里写着废标、放弃的，也列为没有比对。"
    )
    why = N_("找几家注定落选的来陪，或者不让别人知道，比选就只是走过场。")
    innocent = N_(
        "当地有资质的单位少。会议记录里同意了只有一家也照样选的，不提出；说要重新比选的，仍然要问。"
    )
    look_at = N_("看公告贴在哪里、各家的报价文件，问一问落选的单位。")
    needs = ("tenders",)
    also_reads = ("meeting",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each tender without a rival."""
        doubtful: list[tuple[Row, Decimal]] = []
        for tender in books.rows("tenders"):
            offers = books.once(offers_of).get(tender.resource.path, [])
            price, ceiling = tender.number("中选价") or ZERO, tender.number("控制价")
            # Where the highest offer wins, 控制价 is a floor.
            is_capped = tender.text("方式") != "竞价" and ceiling and price <= ceiling
            is_capped = is_capped and not side_of(books, tender).is_let
            valid = [
                offer
                for offer in offers
                if offer.text("是否合格") != "不合格"
                and not (offer.text("结果") != "中选" and _VOID.search(offer.text("原因")))
                and not (is_capped and ceiling and (offer.number("报价") or ZERO) > ceiling)
            ]
            count = len(offers) or int(tender.number("报价家数") or 0)
            if (len({firm_name(one.text("单位")) for one in valid}) if offers else count) > 1:
                is_thinned = _VOID.search(tender.text("说明")) or WITHDRAWN.search(tender.text("说明"))
                if is_thinned or (offers and not any(_is_rival(tender, one) for one in valid)):
                    doubtful.append((tender, price))
                continue
            since = tender.resource.period.start - timedelta(90)
            if all(_AGAIN.search(one.words) for one in resolved_on(books, tender, price, _NO_RIVAL, since)):
                message = _said_of_offers(tender, offers, valid).format(name=tender.text("项目"), count=count)
                yield self.flag([tender, *offers], price, message + unexcused(books, tender))
        reason = _(
            "有的比选，别的有效报价没有写钱数、另有落选的原因，或者名称和中选单位相近，不能肯定真有另一家。"
        )
        yield from self.unproved(books, reason, doubtful)


def _is_rival(tender: Row, offer: Row) -> bool:
    bidder, winner = offer.text("单位"), tender.text("中选单位")
    is_part = plain(bidder).startswith(plain(winner)) or plain(winner).startswith(plain(bidder))
    return bool(offer.number("报价") and _OUTBID.fullmatch(offer.text("原因"))) and not (
        is_part or same_party(bidder, winner)
    )


def _said_of_offers(tender: Row, offers: Sequence[Row], valid: Sequence[Row]) -> str:
    """Return what is left of a tender's offers, with places for its name and their count."""
    if offers and not valid:
        return _("「{name}」记录里的 {count} 家报价都不合格或高于控制价，中选的也没有有效的报价。")
    if valid and not same_party(valid[0].text("单位"), tender.text("中选单位")):
        return _("「{name}」记录里有 {count} 家报价，有效的只有一家，按名称看不是中选单位。")
    if len(offers) > 1:
        return _("「{name}」有 {count} 家报价，除了中选的一家，都不合格、高于控制价或者是同一单位。")
    return _("「{name}」的记录里只有中选的一家报价。")


class StartBeforeTender(RedFlag):
    """Work began, or the builder was signed or paid, before the offers were opened."""

    name = "start-before-tender"
    kind = N_("先开工后招标")
    title = N_("开标以前已经开工、签合同或付款")
    question = N_("还没有开标，施工单位是谁定的？")
    rule = N_(
        "开工日（没有写就用完工日）早于工程表里的开标日，或者早于这项工程第一次招标的开标日。"
        "招标记录的合同签订日早于它的开标日的，和开标以前就付款给施工单位的，也问；看不出是付给它的，列为没有比对。"
        "开标前 120 天内付给施工单位、看不出是为哪件事的，也列为没有比对。"
        "「进度」写着未开工的不看开工日。没有写这些日子的不查。金额是合同价，没有写就用预算。"
        "只是备注像是这样说的，列为没有比对。"
    )
    why = N_("先做起来再补手续，招标的结果就早已定了。")
    innocent = N_("水毁抢修等不得。会议记录里同意、追认了的，不提出；只是项目叫抢险、抢修的，列为没有比对。")
    look_at = N_("看施工日志、最早的照片和材料的送货单。")
    needs = ("projects",)
    also_reads = ("tenders", "meeting", "finance")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project that began too early."""
        links = {link.stated.row: link for link in books.once(all_links) if link.stated.item == "projects"}
        unsure: list[tuple[Row, Decimal]] = []
        other: dict[Row, Decimal] = {}
        for project in books.once(projects_of):
            row, link = project.row, links.get(project.row)
            days = [day for one in (row, *project.tenders[:1]) if (day := one.day("开标日"))]
            if not days:
                continue
            early = [one for one in (link.all_entries if link else ()) if one.day < max(days)]
            paid = [one for one in early if _is_to_builder(books, project, one)]
            if not (deed := next(_early_deeds(project, max(days), paid), None)):
                if tells_of_start_before(project, max(days)):
                    reason = _("工程的备注像是说开标以前已经动工，不知道开工日对不对。")
                    yield from self.unproved(books, reason, [(row, row.number("合同价"))])
                unsure += ((one.row, one.amount) for one in early)
                other |= {
                    one.row: one.amount
                    for one in between(books.payments, max(days) - _SHORTLY, max(days) - timedelta(1))
                    if one not in books.once(linked_entries) and _is_to_builder(books, project, one)
                }
                continue
            message, start, opened, rows = deed
            price = row.number("合同价") or row.number("预算")
            if resolved_on(books, row, price, _URGENT, start - timedelta(60)):
                continue
            if _REPAIR.search(project.name):
                reason = _("工程在开标以前开工、签合同或付款，名称写着抢修，没有会议记录可以印证。")
                yield from self.unproved(books, reason, [(row, price)])
                continue
            message = message.format(
                name=project.name, start=start, opened=opened, days=(opened - start).days
            )
            is_guessed = bool(link and any(one.row in rows for one in link.likely))
            yield self.flag(
                [row, *rows],
                price,
                message + project.link_note + likely_note(is_guessed) + unexcused(books, row),
                day=opened,
                is_likely=project.is_likely or is_guessed,
            )
        yield from self.unproved(books, _("有的工程款付在开标以前，看不出是不是付给施工单位的。"), unsure)
        reason = _("开标以前不久付过钱给后来的施工单位，看不出是不是为这项工程付的。")
        yield from self.unproved(books, reason, list(other.items()))


def _is_to_builder(books: Books, project: Project, entry: LedgerEntry) -> bool:
    payee = parties_of(books, entry).payee
    return bool(payee and project.builder and same_party(project.builder, payee))


def _early_deeds(
    project: Project, opened: date, paid: Sequence[LedgerEntry]
) -> Iterator[tuple[str, date, date, list[Row]]]:
    """Yield the message, its day, the day of opening and the rows for each thing that was done too early."""
    row, first = project.row, project.tenders[:1]
    start = row.day("开工日") or row.day("完工日")
    if start and start < opened and row.text("进度") != "未开工":
        yield _("「{name}」{start} 已经动工，{opened} 才开标，早了 {days} 天。"), start, opened, first
    for tender in project.tenders:
        if (signed := tender.day("合同签订日")) and signed < (own := tender.day("开标日") or signed):
            yield (
                _("「{name}」{start} 已经签了合同，{opened} 才开标，早了 {days} 天。"),
                signed,
                own,
                [tender],
            )
    if paid:
        message = _("「{name}」{start} 已经付款给施工单位，{opened} 才开标，早了 {days} 天。")
        yield message, paid[0].day, opened, [*first, *(one.row for one in paid)]


class BuilderNotWinner(RedFlag):
    """Somebody builds who did not win."""

    name = "builder-not-winner"
    kind = N_("中标的不是施工的")
    title = N_("施工单位不是中选单位")
    question = N_("为什么换了施工单位？工程款付给了谁？")
    rule = N_(
        "工程表里的施工单位，不是这项工程任何一次招标的中选单位。空格和「有限公司」之类不算不同；"
        "字号相同的劳务、装饰、建材公司是另一家。写法不全一样、只是像同一家的，列为没有比对。"
        "名称后的括号里写着转包、由别人施工的也问，写着别的名字的列为没有比对。"
        "施工单位空着或写着自建、村集体、待定的不查；招过标、又付了款的，列为没有比对。"
        "招标记录按项目号、开标日、名称或者中选单位和价款对到工程上；对不上的列为没有比对（出租、出售的除外）。"
        "只是备注像是这样说的，列为没有比对。"
    )
    why = N_("借别人的资质中标，或者中标以后转手，真正做的人没有经过比选。")
    innocent = N_(
        "中选单位放弃了，或者改了名。会议记录这样写的不提出，只有招标记录写明由它接手的列为没有比对。"
        "没有写明由谁、或者只写在备注里的也列为没有比对，但接手的要是另一家合格的报价单位，改名的要字号相同。"
    )
    look_at = N_("看合同上的章、收款账户，以及放弃中选的函或者改名的登记。")
    needs = ("projects", "tenders")
    also_reads = ("meeting",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project whose builder won none of its tenders."""
        joined = {tender for project in books.once(projects_of) for tender in project.tenders}
        loose = (one for one in books.rows("tenders") if one not in joined)
        loose = (one for one in loose if not side_of(books, one).is_let)
        reason = _("有的招标记录对不到工程表里的哪一项，施工单位、开工日和价款没有和它比对。")
        yield from self.unproved(books, reason, [(one, one.number("中选价")) for one in loose])
        for project in books.once(projects_of):
            row, tenders = project.row, project.tenders
            winners = (tender.text("中选单位") for tender in tenders)
            fits = [
                Sameness.LIKELY if holds_more(project.builder, one) else sameness(project.builder, one)
                for one in winners
                if _is_one_firm(project.builder, one)
            ]
            if not tenders or Sameness.CERTAIN in fits:
                if tells_of_other_builder(project):
                    reason = _("工程的备注像是说由别人施工，不知道实际是谁做的。")
                    yield from self.unproved(books, reason, [(row, row.number("合同价"))])
                continue
            if fits and not is_passed_on(project):
                reason = _("施工单位和中选单位的写法不全一样，当作了同一家，不能肯定。")
                yield from self.unproved(books, reason, [(row, row.number("合同价"))])
                continue
            if not project.builder:
                if row.number("已付"):
                    reason = _("工程招过标、付了款，施工单位却空着或写着自建、待定之类，不知道是谁做的。")
                    yield from self.unproved(books, reason, [(row, row.number("已付"))])
                continue
            if (is_explained := _is_change_explained(books, project)) is None:
                reason = _("施工单位不是中选单位；写着放弃或改名，但没有读到可以印证的会议记录。")
                yield from self.unproved(books, reason, [(row, row.number("合同价"))])
            elif not is_explained:
                day = tenders[-1].day("开标日")
                message = _("「{name}」的施工单位，不是 {day} 开标时的中选单位。")
                if _REPLACED.search(row.text("备注") + project.builder.replace("（原", "原名")):
                    message += _("这一行写着改名或放弃，招标和会议记录里没有读到印证。")
                if fits:
                    message = _(
                        "「{name}」的施工单位，写着 {day} 开标时的中选单位，括号里又像是说由别人施工。"
                    )
                yield self.flag(
                    [row, tenders[-1]],
                    row.number("合同价") or tenders[-1].number("中选价"),
                    message.format(name=project.name, day=day) + project.link_note + unexcused(books, row),
                    day=row.day("开工日"),
                    is_dated=bool(row.day("开工日")),
                    is_likely=project.is_likely or bool(fits),
                )


def _is_one_firm(builder: str, winner: str) -> bool:
    """Return whether two names mean one company."""
    return own_trades(builder) == own_trades(winner) and same_party(builder, winner)


def _is_change_explained(books: Books, project: Project) -> bool | None:
    """Return whether the records say that the winner withdrew or has a new name; None if no meeting does."""
    tender, builder = project.tenders[-1], firm_name(project.builder)
    offers = books.once(offers_of).get(tender.resource.path, [])
    recorded = "。".join([tender.text("说明"), *(offer.text("原因") for offer in offers)])
    if resolved_on(books, project.row, project.row.number("合同价"), _REPLACED, tender.day("开标日")):
        return True
    taken_over = rf"(?:由|为|给|第[二2]名)[^,;。]{{0,8}}{re.escape(builder)}"
    taken_over += rf"|{re.escape(builder)}[^,;。]{{0,8}}(?:递补|接手|承建|原名)"
    facts = _CONDITION.sub("", plain(recorded))
    if _REPLACED.search(facts) and re.search(taken_over, facts):
        return None
    said = recorded + project.row.text("备注") + project.builder.replace("（原", "原名")
    if WITHDRAWN.search(said) and any(
        offer.text("是否合格") == "合格" and same_party(builder, offer.text("单位")) for offer in offers
    ):
        return None
    winner = firm_name(tender.text("中选单位"))
    return (
        None if _RENAMED.search(said) and _TOWN.sub("", builder)[:2] == _TOWN.sub("", winner)[:2] else False
    )
