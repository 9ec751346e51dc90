"""Red flags on money that the ledger has beyond what a table states."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from generator._internal.audit.flags.flagged_rows import lasting_name, quoted
from generator._internal.audit.flags.income.debt_payments import paid_beyond_debts, paid_to_others
from generator._internal.audit.flags.income.group_dividends import beyond_shares
from generator._internal.audit.flags.income.household_payees import not_to_households
from generator._internal.audit.flags.income.linked import (
    all_links,
    column_title,
    joint_links,
    likely_note,
    linked_entries,
    sharing_note,
    subject_of_row,
    unrelated_note,
)
from generator._internal.audit.flags.income.loose_money import loose_money
from generator._internal.audit.flags.income.missing_sums import Unbooked
from generator._internal.audit.flags.income.other_hands import is_recorded
from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.audit.flags.red_flag import RedFlag, said_as_read, title_of_rows
from generator._internal.audit.flags.works.rises import allowed_price
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.entry_parties import BALANCE
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.phrases.dividend_words import may_be_dividend
from generator._internal.checks.books.phrases.entry_parts import interest_in
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import places_of
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _, translate_term
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.system.lazy_regex import lazy_regex

_BORROWING = lazy_regex(
    r"贷款|借入|向[^，,；;]+借|收到?(?!回)[^还，,；;]*借款|还[^，,；;]*(?:借[款资]|[历往]年\w*欠|[旧陈]欠)"
)
_FOR_A_LOAN = lazy_regex(r"[借贷]款\w*[费税]")
_PAYS_BACK = "^[归偿]?还(?![原田林建]|.*(?:押金|保证金|利息))"
_OF_DEBTS = lazy_regex(f"[借贷欠垫]|本息|{_PAYS_BACK}")
_REPAYING = lazy_regex(f"{_PAYS_BACK}|[还偿].*(?:[借贷欠垫]|本息)|欠款|[借贷]款的?本[金息]")
_FREE_OF_INTEREST = lazy_regex("(?:[无免低]|不计)息|贴息(?=[借贷])")


def _over(
    red_flag: RedFlag, books: Books, link: Link, column: str, limit: Decimal, before: Decimal = kinds.ZERO
) -> Flag:
    """Return the flag that the ledger has more than ``limit``, on the entry that most likely is too much."""
    entries, excess = link.all_entries, link.total + before - limit
    times = Counter(round(entry.amount) for entry in entries)
    first = max(
        reversed(entries),
        key=lambda e: (abs(e.amount - excess) < 1, times[round(e.amount)] > 1, e in link.surplus),
        default=None,
    )
    message = (
        _(
            "{row}的「{column}」是 {stated} 元，账上有 {count} 笔，共 {booked} 元，"
            "加上工程表说在账的头一个月以前付的 {before} 元，多 {excess} 元。"
        )
        if before
        else _("{row}的「{column}」是 {stated} 元，账上有 {count} 笔，共 {booked} 元，多 {excess} 元。")
    ).format(
        before=money(before),
        row=title_of_rows(link.rows),
        column=column,
        stated=money(limit),
        count=len(entries),
        booked=money(link.total),
        excess=money(excess),
    )
    others = [entry.row for entry in entries if entry is not first]
    return red_flag.flag(
        [*([first.row] if first else []), *link.rows, *others],
        excess,
        message + sharing_note(link) + unrelated_note(books, link) + likely_note(bool(link.likely)),
        subject=subject_of_row(link.stated),
        is_likely=link.is_likely,
    )


class ProjectOverpaid(RedFlag):
    """The ledger's payments on a project exceed its 已付 or its price."""

    name = "project-overpaid"
    kind = N_("一份合同付两次")
    title = N_("账上付的工程款，比工程表里的多")
    question = N_("多出来的工程款付的是什么？")
    rule = N_(
        "账上一项工程的付款合计，比它的「已付」或「结算价」（还没有结算的看「合同价」）多 {least} 元以上。"
        "工程表公布以后才付的，只和价款比（没有写价款的列为没有比对）；"
        "会议同意了变更、钱数也够的，只和「已付」比。"
        "付给同一施工单位的尾款或写着同一个组的款，和写着同一次会议、施工单位或地点也相同的工程款，"
        "记在别的类别也算；写着工程全名的材料款、人工费也一样。"
        "账的头一个月以前付的，按工程表的备注或往年的表加上；看不出付过多少的，列为没有比对。"
        "写着设计费、监理费、押金、利息的，有项目号也不算工程款。没有项目号而写着维修、养护、误工的，"
        "一般也不算。几项工程记成一笔、又没有写各是多少的，合在一起比。"
        "已付、合同价、结算价都没有写的，和记作工程建设、写着工程名称或付给施工单位、却对不上哪一项的付款，列为没有比对。"
        "名称的字序不同、只写了大半的也列出；付给别人、记在别的类别、又全换了说法的，看不出来。"
    )
    why = N_("同一项工程换个说法再付一次，每一笔单看都有手续。")
    innocent = N_("经过批准的变更；工程表还没有更新；别的开支也写了这个项目号。")
    look_at = N_("合同、结算书、变更签证和每一笔付款的发票。")
    needs = (LEDGER, "projects")
    also_reads = ("meeting",)

    least: Decimal = Decimal(100)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project that was paid too much."""
        yield from self._of_no_project(books)
        for link in books.once(joint_links):
            stated = link.stated
            if stated.kind is not kinds.WORKS or not link.total:
                continue
            before = _paid_before(books, link)
            if found := self._exceeded(books, link):
                flag = _over(self, books, link, translate_term(found[0]), found[1], before)
                if before and (sums := sums_in(remark := "；".join(row.text("备注") for row in link.rows))):
                    said = _("备注原话：「{words}」").format(words=quoted(books, remark, link.rows))
                    flag = replace(flag, message=flag.message + said + said_as_read(sums), is_likely=True)
                yield flag
            elif any(kinds.bypasses_ledger(books, one) for one in link.sums):
                reason = _("工程表写着由别的单位直接支付，村里的账上却也付了钱，看不出是不是付了两次。")
                paid = ((entry.row, entry.amount) for entry in link.all_entries)
                yield from self.unproved(books, reason, [*((row, None) for row in link.rows), *paid])
            elif all(row.number("已付") is None and _price(row)[1] is None for row in link.rows):
                reason = _("工程表没有写已付、合同价和结算价，不知道账上有没有多付。")
                yield from self.unproved(
                    books, reason, [(row, None if at else link.total) for at, row in enumerate(link.rows)]
                )
            elif link.total + before - stated.amount >= self.least and not all(
                _price(r)[1] for r in link.rows
            ):
                reason = _("账上付的比工程表的「已付」多，表里又没有写合同价和结算价，不知道有没有多付。")
                yield from self.unproved(
                    books,
                    reason,
                    [
                        *((row, None) for row in link.rows),
                        *((e.row, left) for e, left in link.surplus.items()),
                    ],
                )
            elif not (before or link.missing or books.covers(stated.needed[0], stated.needed[0])):
                reason = _("工程开工时的账不在这里，不知道那时付过没有，有没有重复付款没有比对。")
                yield from self.unproved(
                    books, reason, [(row, None if at else link.total) for at, row in enumerate(link.rows)]
                )

    def _of_no_project(self, books: Books) -> Iterator[NotCompared]:
        """Yield notes on the payments for works or to builders that no table's row accounts for."""
        linked = books.once(linked_entries)
        loose = [
            entry
            for entry in books.payments
            if entry.category in kinds.WORKS.categories and entry.amount > self.least and entry not in linked
        ]
        reason = _("记作工程建设的付款，看不出是工程表里哪一项的，没有算进去。")
        yield from self.unproved(books, reason, [(entry.row, entry.amount) for entry in loose])
        named, places = (
            set(loose),
            {one for row in books.rows("projects") for one in places_of(row.text("项目"))},
        )
        balances = [
            entry
            for entry in books.payments
            if BALANCE.search(entry.summary)
            and places & places_of(entry.summary)
            and entry not in linked
            and entry not in named
        ]
        reason = _("有的尾款、余款写着一项工程所在的组，看不出是不是那项工程的，没有算进去。")
        yield from self.unproved(books, reason, [(entry.row, entry.amount) for entry in balances])
        yield from loose_money(self, books, (kinds.WORKS,), self.least, named.union(balances))

    def _exceeded(self, books: Books, link: Link) -> tuple[str, Decimal] | None:
        """Return the column of a project's row that its payments exceed most, and its sum."""
        before = _paid_before(books, link)
        is_outdated = link.is_outdated and link.booked + before <= link.stated.amount
        prices = [_price(row) for row in link.rows]
        columns = (
            ("已付", [row.number("已付") for row in link.rows]),
            (prices[0][0], [price for _column, price in prices]),
        )
        for column, limits in sorted(columns, key=lambda one: sum(filter(None, one[1]))):
            limit = sum(filter(None, limits), kinds.ZERO)
            if None in limits or link.total + before - limit < self.least:
                continue
            if not is_outdated if column == "已付" else not _is_approved(books, link):
                return column, limit
        return None


def _price(row: Row) -> tuple[str, Decimal | None]:
    column = "结算价" if row.number("结算价") else "合同价"
    return column, row.number(column) or None


def _paid_before(books: Books, link: Link) -> Decimal:
    return sum((kinds.paid_before_ledger(books, stated) for stated in link.sums), kinds.ZERO)


def _is_approved(books: Books, link: Link) -> bool:
    paid = link.total + _paid_before(books, link)
    agreed = {row: row.number("合同价") or row.number("结算价") or kinds.ZERO for row in link.rows}
    excess = paid - sum(agreed.values())
    allowed = (
        allowed_price(books, row, price, price + excess, row.day("开标日") or row.day("开工日"))
        for row, price in agreed.items()
    )
    return excess > 0 and sum(allowed) >= paid


class _Differs(Unbooked):
    """The ledger has less or more than a table states."""

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each difference."""
        yield from super().find(books)
        for link in books.once(joint_links):
            if link.stated.kind in self.sums and self._is_exceeded(link):
                yield _over(self, books, link, column_title(link.stated), link.stated.amount)

    def _is_exceeded(self, link: Link) -> bool:
        return bool(link.surplus) and link.total - link.stated.amount >= self.least


class DividendDiffers(_Differs):
    """The ledger paid another dividend than was decided."""

    name = "dividend-differs"
    kind = N_("分红和账不符")
    title = N_("账上发的分红，和分配方案不一样")
    question = N_("分红实际发了多少，发给了谁？")
    rule = N_(
        "账上的分红比分配方案多 {least} 元以上；或者开始发放两个月以后（没有写发放日的，通过半年以后）"
        "还少这么多，债权债务表里也没有列为应付。列为应付的，列为没有比对。"
        "摘要写着红利、收益分配、按股分配、发股金或股金收益的，也是分红；退股金和入股不是。"
        "账上的分红对不上哪一年的方案的，和只写着股金、每股或分钱的支出，也列为没有比对。"
        "没有人领、代发失败而退回的分红，记作收入也从发的数里减去；看不出退的是哪一笔的，列为没有比对。"
        "记下的收款方是单位或者和村干部同名的，算作发了，并列为没有比对。"
        "合计不多，而只写着一个组的付款比方案里这个组的金额（加上「其他分配」）多 {least} 元以上的，也要问；"
        "账上没有写组、或者几个组记成一笔的，只比合计，组和组之间的多少看不出来。"
    )
    why = N_("多发的没有经过成员同意，少发的可能被截留了。")
    innocent = N_("补发往年的分红；有的成员还没有领；由乡镇代发。")
    look_at = N_("分红的签领表和银行代发清单。")
    needs = (LEDGER, "distribution")
    also_reads = ("meeting", "debts")
    sums = (kinds.DIVIDEND,)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the differences, and name the dividends that no plan accounts for."""
        yield from super().find(books)
        links = [link for link in books.once(all_links) if link.stated.kind in self.sums]
        for link in (one for one in links if one.total - one.stated.amount < self.least):
            yield from self._of_groups(books, link)
        yield from not_to_households(self, books, dict.fromkeys(e for link in links for e in link.entries))
        linked = books.once(linked_entries)
        paid = [one for one in books.payments if may_be_dividend(one.summary)]
        loose = [
            (one.row, one.amount)
            for one in paid
            if one.amount and one not in linked and not is_other_nature(kinds.DIVIDEND, one)
        ]
        if sum(amount for _row, amount in loose) >= self.least:
            reason = _("账上有像是分红的支出，对不上哪一年的分配方案，没有算进去。")
            yield from self.unproved(books, reason, loose)

    def _of_groups(self, books: Books, link: Link) -> Iterator[Flag]:
        """Yield a flag for each group that got more than its share."""
        for row, entries, excess in beyond_shares(books, link):
            if excess >= self.least:
                message = _(
                    "{row}分给这个组 {stated} 元，账上写着这个组的分红有 {count} 笔，共 {booked} 元。"
                ).format(
                    row=title_of_rows([row]),
                    stated=money(row.number("金额") or kinds.ZERO),
                    count=len(entries),
                    booked=money(total_of(entries)),
                )
                rows = [*(entry.row for entry in entries), row]
                yield self.flag(
                    rows, excess, message + likely_note(True), subject=lasting_name(row), is_likely=True
                )


class DebtDiffers(_Differs):
    """A loan or a repayment is in only one of the ledger and the table of debts."""

    name = "debt-differs"
    kind = N_("借款和账不符")
    title = N_("借的钱、还的钱，和账上不一样")
    question = N_("这笔借款或还款，钱从哪里来，到了哪里？")
    rule = N_(
        "债权债务表里借款的增减和账上相差、应付款的减少比账上付的多 {least} 元以上；"
        "或者账上有借入、归还的借款，"
        "当期的表里没有。摘要写着利息、本息、暂借、预支或备用金的，只凭字面就不当作表里漏列的借款。"
        "本金和利息记成一笔、写了各是多少的，按本金比，表里没有也要问；没有写的，列为没有比对。"
        "账上写着欠款、尾款、垫资、归还，又写着表里一笔债的事由或对方的付款，表里没有减去的，也要问；"
        "最后一张表以后付的，只问超过它的期末余额的。"
        "还款或借出的钱，收款方是别人、不是表里的对方的，也要问；经财政所、银行或本村转付的，"
        "名称相近的和备注里写到的，列为没有比对，和村干部同名的仍然要问。"
        "写着由别人代领、代收的，那个人算收款方。"
        "表里没有的欠款、垫款和本息，还了的列为没有比对；只写着归还、没有写还什么的也一样。"
        "账上的借款所在的一期没有可用的表的，列为没有比对。会议核销、减免了的不提出，会议定的钱数只抵一次。"
        "账上少了的，那一期起对方或金额相同的其余收支，不算进去，在疑点里列出。"
    )
    why = N_("借来的钱不进账，债却由集体背；没有借过的钱，也可以用还款的名义付出去。")
    innocent = N_("贷款直接付给了供货方；借新还旧；对方委托别人收款；利息和本金记成了一笔；债务被减免。")
    look_at = N_("借款合同、还款凭证，并向对方核对余额。")
    needs = (LEDGER, "debts")
    sums = (kinds.LOAN, kinds.PAYABLE)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the differences, and the ledger's loans that no row has."""
        yield from super().find(books)
        linked = {
            e for link in books.once(all_links) if link.stated.item == "debts" for e in link.all_entries
        }
        for entry, row, excess in paid_beyond_debts(books):
            if excess >= self.least:
                linked.add(entry)
                message = _("账上 {day} 付的 {amount} 元像是还{row}的债，其中 {excess} 元在表里没有着落。")
                message = message.format(
                    day=entry.day, amount=money(entry.amount), row=title_of_rows([row]), excess=money(excess)
                )
                yield self.flag([entry.row, row], excess, message + likely_note(True), is_likely=True)
        yield from self._unlisted(books, linked)
        yield from self._to_others(books)

    def _to_others(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each debt whose money went to another than the table's party."""
        doubtful: list[LedgerEntry] = []
        for link in (one for one in books.once(joint_links) if one.stated.kind in self.sums):
            paid = dict(paid_to_others(books, link))
            doubtful += (entry for entry, is_plain in paid.items() if not is_plain)
            asked = [entry for entry, is_plain in paid.items() if is_plain]
            if asked and (total := min(link.booked, total_of(asked))) >= self.least:
                message = _(
                    "{row}的「{column}」，账上有 {count} 笔、共 {amount} 元，收款方不是表里的对方。"
                ).format(
                    row=title_of_rows(link.rows),
                    column=column_title(link.stated),
                    count=len(asked),
                    amount=money(total),
                )
                is_read = not all(is_recorded(books, entry, link.sums) for entry in asked)
                message += _("收款方是从摘要里读的，可能读错。") if is_read else ""
                is_likely = not link.likely.isdisjoint(asked)
                yield self.flag(
                    [*(entry.row for entry in asked), *link.rows],
                    total,
                    message + likely_note(is_likely),
                    subject=f"{subject_of_row(link.stated)}/payee",
                    is_likely=is_likely or is_read,
                )
        reason = _("有的还款或借出的钱，收款方和表里的对方写得不一样；可能是转付或代收，无法核对。")
        yield from self.unproved(
            books, reason, [(e.row, e.amount) for e in doubtful if e.amount >= self.least]
        )

    def _unlisted(self, books: Books, linked: set[LedgerEntry]) -> Iterator[Flag | NotCompared]:
        """Yield the loans and old debts that no row has, and name other repayments: they may be recent."""
        repaid: list[tuple[Row, Decimal]] = []
        unchecked: list[tuple[Row, Decimal]] = []
        for entry in (*books.incomes, *books.payments):
            if not _OF_DEBTS.search(entry.summary) or entry in linked:
                continue
            tables = [r for r in books.resources("debts") if r.period.start <= entry.day <= r.period.end]
            text = _FREE_OF_INTEREST.sub("", entry.summary)
            amount = entry.amount - interest_in(entry)
            is_loan = _BORROWING.search(text) and not re.search("[暂预]|备用金", text)
            is_loan = is_loan and (amount < entry.amount or not re.search("(?<!信)息", text))
            is_loan = is_loan and not (_FOR_A_LOAN.search(text) and is_other_nature(kinds.LOAN, entry))
            is_loan = is_loan and amount >= self.least and entry.category != "利息"
            if is_loan and not tables:
                unchecked.append((entry.row, amount))
            elif is_loan:
                message = _("账上 {day} 有一笔 {amount} 元像是借款或还款，「{table}」里没有找到。").format(
                    day=entry.day, amount=money(amount), table=tables[0].title
                )
                yield self.flag([entry.row], amount, message + likely_note(True), is_likely=True)
            elif entry.amount >= self.least and _REPAYING.search(text) and not entry.is_income:
                repaid.append((entry.row, entry.amount))
        reason = _("有的支出像是还欠款或垫款，债权债务表里没有找到这笔债，也可能是当期欠、当期还的。")
        yield from self.unproved(books, reason, repaid)
        reason = _("账上有像是借款或还款的钱，那一期没有可用的债权债务表。")
        yield from self.unproved(books, reason, unchecked)
