"""Red flags for money that an officer holds, or that one person both spends and approves."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.flags.like_entries import said_of_like_entries, sought_for_debt
from generator._internal.audit.flags.officers.mentions import (
    Mention,
    is_voted,
    may_name_officer,
    mention_in,
    sum_by_table,
    within_names,
)
from generator._internal.audit.flags.payments.advances import advances_of, counted_returns, sought_for
from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.audit.flags.payments.loan_words import names_nobody
from generator._internal.audit.flags.payments.paid_back import OWED_TO_US
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.officers import (
    OFFICER_ITEMS,
    SUPERVISION,
    holders_of,
    officers_named,
    officers_of,
)
from generator._internal.checks.books.parties import parties_of, signers_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.surnames import SURNAMES
from generator._internal.system.lazy_regex import lazy_regex

_TITLE = lazy_regex(
    "村?(?:委会|党?总?支部|党总支|监委会?|妇女|妇联|合作社)?副?兼?"
    "(?:主任|书记|支书|会计|出纳|文书|报账员|理事长|委员)|同意|已审|代签"
)
_VERDICT = lazy_regex("同意|已|代签")
_BETWEEN = lazy_regex("[、，,；;/／]")
_DITTO = lazy_regex(r"本人|自[己批审]|^同[上前左右]|同经办|^经办人?$|^\W+$")
_MOST_TOLD = 8
_Debt = tuple[Mention, Row, Decimal]


class OfficerDebtor(RedFlag):
    """An officer has taken an advance, or owes the village money."""

    name = "officer-debtor"
    kind = N_("挪用")
    title = N_("预支或欠着村里钱的是村干部")
    question = N_("这笔钱是不是村干部拿着，用在了哪里？")
    rule = N_(
        "预支、暂借的摘要或领款人，或者欠村里钱的对方，和在任的村干部同名，合计不少于 {least} 元。"
        "{days} 天内结清的不算；还不到这么多天的，{large} 元以上才问。开会同意、写明是干部的，不算。"
        "写明只是经手、审批的人，只凭字面就不算。"
        "没有记对方，摘要和备注又只写着借款和常见用途的，才按经办人算，并写明。"
        "两个字的姓名夹在更长的名称里、看不出是不是姓名的，列为没有比对。"
        "还清后 7 天内又借给同一个人、钱数不少于一半的，当作同一笔，从头一次算起。"
        "此后的账不全的，也是这么大的才问。欠款只看最近一期的表，本期新欠、不久到约定日的小额欠款不算。"
        "预支算还没有还的部分，过期才还清的算全数，并写明是哪天结清的。几种表里都有的，分别写出，金额取最大的一项。"
        "此后对方相同、写着欠款人或者金额相同的其余收入，不减去，在疑点里列出。"
    )
    why = N_("干部自己借村里的钱，批的人和用的人是同一个。")
    innocent = N_("同名的另一个人；为村里办事预支，不久就报了账。")
    look_at = N_("借条是谁写的、谁批的，钱进了谁的账户。")
    needs = ()
    also_reads = (LEDGER, "debts", "receivables", "meeting", *OFFICER_ITEMS)
    names_persons = True

    least: Decimal = Decimal(500)
    large: Decimal = Decimal(10000)
    days: int = 60

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each officer; the ledger and the tables of debts may tell of the same money."""
        found: dict[str, list[_Debt]] = {}
        within: list[tuple[Row, Decimal]] = []
        recent: list[_Debt] = []
        remarked: list[tuple[Row, Decimal]] = []
        for debt in (*self._advances(books, within, recent), *self._debts(books, within, remarked)):
            found.setdefault(debt[0].person, []).append(debt)
        advances = {one.entry.row: one for one in books.once(advances_of)} if found else {}
        for debts in found.values():
            if sum(amount for _mention, _row, amount in debts) >= self.least:
                total, sums = sum_by_table(debt[1:] for debt in debts)
                rows = [row for _mention, row, _amount in debts]
                own = [advances[row] for row in rows if row in advances]
                handled = [one.entry.row for one in own if _standing_in(books, one.entry)]
                party = _("预支的经办人") if handled == rows else _("预支或欠款的一方")
                message = debts[0][0].said_of(party) + _on_handler(handled) + sums
                message += _("已有的记录里看不到在 {days} 天（程序的默认值）内结清。").format(days=self.days)
                rows += (row for one in own for row in one.further_rows)
                message += "".join(one.said_if_late(self.days) for one in own[:_MOST_TOLD])
                message += next(filter(None, (one.caveat for one in own)), "")
                sought = (
                    sought_for(books, advances[row]) if row in advances else sought_for_debt(row, amount)
                    for _mention, row, amount in debts
                )
                message += said_of_like_entries(books, sought, books.once(counted_returns) if own else ())
                if more := {row: left for one, row, left in recent if one.person == debts[0][0].person}:
                    said = _("{rows}另有 {amount} 元没有结清，还看不出过没过期，没有算在内。")
                    message += said.format(
                        rows=title_of_rows(list(more)), amount=money(sum(more.values(), Decimal(0)))
                    )
                    rows += more
                yield self.flag(list(dict.fromkeys(rows)), total, message, is_likely=True)
        yield from within_names(self, books, within, self.least)
        reason = _("有的欠款的备注里有村干部的姓名或职务，看不出钱是不是在干部手里。")
        yield from self.unproved(books, reason, remarked)

    def _advances(self, books: Books, within: list[tuple[Row, Decimal]], recent: list[_Debt]) -> list[_Debt]:
        """Return officers' advances; the small ones that need not be overdue yet go into ``recent``."""
        counted: dict[tuple[int, str], Decimal] = {}
        found: dict[Row, _Debt] = {}
        for advance in books.once(advances_of):
            entry, due = advance.entry, advance.since + timedelta(self.days)
            # What came back may have been for a rival.
            joint = sum((one.left for one in advance.rivals), advance.left)
            left = min(entry.amount, joint)
            if not left and advance.last <= due:
                continue
            parties = parties_of(books, entry)
            text = f"{entry.summary}，{entry.remark}，{parties.payee or _standing_in(books, entry)}"
            mention = mention_in(books, text, entry.day)
            if entry.booked < self.large and (books.as_of < due or not books.covers(advance.since, due)):
                recent += [(mention, entry.row, advance.left)] if mention and advance.left else []
                continue
            amount = left or entry.booked
            if not mention and may_name_officer(books, parties.payee, entry.day):
                within.append((entry.row, amount))
            if mention and not is_voted(books, mention, entry.summary, entry.day, entry.row, amount):
                if left:
                    key = id(advance.together), mention.person
                    amount = min(left, joint - counted.setdefault(key, Decimal(0)))
                    counted[key] += amount
                if amount > 0:
                    for earlier in advance.renews:
                        found.pop(earlier.entry.row, None)
                    found[entry.row] = mention, entry.row, amount
        return list(found.values())

    def _debts(
        self, books: Books, within: list[tuple[Row, Decimal]], remarked: list[tuple[Row, Decimal]]
    ) -> Iterator[_Debt]:
        for item, column in (("debts", "期末余额"), ("receivables", "尚欠")):
            for row in books.rows(item):
                left, end = row.number(column), row.resource.period.end
                is_latest = row.resource.period == books.resources(item)[-1].period
                if not left or not is_latest or (item == "debts" and row.text("种类") not in OWED_TO_US):
                    continue
                is_new = left < self.large and not row.number("期初余额")
                if is_new and timedelta(0) < (row.day("约定日") or date.min) - end <= timedelta(self.days):
                    continue
                mention = mention_in(books, f"{row.text('对方')}，{row.text('事由')}", min(end, books.as_of))
                if mention and not is_voted(books, mention, row.text("事由"), end, row, left):
                    yield mention, row, left
                elif not mention and may_name_officer(books, row.text("对方"), min(end, books.as_of)):
                    within.append((row, left))
                elif not mention and mention_in(books, row.text("备注"), min(end, books.as_of)):
                    remarked.append((row, left))


def _standing_in(books: Books, entry: LedgerEntry) -> str:
    """Return the handler of an advance that names no borrower anywhere, and else ""."""
    payee, handler, _approver = parties_of(books, entry)
    return handler if not payee and names_nobody(entry.summary) and names_nobody(entry.remark) else ""


def _on_handler(rows: list[Row]) -> str:
    said = _("{rows}没有写借给谁，所以按不公开的目录里记的经办人算；经办人不一定是拿钱的人。")
    return said.format(rows=title_of_rows(rows)) if rows else ""


class HandlerApproves(RedFlag):
    """Payments that nobody but their handler approved."""

    name = "handler-approves"
    kind = N_("挪用")
    title = N_("经办人和审批人是同一个人")
    question = N_("这些支出除了经办的人，还有谁看过？")
    rule = N_(
        "一笔支出的审批人就是它的经办人，没有第二个人。同一个人一年里的合成一条；已经结清的预支不算。"
        "「主任」「赵主任」按名册算作那一位干部；名册上没有或不止一位的，两格都是职务就比字面，否则列为没有比对。"
        "一格里含着另一格的名字、又没有名册上的第二个人的，写着「本人」「同上」的，和审批人看不出是谁的，列为没有比对。"
        "经办人或审批人空着的那几笔，列为没有比对。"
        "备注里写着「经手人：……」「审批人：……」的，也算记下了。"
    )
    why = N_("自己经手、自己批准的钱，没有第二个人把关。")
    innocent = N_("同名的两个人；另有人在票据上签了字，表上没有写。")
    look_at = N_("票据上经办人、审批人和监督委员会的签字。")
    needs = (LEDGER,)
    also_reads = OFFICER_ITEMS
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each person and year; the largest payment comes first."""
        settled = {
            (a.entry.row.resource.path, a.entry.row.index) for a in books.once(advances_of) if a.left <= 0
        }
        found: dict[tuple[int, str], list[LedgerEntry]] = {}
        unsure: list[tuple[Row, Decimal]] = []
        for entry in books.payments:
            handler, approver = signers_of(books, entry)
            if not (handler and approver) or (entry.row.resource.path, entry.row.index) in settled:
                continue
            handlers, approvers = (persons_in(books, cell, entry.day) for cell in (handler, approver))
            if len(approvers) == 1 and approvers <= handlers:
                found.setdefault((entry.day.year, min(approvers)), []).append(entry)
            elif _DITTO.search(handler) or not _has_second(books, handlers, approvers, approver):
                unsure.append((entry.row, entry.amount))
        reason = _("有的支出，看不出审批的是不是经办人以外的人：两格里有相同的名字，或者有一格没有写明是谁。")
        yield from self.unproved(books, reason, unsure)
        for (year, _person), entries in found.items():
            total, rows = total_of(entries), [e.row for e in sorted(entries, key=lambda e: -e.amount)]
            message = _(
                "{year} 年有 {count} 笔支出，共 {amount} 元，记下的经办人和审批人是同一个名字或称呼。"
            )
            message = message.format(year=year, count=len(rows), amount=money(total))
            yield self.flag(rows, total, message + _("见{rows}。").format(rows=title_of_rows(rows)))


def _has_second(books: Books, handlers: set[str], approvers: set[str], cell: str) -> bool:
    """Return whether an approver's ``cell`` plainly names somebody who is none of the ``handlers``."""
    others = [one for one in approvers if not any(one in name or name in one for name in handlers)]
    officers = books.once(_officers_names)
    if any(f"{name}代" in plain(cell) for name in handlers):
        return False
    if any(name in one and name not in handlers for one in others for name in officers):
        return True
    if _DITTO.search(cell) or any(name in plain(cell) for name in handlers):
        return False
    # A title whose holder is unknown may be the handler's own.
    is_by_title = all(map(_TITLE.fullmatch, handlers))
    return any(
        is_by_title if _TITLE.fullmatch(one) else one[0] in SURNAMES
        for one in others
        if not _VERDICT.match(one)
    )


def _officers_names(books: Books) -> set[str]:
    return {party_of(officer.name) for officer in officers_of(books)}


def persons_in(books: Books, cell: str, day: date) -> set[str]:
    """Return the names in a cell, without titles."""
    return {_person(books, name, day) for name in map(party_of, _BETWEEN.split(cell)) if name}


def _person(books: Books, name: str, day: date) -> str:
    """Return ``name`` without its title; 主任 and 赵主任 stand for the one officer who is called so."""
    name = name.replace("村长", "主任")
    bare = _TITLE.sub("", name)
    if len(bare) > 1:
        names = books.once(_officers_names)
        in_full = [one for one in names if one[1:] == bare and bare not in names]
        return in_full[0] if len(in_full) == 1 else bare
    posts = officers_named(books, name, day) if bare else holders_of(books, name.removeprefix("村"))
    serving = [one for one in posts if one.serves(day)]
    heads = [one for one in serving if "副" not in one.post and one.body != SUPERVISION]
    holders = {one.name for one in heads or serving}
    return holders.pop() if len(holders) == 1 else bare or name
