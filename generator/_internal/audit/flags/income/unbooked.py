"""Red flags on money that a table states and the ledger lacks."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from decimal import Decimal

from generator._internal.audit.flags.income.counter_entries import write_offs
from generator._internal.audit.flags.income.household_money import shares_against_ledger
from generator._internal.audit.flags.income.land_projects import land_projects
from generator._internal.audit.flags.income.linked import (
    counted_twice,
)
from generator._internal.audit.flags.income.loose_money import spent_unstated
from generator._internal.audit.flags.income.missing_sums import Unbooked
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared


class IncomeNotBooked(Unbooked):
    """Rent, a collected debt or the price of an asset is not in the ledger."""

    name = "income-not-booked"
    kind = N_("收入不入账")
    title = N_("表里已收的钱，账上没有")
    question = N_("这笔钱是哪天收的，记在哪一笔账上？")
    rule = N_(
        "合同的「已收」、收回的应收款或资产的「处置收入」，比账上找到的收入多 {least} 元以上。"
        "先按摘要和备注里的合同号找，再按名称、对方、金额和日期找；账上的一笔钱在一张表里只算一次。"
        "既算作当年租金、又算作往年欠款的，列为没有比对。"
        "账要记到表公开的上一个月；还差几个月的，钱可能记在那几个月里，只列为没有比对。"
        "账上已有的租金够到账的最后一个月、表又是在那以后公开的，少的部分可能是以后才收的：像是下一期租金的，"
        "或者最后一个月还在收的，只列为没有比对；其余的和退了款的照样提出，标为不确定。"
        "没有合同号、又记在签订和开始以前的钱，写明是预收的才算。"
        "几份合同记成一笔、又没有写各是多少的，合在一起比。"
        "租金和押金、别的年份的租金或旧欠记成一笔的，按写的分项算；没有写各是多少的，列为没有比对。"
        "金额相同、却写明是别的收入的（如保险赔款），不算找到。押金、利息、违约金、借款，写着合同号也不算；"
        "别的年份的租金，只在表里的数多于一年的租金、或者备注说含着它时才算。"
        "备注写着哪个月预收、而那个月的账不在这里的，也列为没有比对。"
        "「已收」空着或比以前少的，处置收入空着或低于评估价的，和账上核销的坏账，列为没有比对。"
        "会议核销、减免了的应收款不提出。几张表同一时期少的数相同的，当作同一笔，只问一次。"
    )
    why = N_("收了租金不记账，账本自己照样是平的，只有和合同对照才看得出来。")
    innocent = N_("上一年预收的；几笔并成一笔记了；用工程款或工资抵了；表填错了。")
    look_at = N_("承包人手里的收据、收据存根和银行流水。")
    needs = (LEDGER,)
    also_reads = ("meeting", "contracts", "receivables", "assets", "debts")
    sums = (kinds.RENT, kinds.RECEIVABLE, kinds.SALE)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the missing sums, and name write-offs and the entries taken for the rent of two years."""
        yield from super().find(books)
        reason = _("账上有写着坏账、核销的支出，看不出核销的是不是表里算作已收的钱，没有从中减去。")
        yield from self.unproved(books, reason, list(write_offs(books, self.least)))
        reason = _("账上同一笔钱，既算作了合同当年的「已收」，又算作了收回往年的欠款，不够两处的合计。")
        for rows, lacking in counted_twice(books):
            if lacking >= self.least:
                yield from self.unproved(books, reason, [(rows[0], lacking), *((r, None) for r in rows[1:])])


class CompensationNotBooked(Unbooked):
    """The ledger lacks the collective's part of a land compensation, or keeps some of the households'."""

    name = "compensation-not-booked"
    kind = N_("坐收坐支、公款私存")
    title = N_("补偿费没有入账，或者没有付足给农户")
    question = N_("少的补偿费现在存在哪个账户，或者付给了谁？")
    rule = N_(
        "征地补偿的「集体留用」，比公布前半年到公布后三个月账上找到的收入多 {least} 元以上。"
        "以后的表里主体、项目、补偿种类和钱数都相同的一行，当作同一笔，列为没有比对。写着由别处代管的，"
        "要有会议记录印证，才不提出。"
        "「分配到户」的钱如数进了村里的账，最后一次收付两个月以后，付给农户的还少 {least} 元以上的，也要问；"
        "同一项目的各行合在一起比。没有找到付款、收的数和表对不上、账不全、写着还没有发的，和多付的，"
        "列为没有比对。代发失败或农户退回的钱，从付的数里减去，不算收到的。"
        "「未分配」的钱账上少 {least} 元以上的，也要问；备注或会议说它在别处、农户的钱也没有进账、"
        "或者账上有像是它的收入的，列为没有比对。"
        "「分配到户」不经过村里的账的，账上收的比「收到」多的，和其余写着征地补偿的收支，也列为没有比对。"
        "算作付给农户的钱，记下的收款方是公司、商店的，也要问；是别的单位或者和村干部同名的，列为没有比对。"
    )
    why = N_("补偿费数目大、不常有，不进账就可以不经审批花掉，或者存进个人的账户。")
    innocent = N_("在最早的一个月以前已经入账；由乡镇代管；钱还没有拨到；有的农户还没有领。")
    look_at = N_("征地协议、拨款凭证、银行流水、乡镇的代管账和农户的签领表。")
    needs = (LEDGER, "land_compensation")
    also_reads = ("meeting", "debts")
    sums = (kinds.COMPENSATION,)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield what is missing of the collective's part, of the households' and of the undivided."""
        yield from super().find(books)
        yield from shares_against_ledger(self, books, self.least)

    def _told_apart(self, books: Books) -> Collection[LedgerEntry]:
        return {entry for one in books.once(land_projects) for entry in (*one.counted, *one.loose)}


class FundNotBooked(Unbooked):
    """A grant or a donation is not in the ledger."""

    name = "fund-not-booked"
    kind = N_("小金库")
    title = N_("收到的拨款或捐款，账上没有")
    question = N_("这笔拨款或捐款进了哪个账户？")
    rule = N_(
        "专项资金、运转经费、委托经费、救灾资金或捐款的本期收到数，"
        "比当期和前后各一个月账上找到的收入多 {least} 元以上。几张表写的是同一笔钱的，只问一次。"
        "写着「直接付给施工队」的，要有工程表或会议记录印证，才不提出。救灾款物这样写、又已用掉大半的，"
        "列为没有比对。物资，和来源写着集体、其他的运转经费，不和账比；除了集体的，有钱数的列为没有比对。"
        "同一笔钱是指同一时期、少的数又相同；"
        "编号、日期和金额都相同的行也只算一次。捐赠查以元、万元计的；按笔、份计而「款物」写的是钱的，查「折价」。"
        "把钱写成东西的，查不出来。"
        "表里还有结余，账上写着它的名称或编号的支出却比「使用」多的，列为没有比对；"
        "转出时没有写名称和编号的，看不出来。"
        "财政的运转经费累计到账少于计划的，列为没有比对。"
    )
    why = N_("账外的钱没有人审核，怎么花的也不会公开。")
    innocent = N_("乡镇直接付给了施工单位或农户；记在了别的季度；摘要写的是另一个名称。")
    look_at = N_("拨款单位的凭证、捐款收据和银行流水。")
    needs = (LEDGER,)
    also_reads = (
        "meeting",
        "special_funds",
        "donations",
        "relief_funds",
        "operating_funds",
        "assist_government",
    )
    sums = (kinds.GRANT, kinds.RUNNING_COSTS, kinds.GIFT)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield the missing sums, and name what was spent unstated or came short of the plan."""
        yield from super().find(books)
        reason = _("有的拨款或捐款表里还有结余，账上写着它的支出却比「使用」多，不知道钱还在不在。")
        yield from self.unproved(books, reason, self._spent_unstated(books))
        short: dict[tuple[str, str], tuple[Row, Decimal]] = {}
        for row in books.rows("operating_funds"):
            if row.text("来源") == "财政" and (planned := row.number("计划拨付")) is not None:
                key = row.text("主体"), row.role("lead")
                first, gap = short.pop(key, (row, kinds.ZERO))
                if gap := gap + planned - (row.number("实际到账") or 0):
                    short[key] = first, gap
        reason = _("有的运转经费「实际到账」少于「计划拨付」，是还没有拨，还是拨了没有记，要问拨款单位。")
        yield from self.unproved(books, reason, [one for one in short.values() if one[1] >= self.least])

    def _spent_unstated(self, books: Books) -> list[tuple[Row, Decimal | None]]:
        return [row for rows in spent_unstated(books) if (rows[0][1] or 0) >= self.least for row in rows]

    def _told_apart(self, books: Books) -> Collection[LedgerEntry]:
        rows = {row for row, _amount in self._spent_unstated(books)}
        return {entry for entry in (books.payments if rows else ()) if entry.row in rows}


class ProjectPaymentNotBooked(Unbooked):
    """What a project was paid is not in the ledger."""

    name = "project-payment-not-booked"
    kind = N_("坐收坐支、公款私存")
    title = N_("工程已付的钱，账上没有")
    question = N_("这笔工程款是用哪里的钱付的？")
    rule = N_(
        "工程的「已付」，比开工以来账上找到的付款多 {least} 元以上。写着设计费、监理费、押金、利息的，"
        "有项目号也不算工程款。一项工程只看最新的一行。写着由上级直接支付、资金来源或专项资金表也相符的，"
        "列为没有比对。"
    )
    why = N_("付了钱而账上没有，要么用的是账外的钱，要么施工单位并没有拿到。")
    innocent = N_("上级直接付给了施工单位；开工前很久就预付了；把还欠的质量保证金也算成了已付。")
    look_at = N_("施工单位的收款记录和付款单位的凭证。")
    needs = (LEDGER, "projects")
    sums = (kinds.WORKS,)
