"""Red flags from what invoices say: too small, another body's, late, in doubt."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal

from generator._internal.audit.flags.evidence.attached_invoices import (
    Invoiced,
    has_bill,
    invoiced,
    read_invoices,
)
from generator._internal.audit.flags.evidence.invoice_cover import lowest_readings
from generator._internal.audit.flags.income.loose_money import later_from_payee
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.named_party import (
    is_other_seller,
    is_shown_seller,
    is_unlike_in_full,
    lacks_seller,
)
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.parties import is_ours, may_be_ours, parties_of
from generator._internal.checks.books.phrases.entry_parts import parts_of
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.checks.receipt_checks import receipts_in
from generator._internal.formats.invoices.invoice import FIELDS, Invoice, by_number, joined
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO

_ON_BEHALF = affirmed("代[付缴交购垫]|垫[付支]")
_PAID_BACK_WITHIN, _YEAR = 180, 365
GENUINE = N_("发票原件，并在税务机关的发票查验平台上查这个号码。")


def _share(entry: LedgerEntry, invoices: Iterable[Invoice]) -> Decimal:
    """Return how much of a payment rests on ``invoices``; all of it if the amount of one is unknown."""
    return min(entry.amount, sum((abs(one.most or entry.amount) for one in invoices), Decimal(0)))


class InvoiceShort(RedFlag):
    """A payment whose invoices are for less than was paid."""

    name = "invoice-short"
    kind = N_("虚列支出")
    title = N_("发票比付的钱少")
    question = N_("多付的部分有什么凭据？")
    rule = N_(
        "一笔支出比它所附各张发票的价税合计多 {least} 元以上。只读到不含税金额的，按最高税率 13% 算。"
        "另附着读不出金额的收据或发票的，不比；说明里写着合同、清单、照片之类的不算收据。"
        "写明了钱数的手续费，不超过 {fee} 元的，不用发票。红字发票比退回的钱多的，列为没有比对。"
        "同一个对方一年内正好交来差额的，也列为没有比对。"
    )
    why = N_("发票只能证明它写的那个数。")
    innocent = N_("还有发票没有附；一部分是付给农户的，没有发票。")
    look_at = N_("记账凭证后面的全部单据，和收款方实际收到的数。")
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    least: Decimal = Decimal(1)
    fee: Decimal = Decimal(50)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment."""
        refunds: set[LedgerEntry] = set()
        for one in books.once(invoiced):
            entry, most = one.entry, lowest_readings([one.limits])
            covered = None if most is None else max(sum(most.values(), Decimal(0)), Decimal(0))
            fee = sum(part.amount for part in parts_of(entry) if "手续费" in part.words)
            if covered is not None and entry.amount - covered < self.least + (fee if fee <= self.fee else 0):
                continue
            if covered is None or has_bill(books, one.unread):
                reason = _("{day} 付的 {paid} 元附着读不出金额的票据，没有比对")
                reason = reason.format(day=entry.day, paid=money(entry.amount)) + _("。")
                yield from self.unproved(books, reason, [(entry.row, entry.amount)])
                continue
            equal = (x for x in later_from_payee(books, entry) if x.amount == entry.amount - covered)
            if back := next((x for x in equal if x not in refunds), None):
                refunds.add(back)
                reason = _("有的支出比发票多，同一个对方后来交来的钱正好是差额；不能肯定就是退的这一笔。")
                yield from self.unproved(books, reason, [(entry.row, back.amount), (back.row, None)])
                continue
            message = _("付了 {paid} 元，所附 {count} 张发票至多 {covered} 元，差 {excess} 元。").format(
                paid=money(entry.amount),
                count=len(one.invoices),
                covered=money(covered),
                excess=money(entry.amount - covered),
            )
            yield self.flag([entry.row], entry.amount - covered, message)
        reason = _("有的红字发票比退回的钱多；看不出冲的是哪一张，也看不出其余的钱有没有重开发票。")
        yield from self.unproved(books, reason, [x for x in _beyond_income(books, -1) if x[1] >= self.least])
        reason = _("有的收入比它所附的发票少；看不出其余的钱是不是另外记了。")
        yield from self.unproved(books, reason, [x for x in _beyond_income(books, 1) if x[1] >= self.least])


def _beyond_income(books: Books, sign: int) -> Iterator[tuple[Row, Decimal]]:
    """Yield each row of money that came in, with what its invoices of that ``sign`` state beyond it."""
    known = books.once(read_invoices)
    for entry in books.entries if known else ():
        if entry.is_income == (entry.amount > 0) and (sign < 0 or entry.is_income):
            invoices = by_number(x for one in entry.row.receipts for x in known.get(one.sha256, ()))
            yield entry.row, sign * sum(x.total or x.net or 0 for x in invoices) - abs(entry.amount)


class InvoiceOtherBuyer(RedFlag):
    """An invoice that is made out to somebody other than the village."""

    name = "invoice-other-buyer"
    kind = N_("转嫁费用")
    title = N_("发票不是开给本村的")
    question = N_("别人名下的发票为什么由村里付钱？")
    rule = N_(
        "发票的购买方不是本村的村委会、集体经济组织、党组织或村民小组，或者是别的县、别的乡镇的同名村。"
        "要整个名称都是才算本村：村名后面是人名、公司或养殖场的不是；看不出是不是的，列为没有比对。"
        "同名的村和社区，和只写了省、市而没有写县的，不一定是一家，也列为没有比对。"
        "县名对得上的，不看它前面的省、市。同名的乡、镇、街道，同名的县、市、区，当作改过名的同一个地方。"
        "一年里同一个购买方算一条。"
        "写明代付、前后半年内有同样金额的收入的不算。二维码里没有购买方，只有照片的不比。这两种都列为没有比对。"
    )
    why = N_("别的单位或个人的开支，可能拿到村里来报。")
    innocent = N_("替别的单位代付；电表、电话还登记在别人或并村、撤并乡镇以前的名下；开票时写错了名称。")
    look_at = N_("发票上的购买方，买的东西在哪里、谁在用。")
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each other buyer and year, without its name: it may be a person's."""
        yield from _nameless(self, books, "buyer")
        yield from _on_whole_tables(self, books)
        groups: dict[tuple[int, str], list[tuple[LedgerEntry, list[Invoice]]]] = {}
        paid_back: list[tuple[Row, Decimal]] = []
        unsure: list[tuple[Row, Decimal]] = []
        for one in books.once(invoiced):
            unknown = [i for i in one.invoices if i.buyer and not is_ours(books, i.buyer)]
            others = [i for i in unknown if not may_be_ours(books, i.buyer)]
            if len(others) < len(unknown):
                unsure.append((one.entry.row, one.entry.amount))
            if others and _is_paid_back(books, one.entry):
                paid_back.append((one.entry.row, one.entry.amount))
                continue
            for buyer in dict.fromkeys(invoice.buyer for invoice in others):
                own = [invoice for invoice in others if invoice.buyer == buyer]
                groups.setdefault((one.entry.day.year, buyer), []).append((one.entry, own))
        reason = _("有的发票开给别人，写着代付；前后半年有同样金额的收入，不能肯定就是收回的这一笔。")
        yield from self.unproved(books, reason, paid_back)
        reason = _("有的发票，购买方带着本村的村名，看不出是不是本村的村委会、集体或小组。")
        yield from self.unproved(books, reason, unsure)
        for group in groups.values():
            amount = sum((_share(entry, own) for entry, own in group), Decimal(0))
            message = _(
                "尾号 {number} 的发票，购买方不是本村；开给这个购买方的有 {count} 笔，共 {amount} 元。"
            )
            message = message.format(
                number=group[0][1][0].short_number, count=len(group), amount=money(amount)
            )
            yield self.flag([entry.row for entry, _own in group], amount, message)


class InvoiceOtherSeller(RedFlag):
    """An invoice from another firm than the one that its payment names."""

    name = "invoice-other-seller"
    kind = N_("虚列支出")
    title = N_("发票不是收款的那一家开的")
    question = N_("付给这一家的钱，为什么用别家的发票？")
    rule = N_(
        "账上的对方或摘要写明了一家单位，所附发票的销售方明显不是它；或者写的是带「有限」的全称，"
        "而地名、字号、行业不一样。二维码里没有销售方，只有照片的不比。"
        "「晨光文具」这样以行业结尾的简称也算单位。列为没有比对的：简称和销售方只是相像的，"
        "账上名称的字依次都在销售方名称里的，收款方是个人或看不出是单位的，账上没有写收款方的，"
        "销售方的整个名称是税务、财政、银行这类代开、代收单位的。金额是这些发票的，不超过付的钱。"
        "写了几家而有一家没有发票的，只写字号、账上没有它的行业的，也列为没有比对；只少写地名、「有限」的算同一家。"
    )
    why = N_("不能报的开支，可能换一个名目入账。")
    innocent = N_("附错了文件；账上写的是店名，发票上是登记的名称。")
    look_at = N_("发票上的销售方和货物，银行回单上的收款人。")
    needs = (LEDGER,)
    parties_ahead = 0
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such payment, without the seller's name: it may be a person's."""
        yield from _nameless(self, books, "seller")
        unsure: list[tuple[Row, Decimal]] = []
        unnamed: list[Invoiced] = []
        for one in books.once(invoiced):
            entry, payee = one.entry, parties_of(books, one.entry).payee
            if others := [i for i in one.invoices if is_other_seller(entry.summary, payee, i.seller)]:
                message = _("尾号 {number} 的发票，销售方不是账上写的那一家。")
                message = message.format(number=others[0].short_number)
                yield self.flag([entry.row], _share(entry, others), message)
            elif others := [i for i in one.invoices if is_unlike_in_full(entry.summary, payee, i.seller)]:
                message = _("尾号 {number} 的发票，销售方和账上写的名称不完全一样，可能是另一家。")
                message = message.format(number=others[0].short_number)
                yield self.flag([entry.row], _share(entry, others), message, is_likely=True)
            else:
                sellers = [i.seller for i in one.invoices if i.seller]
                shown = {is_shown_seller(entry.summary, payee, seller) for seller in sellers}
                if False in shown or (sellers and lacks_seller(entry.summary, payee, sellers)):
                    unsure.append((entry.row, entry.amount))
                elif None in shown:
                    unnamed.append(one)
        reason = _("有的发票，看不出销售方是不是账上写的收款方；可能是简称、个人垫付或代开。")
        yield from self.unproved(books, reason, unsure)
        reason = _("附着发票的 {count} 笔、共 {amount} 元，账上看不出收款方，销售方没有比对")
        paid = sum((one.entry.amount for one in unnamed), Decimal(0))
        yield from unread_note(self, books, reason.format(count=len(unnamed), amount=money(paid)), unnamed)


def _on_whole_tables(rule: RedFlag, books: Books) -> Iterator[NotCompared]:
    """Yield a note for each period whose invoices stand on none of its rows; one rule says it for all."""
    known, loose = books.once(read_invoices), dict[str, dict[str, Invoice]]()
    on_rows = {(one.entry.row.resource.stem, i.number) for one in books.once(invoiced) for i in one.invoices}
    for line in books.package.publications if known else ():
        for invoice in (i for one in receipts_in(line.receipts) for i in known.get(one.sha256, ())):
            if line.item == LEDGER and (line.stem, invoice.number) not in on_rows:
                loose.setdefault(line.stem, {})[invoice.number] = invoice
    uses = Counter([*(number for _stem, number in on_rows), *(x for own in loose.values() for x in own)])
    for stem, own in loose.items():
        reason = _("{period} 的账有 {count} 张发票附在整张表上，对不到哪一笔，金额、销售方和日期都没有比对。")
        reason = reason.format(period=stem, count=len(own))
        if count := sum(bool(i.buyer) and not is_ours(books, i.buyer) for i in own.values()):
            reason += _("其中 {count} 张的购买方看不出是本村。").format(count=count)
        if count := sum(uses[number] > 1 for number in own):
            reason += _("其中 {count} 张还附在本村别的月份。").format(count=count)
        yield rule.not_compared(
            books, reason, sum((abs(i.total or ZERO) for i in own.values()), ZERO) or None
        )


def _nameless(rule: RedFlag, books: Books, name: str) -> Iterator[NotCompared]:
    """Yield a note if the field ``name`` of some invoices was not read."""
    lacking = [one for one in books.once(invoiced) for i in one.invoices if not getattr(i, name)]
    reason = _("有 {count} 张发票没有读出{field}，没有比对")
    return unread_note(rule, books, reason.format(count=len(lacking), field=_(FIELDS[name])), lacking)


def unread_note(rule: RedFlag, books: Books, reason: str, uses: Sequence[Invoiced]) -> Iterator[NotCompared]:
    """Yield a note with the rows but no money: it shows no trace, and must not outrank those that do."""
    return rule.unproved(books, reason + _("。"), [(one.entry.row, None) for one in dict.fromkeys(uses)])


def _income_days(books: Books) -> dict[Decimal, set[date]]:
    days: dict[Decimal, set[date]] = {}
    for income in books.incomes:
        days.setdefault(income.amount, set()).add(income.day)
    return days


def _is_paid_back(books: Books, entry: LedgerEntry) -> bool:
    days = (
        books.once(_income_days).get(entry.amount, ())
        if _ON_BEHALF.search(entry.summary + entry.remark)
        else ()
    )
    return any(abs((day - entry.day).days) <= _PAID_BACK_WITHIN for day in days)


class InvoiceLate(RedFlag):
    """An invoice that is dated long after its payment."""

    name = "invoice-late"
    kind = N_("虚列支出")
    title = N_("发票是付款很久以后开的")
    question = N_("付款的时候凭的是什么？")
    rule = N_(
        "开票日期比付款晚 {invoice_days} 天以上。分次付的，从最后一次算起；一半以上早就付了的，列为没有比对。"
        "开票日期比付款早一年以上的，和还没有到的，也列为没有比对。金额是这些发票的，不超过付的钱。"
    )
    why = N_("事后补开的发票，可能只是为了把账做平。")
    innocent = N_("先付款，完工或年底才开票；原来的发票开错了，重开过。")
    look_at = N_("付款时的合同、收据和验收单。")
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    invoice_days: int = 90

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each payment with such an invoice."""
        yield from _nameless(self, books, "day")
        last = {invoice.number: one for one in books.once(invoiced) for invoice in one.invoices}
        asked: set[Invoiced] = set()
        for one in books.once(invoiced):
            waits = {i: (i.day - one.entry.day).days for i in one.invoices if i.day and last[i.number] is one}
            if late := [invoice for invoice, days in waits.items() if days > self.invoice_days]:
                days, number = max((waits[invoice], invoice.short_number) for invoice in late)
                message = _(
                    "尾号 {number} 的发票是付款 {days} 天以后开的，超过 {line} 天（{whose}）。"
                ).format(
                    number=number,
                    days=days,
                    line=self.invoice_days,
                    whose=self.whose("invoice_days", books.config),
                )
                asked.add(one)
                yield self.flag([one.entry.row], _share(one.entry, late), message)
        ahead: dict[Invoice, list[LedgerEntry]] = {}
        for one in (one for one in books.once(invoiced) if one not in asked):
            for i in one.invoices:
                if i.day and (i.day - one.entry.day).days > self.invoice_days and last[i.number] not in asked:
                    ahead.setdefault(i, []).append(one.entry)
        early = {
            entry.row: entry.amount
            for invoice, entries in ahead.items()
            if 2 * sum(entry.amount for entry in entries) > (invoice.most or 0)
            for entry in entries
        }
        reason = _("有的发票分次付款，大部分钱在开票很久以前就付了，只有最后一次离得近。")
        yield from self.unproved(books, reason, list(early.items()))
        old = [
            (one.entry.row, one.entry.amount)
            for one in books.once(invoiced)
            if any(i.day and (one.entry.day - i.day).days > _YEAR for i in one.invoices)
        ]
        reason = _("有的发票是付款一年多以前开的；看不出是付旧欠，还是以前已经报过。")
        yield from self.unproved(books, reason, old)
        to_come = [
            (one.entry.row, one.entry.amount)
            for one in books.once(invoiced)
            if any(i.day and i.day > books.as_of for i in one.invoices)
        ]
        yield from self.unproved(books, _("有的发票，开票日期还没有到。"), to_come)


class InvoiceInDoubt(RedFlag):
    """An invoice whose QR code, text and XML do not say the same."""

    name = "invoice-in-doubt"
    kind = N_("虚列支出")
    title = N_("一张发票几处写的不一样")
    question = N_("这张发票改动过吗？")
    rule = N_(
        "同一张发票的二维码、票面文字、大写金额和 XML，写的号码、日期、金额或名称不一样。"
        "本村几笔支出所附的同一个号码的几份之间不一样的，也算。"
    )
    why = N_("改了票面的发票，二维码里往往还是原来的数。")
    innocent = N_("票面的版式少见，程序读错了。")
    look_at = GENUINE
    needs = (LEDGER,)
    reads_parties = False
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each payment with such an invoice, and for each number whose copies differ."""
        for one in books.once(invoiced):
            if invoice := next((invoice for invoice in one.invoices if invoice.doubts), None):
                message = _("尾号 {number} 的发票，几处写的{fields}不一样。")
                yield self.flag(
                    [one.entry.row],
                    one.entry.amount,
                    message.format(number=invoice.short_number, fields=invoice.doubted),
                )
        copies: dict[str, dict[LedgerEntry, Invoice]] = {}
        for one in books.once(invoiced):
            for copy in (copy for copy in one.invoices if not copy.doubts):
                copies.setdefault(copy.number, {})[one.entry] = copy
        for number, own in copies.items():
            if len(own) > 1 and (whole := joined(list(own.values()))).doubts:
                message = _("尾号 {number} 的发票附在几笔支出上，各份写的{fields}不一样。")
                yield self.flag(
                    [entry.row for entry in reversed(own)],
                    sum((_share(entry, [copy]) for entry, copy in own.items()), Decimal(0)),
                    message.format(number=whole.short_number, fields=whole.doubted),
                    subject=number,
                )
