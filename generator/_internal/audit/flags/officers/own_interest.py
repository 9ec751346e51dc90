"""Red flags for an officer as the village's builder or tenant, or on its welfare list."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from typing import NamedTuple

from generator._internal.audit.flags.evidence.attached_invoices import has_bill
from generator._internal.audit.flags.evidence.shown_payees import ShownPayee, shown_payees
from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.income.pay import is_pay
from generator._internal.audit.flags.meetings.uncounted_meetings import unexcused
from generator._internal.audit.flags.officers.mentions import (
    Mention,
    is_voted,
    may_name_officer,
    mention_in,
    paid_out_of_office,
    sum_by_table,
    within_names,
)
from generator._internal.audit.flags.payments.likeness import PAY
from generator._internal.audit.flags.payments.loan_words import ADVANCE, is_drawn
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.minutes.meetings import Meeting
from generator._internal.checks.books.negation import accomplished, affirmed
from generator._internal.checks.books.newest_rows import newest_rows
from generator._internal.checks.books.officers import OFFICER_ITEMS, officers_named, officers_of
from generator._internal.checks.books.parties import parties_of
from generator._internal.checks.books.phrases.household_names import head_of, kin_of, names_within
from generator._internal.checks.books.resolutions import said_on
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart, is_description, names_matter, party_of
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_WORKS = lazy_regex("工程|施工|承[揽建]|劳务|维修|修[建缮路渠]|硬化|清淤|材料|砂石|运[费输]|机械|挖机")
_PASSED_ON = accomplished("报销|垫[付支]|代[发领付购]")
_EXPENSE = affirmed(
    "[购买订缴]|差旅|出差|[电水话网车路]费|交通|住宿|打印|复印|快递|退|还|利息|分红|补[贴助偿]|工资|奖"
)
_BONUS = lazy_regex(r"(?:奖[金励]?|绩效|津贴)[金款]?(?:[（(].*)?$")
_BEFORE_OFFICE = affirmed("(?:任职|上任|当选|就任)[以之]?前")
_WELFARE = lazy_regex("低保|特困|救助")
_OFFICER_DECLARED = accomplished("(?:干部|组长|委员|主任|书记).*(?<!要)(?P<word>申报|备案|回避)")
_YEAR = timedelta(366)


class _Job(NamedTuple):
    """Work that went to somebody named like an officer; ``key`` is its project's.

    ``source`` says where the name stands, if that is on an invoice or at the bank.
    """

    mention: Mention
    row: Row
    day: date
    amount: Decimal
    about: str
    key: str = ""
    source: str = ""


class OfficerBuilder(RedFlag):
    """Works given or paid to an officer."""

    name = "officer-builder"
    kind = N_("干部承揽")
    title = N_("施工或收款的一方和村干部同名")
    question = N_("施工或收款的是不是村干部本人，为什么付给他，事先申报、表决过吗？")
    rule = N_(
        "施工单位、中选单位或收款的一方里，有在任的村干部或监督委员会成员的姓名，合计不少于 {least} 元。"
        "报酬、误工补贴、慰问不算；{passed_on} 元以下、写着报销、垫付或买东西的不算，"
        "其中没有票据的列为没有比对。"
        "会议记录写明这件事交给这位干部的，不算；只说干部不得承揽、应当回避的，仍然要问。"
        "摘要写明只是经手、审批、验收的人，只凭字面就不算；上任一年以前的也不算。"
        "按名册或选举记录那时不在任的不算；任期前后一年内、一笔不少于 {least} 元的付款，列为没有比对。"
        "两个字的姓名夹在更长的名称里、看不出是不是姓名的，列为没有比对。"
        "同一项工程后来的付款，跟着这项工程算；预支、暂借只算用于工程的，和垫付一样看。"
        "已经作为村干部的预支或欠款提出的，并在那一条里问。"
        "工程的钱数依次取结算价、合同价、中选价、已付、预算。几种表里都有的，分别写出，金额取最大的一项。"
        "给村干部的慰问，一笔不少于 {least} 元又没有票据的，列为没有比对。"
        "发给干部本人的奖金、绩效、津贴不算；摘要没有写职务、因而没有算作报酬的，列为没有比对。"
        "记在别的类别的误工费，不到 {passed_on} 元、又不像工程款的，也不算。"
        "不像工程款的办公费、水电费、差旅、退款、利息、分红、补偿、工资，和买东西一样；"
        "这类支出不到 {least} 元的，也不列为没有比对。会议只看此前两年到此后 120 天的。"
        "只在工程的备注里写到村干部的，列为没有比对；字号里又有他的名字的，照样问。"
        "所附发票的销售方、对账单上唯一的收款人，也当作收款的一方；干部自己开的发票不算报销。"
    )
    why = N_("发包、验收和付款都由干部决定；自己承揽，就没有人替村里讲价。")
    innocent = N_("同名的另一个人；事先申报，会议表决同意了。")
    look_at = N_("合同上的签字和营业执照，收款账户是谁的，会议记录里有没有说明。")
    needs = ()
    also_reads = ("finance", "projects", "tenders", "meeting", *OFFICER_ITEMS)
    names_persons = True

    least: Decimal = Decimal(1000)
    passed_on: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each officer, with projects, tenders and payments in that order."""
        found: dict[str, list[_Job]] = {}
        # Each job that is let pass, with the one for which a meeting or its age speaks.
        cleared: list[tuple[_Job, _Job]] = []
        repaid: list[tuple[Row, Decimal]] = []
        within: list[tuple[Row, Decimal]] = []
        bonuses: list[tuple[Row, Decimal]] = []
        to_posts: list[tuple[Row, Decimal]] = []
        for job in (*_awards(books, within), *self._payments(books, repaid, within, bonuses, to_posts)):
            officer, person = job.mention.officer, job.mention.person
            same = (
                first
                for one, first in cleared[:20]
                if one.mention.person == person
                and (job.key == one.key if job.key and one.key else names_matter(job.about, one.about))
            )
            first = next(same, job)
            is_long_before = officer is not None and officer.start - first.day > _YEAR
            if is_long_before or is_voted(books, first.mention, first.about, first.day, job.row, job.amount):
                cleared.append((job, first))
            else:
                found.setdefault(person, []).append(job)
        for jobs in found.values():
            if sum(job.amount for job in jobs) >= self.least:
                total, sums = sum_by_table((job.row, job.amount) for job in jobs)
                message = jobs[0].mention.said_of(_("施工或收款的一方")) + sums + _said_of_sources(jobs)
                message += _("已有的会议记录里，没有看到写明由干部承揽的决议。") + unexcused(
                    books, jobs[0].row
                )
                yield self.flag([job.row for job in jobs], total, message, day=jobs[0].day, is_likely=True)
        reason = _("有的支出收款人和村干部同名，按摘要不像工程款，没有附票据，无法核对。")
        yield from self.unproved(books, reason, repaid)
        reason = _("有的奖金或津贴，收款人和村干部同名，没有记作干部报酬，没有和报酬表比对。")
        yield from self.unproved(books, reason, [one for one in bonuses if one[1] >= self.least])
        reason = _("有的慰问，收款人写的是村干部的职务，没有附票据，无法核对。")
        yield from self.unproved(books, reason, to_posts)
        yield from within_names(self, books, within, self.least)
        reason = _(
            "有的支出，收款人和不到一年以后上任、或者卸任不到一年的村干部同名；按记录那时不在任，没有算。"
        )
        yield from self.unproved(books, reason, list(paid_out_of_office(books, self.least)))
        asked = {job.row for jobs in found.values() for job in jobs}
        reason = _("有的工程的备注里有村干部的姓名或职务，看不出是不是由干部承揽。")
        yield from self.unproved(books, reason, [one for one in _remarked(books) if one[0] not in asked])

    def _payments(
        self,
        books: Books,
        repaid: list[tuple[Row, Decimal]],
        within: list[tuple[Row, Decimal]],
        bonuses: list[tuple[Row, Decimal]],
        to_posts: list[tuple[Row, Decimal]],
    ) -> Iterator[_Job]:
        """Yield the payments for work, and add to ``repaid`` those that are only said to be expenses.

        Those whose payee only may name an officer are added to ``within``, and an officer's own ``bonuses``
        to those. Gifts whose payee is a post and no name are added to ``to_posts``.
        """
        for entry in books.payments if officers_of(books) else ():
            shown = _officer_shown(books, entry)
            payee = shown.name if shown else parties_of(books, entry).payee
            if entry.category in (*PAY, "福利慰问") and "工程款" not in entry.summary:
                is_large_gift = (
                    entry.category not in PAY
                    and entry.amount >= self.least
                    and not has_bill(books, entry.row.receipts)
                )
                if is_large_gift and (given := mention_in(books, payee, entry.day, is_party=True)):
                    (repaid if given.officer else to_posts).append((entry.row, entry.amount))
                continue
            is_works = entry.category in ("工程建设", "维修养护") or _WORKS.search(entry.summary)
            if payee and not is_works and is_pay(entry.summary):
                continue
            mention = mention_in(books, payee, entry.day, is_party=True) if payee else None
            if is_works and (mention is None or mention.officer is None):
                mention = mention_in(books, entry.summary, entry.day)
            if mention is None or mention.officer is None:
                if may_name_officer(books, payee, entry.day):
                    within.append((entry.row, entry.amount))
                continue
            is_advance = ADVANCE.search(entry.summary.removeprefix("垫")) or is_drawn(
                entry.summary, entry.remark
            )
            if is_advance and not is_works:
                continue
            is_firm = mention.person in party_of(payee) != mention.person or (shown and shown.is_seller)
            if not (is_works or is_firm) and _BONUS.search(entry.summary):
                bonuses.append((entry.row, entry.amount))
                continue
            if "误工" in entry.summary and not (is_works or is_firm) and entry.amount < self.passed_on:
                continue
            is_spent = entry.category in ("办公费", "会议学习", "水电费") or _EXPENSE.search(entry.summary)
            is_expense = (is_spent and not is_works) or _PASSED_ON.search(entry.summary + entry.remark)
            if is_firm or not (is_expense or is_advance) or entry.amount >= self.passed_on:
                key = next((key for _word, key in books.citations(entry.summary + entry.remark)), "")
                yield _Job(
                    mention,
                    entry.row,
                    entry.day,
                    entry.amount,
                    entry.summary,
                    key,
                    shown.source if shown else "",
                )
            elif entry.amount >= self.least and not has_bill(books, entry.row.receipts):
                repaid.append((entry.row, entry.amount))


def _officer_shown(books: Books, entry: LedgerEntry) -> ShownPayee | None:
    """Return the seller who is named like an officer, or else the bank's payee if the clerk's is not."""
    for one in books.once(shown_payees).get(entry, ()):
        is_new = one.is_seller or not officers_named(books, parties_of(books, entry).payee, entry.day)
        if is_new and (mention := mention_in(books, one.name, entry.day, is_party=True)) and mention.officer:
            return one
    return None


def _said_of_sources(jobs: list[_Job]) -> str:
    return "".join(
        _("就{rows}来说，这个姓名见于{source}。").format(
            rows=title_of_rows([job.row for job in jobs if job.source == source]), source=source
        )
        for source in dict.fromkeys(job.source for job in jobs if job.source)
    )


def _remarked(books: Books) -> Iterator[tuple[Row, Decimal | None]]:
    """Yield the projects whose remark names an officer, each with its price."""
    for row in newest_rows(books, "projects"):
        if mention_in(
            books, row.text("备注"), row.day("开工日") or min(row.resource.period.end, books.as_of)
        ):
            yield row, row.number("合同价")


def _party_of_row(books: Books, row: Row, party: str, day: date) -> Mention | None:
    """Return the officer whom ``party`` names, also by his given name if the row's remark has it in full."""
    remarked = mention_in(books, row.text("备注"), day, is_party=True)
    owner = remarked if remarked and remarked.person and remarked.person[-2:] in party else None
    return mention_in(books, party, day, is_party=True) or owner


def _awards(books: Books, within: list[tuple[Row, Decimal]]) -> Iterator[_Job]:
    projects = newest_rows(books, "projects")
    for row in (*projects, *books.rows("tenders")):
        day = row.day("开标日") or row.day("开工日") or min(row.resource.period.end, books.as_of)
        amounts = (row.number(name) for name in ("结算价", "合同价", "中选价", "已付", "预算"))
        party, amount = row.text("施工单位") or row.text("中选单位"), next(filter(None, amounts), Decimal(0))
        if mention := _party_of_row(books, row, party, day):
            yield _Job(mention, row, day, amount, row.text("项目"), row.text("项目号"))
        elif may_name_officer(books, party, day):
            within.append((row, amount))


class OfficerTenant(RedFlag):
    """A contract whose tenant is named like an officer, and which declares no relation."""

    name = "officer-tenant"
    kind = N_("干部自包自租")
    title = N_("承包方和村干部同名，关系却没有写")
    question = N_("承包的是不是村干部本人，为什么没有写明？")
    rule = N_(
        "合同的承包方里有签订时在任的村干部的姓名，「关系」写着「无」或空着。会议记录写明包给这位干部的不算；"
        "只说干部不得承包的，仍然要问。签在本届任职以前的也不算；但是上一届没有记录的，列为没有比对，"
        "其中书记、主任（多是连任）和欠着租金的，备注没有写是任职以前签的，仍然要问。"
        "金额是年租金，没有写的用合同总额。"
        "写着近亲属、承包方却正是干部的姓名的，也问；其余写了关系的不问，其中「决议」空着的列为没有比对。"
        "一份合同只看最新的一行；会议只看签订前两年到后 120 天的。"
        "交租金的人和村干部同名的：承包方没有写姓名（如「二组养殖户」）的也问，写着别人的列为没有比对。"
        "承包方的字号里有交租金的或备注写到的那位干部的名字的，也问。"
        "只在备注里写到村干部的（如转包），也列为没有比对；私下转包的查不出来。"
        "两个字的姓名夹在更长的名称里、看不出是不是姓名的，列为没有比对。"
        "用亲属或不带姓名的字号承包的，查不出来。"
    )
    why = N_("自己把村里的东西租给自己，价钱、年限和催租都是自己说了算。")
    innocent = N_("同名的另一个人；当干部以前就承包了。")
    look_at = N_("合同上的签字，实际是谁在经营，发包时有没有公开竞价。")
    needs = ("contracts",)
    also_reads = ("meeting", *OFFICER_ITEMS)
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each contract, on its latest row."""
        payers, handed_in = _officers_paying(books), list[tuple[Row, Decimal | None]]()
        remarked: list[tuple[Row, Decimal | None]] = []
        unvoted: list[tuple[Row, Decimal | None]] = []
        within: list[tuple[Row, Decimal]] = []
        for row in newest_rows(books, "contracts"):
            day = row.day("签订日") or row.day("开始日") or min(row.resource.period.end, books.as_of)
            is_declared = _is_declared(books, row, day)
            mention = None if is_declared else _party_of_row(books, row, row.text("承包方"), day)
            rent = row.number("年租金") or row.number("合同总额")
            if is_declared and not row.text("决议"):
                unvoted.append((row, rent))
            paid = [] if mention or is_declared else payers.get((row.text("合同号"), row.text("标的")), [])
            shown = min(row.resource.period.end, books.as_of)
            if not (mention or is_declared) and mention_in(books, row.text("备注"), shown):
                remarked.append((row, rent))
            if not (mention or is_declared) and may_name_officer(books, row.text("承包方"), shown):
                within.append((row, rent or Decimal(0)))
            if paid:
                mention = mention_in(books, parties_of(books, paid[0]).payee, day, is_party=True)
                if mention is None or not _may_be_tenant(mention, row.text("承包方")):
                    handed_in += [(row, rent), *((entry.row, None) for entry in paid)]
                    continue
            if mention is None or is_voted(books, mention, row.text("标的"), day, row, rent):
                continue
            is_head = any(o.name == mention.person and o.post in ("书记", "主任") for o in officers_of(books))
            is_explained = _BEFORE_OFFICE.search(row.text("备注")) or not (is_head or row.number("欠收"))
            if mention.is_early and is_explained:
                reason = _("承包方和村干部同名，合同签在本届以前；上一届没有记录，不知道那时是否在任。")
                yield from self.unproved(books, reason, [(row, rent)])
                continue
            message = title_of_rows([row]) + _("：")
            message += mention.said_of(_("交租金的一方") if paid else _("承包方"))
            message += _("「关系」没有写明是村干部。") + unexcused(books, row)
            rows = [row, *(entry.row for entry in paid)]
            yield self.flag(rows, rent, message, day=day, is_likely=True, known_by=row)
        reason = _("有的租金是和村干部同名的人交的，看不出是代交，还是自己承包。")
        yield from self.unproved(books, reason, handed_in)
        reason = _("有的合同的备注里有村干部的姓名或职务，看不出是不是转给了干部经营。")
        yield from self.unproved(books, reason, remarked)
        reason = _("有的合同写明承包方是村干部或近亲属，「决议」却空着，不知道开会同意过没有。")
        yield from self.unproved(books, reason, unvoted)
        yield from within_names(self, books, within)


def _is_declared(books: Books, row: Row, day: date) -> bool:
    """Return whether a contract states its tenant's relation; an officer is not his own relative."""
    tenant = party_of(row.text("承包方"))
    is_himself = any(one.name == tenant and one.serves(day) for one in officers_of(books))
    return row.text("关系") not in ("", "无") and not (is_himself and "亲属" in row.text("关系"))


def _may_be_tenant(payer: Mention, tenant: str) -> bool:
    """Return whether a ``tenant`` is only described, or bears the given name of the officer who pays."""
    return is_description(tenant) or bool(payer.person and payer.person[-2:] in tenant)


def _officers_paying(books: Books) -> dict[tuple[str, str], list[LedgerEntry]]:
    """Return the rents whose payer is named like an officer, by the contract's number and matter."""
    found: dict[tuple[str, str], list[LedgerEntry]] = {}
    for link in books.once(all_links) if books.package.parties and officers_of(books) else ():
        row = link.stated.row
        for entry in link.all_entries if link.stated.item == "contracts" else ():
            if mention_in(books, parties_of(books, entry).payee, entry.day, is_party=True):
                found.setdefault((row.text("合同号"), row.text("标的")), []).append(entry)
    return found


class OfficerOnWelfare(RedFlag):
    """A head of household on a welfare list who is named like an officer."""

    name = "officer-on-welfare"
    kind = N_("干部吃低保")
    title = N_("救助名单上的户主和村干部同名")
    question = N_("这一户是不是村干部家，备过案吗？")
    rule = N_(
        "低保、特困或临时救助名单上的户主，和在任的村干部同名。同名的是别的组的组长的不算；"
        "一年内有会议记录写明干部申请救助、已经申报或回避，名单上又只有这一位的，列为没有比对。只比户主，比不了家里的其他人。"
        "写作「某某户」「某某一家」「某某之妻」的也算；姓名夹在别的字里的，列为没有比对。"
        "金额是这一户在各期名单上的合计。"
        "是否在任，按名单那一期的最后一天算；那时已经离任的不问。"
        "选举以后，名册上的届满日还没有到，或者这个职务没有选出新人的，仍然要问，并写明两份记录不一致。"
    )
    why = N_("名单由村里评议上报，干部容易把自己写进去。")
    innocent = N_("同名的另一个人；家里确实困难，已经备案。")
    look_at = N_("乡镇民政的备案表和家庭经济状况核对报告。")
    needs = ("welfare_list",)
    also_reads = ("meeting", *OFFICER_ITEMS)
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each officer; the latest list comes first."""
        found: dict[str, list[tuple[Mention, Row]]] = {}
        unsure: list[tuple[Row, Decimal | None]] = []
        for row in books.rows("welfare_list"):
            written = row.role("person")
            if mention := _officer_among(books, row, [head_of(written), *kin_of(written)]):
                found.setdefault(mention.person, []).append((mention, row))
            elif _officer_among(books, row, names_within(written)):
                unsure.append((row, row.number("金额")))
        reason = _("救助名单上有的户主一栏里有村干部的姓名，看不出是干部家，还是别人姓名的一部分。")
        yield from self.unproved(books, reason, unsure)
        for listed in found.values():
            rows = [row for _mention, row in reversed(listed)]
            total = sum((row.number("金额") or Decimal(0) for row in rows), Decimal(0))
            days = [row.resource.period.end for row in rows]
            if len(found) == 1 and said_on(books, rows[0], total, partial(_declaration, days)):
                continue
            message = listed[-1][0].said_of(_("{row}的户主").format(row=title_of_rows(rows[:1])))
            yield self.flag(rows, total, message, is_likely=True, known_by=rows[-1])


def _officer_among(books: Books, row: Row, names: list[str]) -> Mention | None:
    """Return the officer who has one of the ``names`` of a list's row, unless he leads another group."""
    for name in filter(None, names):
        mention = mention_in(books, name, row.resource.period.end)
        posts = (one.post for one in officers_of(books) if one.name == name)
        if mention and mention.person == name and not all(are_apart(x, row.text("组")) for x in posts):
            return mention
    return None


def _declaration(days: list[date], meeting: Meeting) -> str:
    """Return the words in which an officer may have asked for welfare; public minutes cannot say who."""
    text = "。".join(meeting.sentences)
    is_near = any(abs(meeting.days[0] - day) <= _YEAR for day in days)
    return text if is_near and _WELFARE.search(text) and _OFFICER_DECLARED.search(text) else ""
