"""The red flag on a project's price that went to another party than its builder."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.audit.flags.income.linked import joint_links, likely_note, subject_of_row
from generator._internal.audit.flags.income.other_hands import is_recorded, receiver_of
from generator._internal.audit.flags.payments.likeness import total_of
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.named_party import (
    has_same_body,
    is_another,
    is_go_between,
    payees_named,
)
from generator._internal.checks.books.other_money import INPUTS
from generator._internal.checks.books.parties import is_ours, parties_of
from generator._internal.checks.books.phrases.other_names import has_party, party_in
from generator._internal.checks.books.phrases.party_cells import has_aside
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.sameness import Sameness, own_trades, same_party, sameness
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.books.wording import party_of, plain
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared


class PaidToOther(RedFlag):
    """The ledger paid a project's price to a party that the table does not have as its builder."""

    name = "paid-to-other"
    kind = N_("中标的不是施工的")
    title = N_("工程款没有付给施工单位")
    question = N_("收款的一方和施工单位是什么关系？有没有委托收款的手续？")
    rule = N_(
        "账上一项工程的付款，收款方不是工程表里的施工单位。收款方看不公开的目录里记的对方；没有记的，"
        "看摘要里「付」「给」后面的单位名称，或者工程名称前面三个字的人名；都看不出的不查。"
        "字号相同、名称里多了劳务、装饰、建材的是另一家；只差地名和「有限公司」之类的是同一家。"
        "列为没有比对的：摘要写着工资、材料、机械、税或设计监理费的，经财政所、银行或本村转付的，"
        "工程表的备注里写到了收款方的，名称相近的，括号里另写着人或单位的，"
        "只凭金额对到工程上的，和超出「已付」又没有写项目号的。"
        "写着由别人代领、代收的，那个人算收款方。没有写施工单位的不查。"
    )
    why = N_("表上写的是中选的单位，钱却给了别人，真正做的人可能是借了别人的资质。")
    innocent = N_("施工单位委托别人收款；收款的是施工队的负责人；村里代付工资或材料款。")
    look_at = N_("合同上的收款账户、委托收款的函、发票的开票方和银行回单。")
    needs = (LEDGER, "projects")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project of which others got a part."""
        doubtful: list[LedgerEntry] = []
        for link in books.once(joint_links):
            builders = [one.party for one in link.sums]
            if link.stated.kind is not kinds.WORKS or not all(map(has_party, link.sums)):
                continue
            asked: list[LedgerEntry] = []
            names = [one.name for one in link.sums]
            notes = plain("".join(map(kinds.note_of, link.rows)))
            for entry in link.all_entries:
                payee = receiver_of(books, entry, link.sums) or party_in(entry.summary, *names)
                if not payee or any(_is_builder(payee, one) for one in builders):
                    continue
                is_plain = all(_is_other_firm(payee, one) for one in builders)
                is_passed_on = is_go_between(payee) or is_ours(books, payee) or party_of(payee) in notes
                is_input = any(word not in "".join(names) for word in INPUTS.findall(entry.summary))
                is_weak = entry in link.likely and (link.is_weak or entry not in link.entries)
                is_asked = is_plain and payees_named(payee) and not (is_passed_on or is_input or is_weak)
                # Two characters of a summary are too few to be sure of a name.
                is_asked = is_asked and (len(payee) > 2 or payee == parties_of(books, entry).payee)
                (asked if is_asked else doubtful).append(entry)
            if asked:
                is_likely = not link.likely.isdisjoint(asked)
                message = _("{row}的工程款，账上有 {count} 笔、共 {amount} 元，收款方不是表里的施工单位。")
                message = message.format(
                    row=title_of_rows(link.rows), count=len(asked), amount=money(total_of(asked))
                )
                is_read = not all(is_recorded(books, entry, link.sums) for entry in asked)
                message += _("收款方是从摘要里读的，可能读错。") if is_read else ""
                yield self.flag(
                    [*(entry.row for entry in asked), *link.rows],
                    total_of(asked),
                    message + likely_note(is_likely),
                    subject=subject_of_row(link.stated),
                    is_likely=is_likely or is_read,
                )
        reason = _("有的工程款，收款方和施工单位写得不一样；可能是代付工资、材料款或转付，无法核对。")
        yield from self.unproved(books, reason, [(entry.row, entry.amount) for entry in doubtful])


def _is_builder(payee: str, builder: str) -> bool:
    return same_party(payee, builder) and has_same_body(payee, builder) and not has_aside(payee, builder)


def _is_other_firm(payee: str, builder: str) -> bool:
    """Return whether ``payee`` is plainly not the builder; one that lacks its trade may be only shortened."""
    if own_trades(payee) - own_trades(builder):
        return True
    return sameness(payee, builder) is Sameness.OTHER and is_another(payee, builder)
