"""Reports rows whose status, note or description says that the money was not paid.

A state is a payment's status, such as 已发放 (paid) or 退回 (returned). ``draft`` is the column mapping in
progress; ``vocabulary.sides`` is set for ledgers, and the role ``lead`` is a transaction's summary.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from decimal import Decimal

from generator._internal.formats.cells.amounts import is_nothing
from generator._internal.formats.cells.quoting import quoted_heading, typed
from generator._internal.messages import _
from generator._internal.system.lazy_regex import lazy_regex
from generator._internal.tables.cell_findings import answer_address
from generator._internal.tables.columns.column_plan import BlockDraft
from generator._internal.tables.columns.unpaid_rows import CALLED_VOID, OF_OTHER_MONEY, UNBOOKED
from generator._internal.tables.heading.header_rows import HeadingLabel

_PAYING = "(?:发放|支付|打款|打卡|到[账帐]|领取|兑付|交易|入账|付款|转账|汇款|代发|拨付|结算|审核|处理)"
_GRANTING = "(?:批准?|准予|同意|通过|符合|合格|属实|认定|享受|纳入|救助|受理)"
_REFUSED = lazy_regex(
    rf"(?:[不未没待][予获能有经]?|无法|暂缓)(?:审[批核]?|复核)?{_GRANTING}|待审|审[批核]中|否决|驳回|拒绝"
)
_FAILED = lazy_regex(
    rf"(?:^|(?<=[,;。(:]))(?:银行)?(?:已经?|被|暂)?(?:{_PAYING}?(?:失败|不成功|未成功|异常|未通过|不通过)|作废|退[回汇票]|停发|缓发|暂[停缓]{_PAYING}?"
    rf"|取消(?:资格|发放)?|撤销|冲正|驳回|[未待不](?:予?{_PAYING}|[发付领]))(?=$|[,(:;。])"
)
# Words that say so anywhere in a remark on a person, and as a clause of a remark in a ledger.
_UNPAID = re.compile(
    r"(?:[未没]有?能?|无法|暂不)(?:发放|支付|打[款卡]|到[账帐]|领取?|兑付|发(?![生现])|付)|退[回汇票]|(?:发放|打[款卡]|转账|代发)失败"
    r"|(?:下个?[月季期次批]度?|待|另行|以后)再?(?:一并)?[补重]?发放?|停发|缓发|(?:^|(?<=[,;。(已起]))(?:退出|停保|取消|清退)"
    r"|(?:停止|不再|不予)(?:发放?|享受|补贴)|去世|死亡|[已亡病]故|迁出|注销|放弃"
)
_FIGURE = r"([0-9]+(?:\.[0-9]+)?)"
_PAID = lazy_regex(rf"实际?[发付领]放?:?{_FIGURE}(?:元|$|[,;。)](?![0-9]))")
_MONTHLY = lazy_regex(rf"(?:每人?月|月标准):?{_FIGURE}元?|{_FIGURE}元?/(?:人[/·.]?)?月")
_EACH_MONTH = lazy_regex("(?:每月|/月|月标准)(?![^,;。]*[0-9])")
_DONE = lazy_regex(
    rf"(?:已经?)?{_PAYING}?(?:成功|完成|完毕|正常|通过|是|√|✓|有效)|已(?:{_PAYING}|[发付领审]|[记过复][账核])"
    rf"|(?:情况属实,?|已|拟)?(?:审[批核])?{_GRANTING}[^不未没待]*"
)
_STATUS_HEADING = lazy_regex(
    rf"(?:状态|结果)$|{_PAYING}(?:情况|标[志识记]|进度|与?否)|是否已?(?:{_PAYING}|[发付领]|成功|有效)"
    rf"|(?:意见|结论)$|是否{_GRANTING}"
)
# Under these a mark or any word at all says that something is wrong.
_FAILURE_HEADING = lazy_regex(
    "作废|冲正|抹账|(?:失败|退回|未发放?|停发)原因|^[未没](?:领取?|发放?|到[账帐]|付)$"
)
_PERSONAL_STATUS_HEADING = lazy_regex("婚姻|就业|健康|身体|参保|政治|户|居住|在校")
_REVERSAL = lazy_regex("退[回汇票]|冲正")
# What ends an asset or a contract, in a column of states or in a remark.
DISPOSED = "出售|[变拍]卖|报废|处置|核销|下账|解除|终止"
_ENDED = f"(?:[结还付]清|{DISPOSED})"
_WHETHER_SETTLED, _SETTLED = lazy_regex(f"是否已?{_ENDED}"), lazy_regex(f"(?:^|已经?){_ENDED}")
_SUM = lazy_regex(
    rf"(?<![年0-9.])(?<!年度)(?<!累计)(?:(?:[一总]?共计?|[合总]计|总额):?{_FIGURE}(?:元|$|[,;。)]))"
)
_NO = ("否", "×", "✗", "N", "未")
_LONGEST_STATE = 6


def report_states(draft: BlockDraft, label: HeadingLabel, code: str = "sheet-state") -> bool:
    """Report each entry whose state contradicts its payment; return whether there is one."""
    if not draft.is_of_payments and not draft.vocabulary.sides:
        return False
    texts = draft.cells.texts(label)
    states = {text: match[0] for text in set(texts.values()) if (match := _FAILED.search(text))}
    if draft.vocabulary.sides and any(column.index == label.column for column in draft.columns):
        states = {}  # 退回 in a ledger's remark is what the entry is for
    unpaid_pattern = UNBOOKED if draft.vocabulary.sides else _UNPAID
    for text in set(texts.values()) - set(states):
        if (
            (draft.is_of_payments and (match := _REFUSED.search(text)))
            or ((match := unpaid_pattern.search(text)) and not OF_OTHER_MONEY.search(text))
            or (draft.vocabulary.sides and (match := CALLED_VOID.search(text)))
        ):
            states[text] = match[0]
    blank: list[int] = []
    if _FAILURE_HEADING.search(label.text):
        states = {text: text for text in texts.values() if text not in (*_NO, "0", "正常")} | states
    elif _holds_states(draft, label):
        states = {text: text for text in _unusual(texts)} | states
        blank = _blank_among_paid(draft, texts)
    found = {row: states[text] for row, text in texts.items() if text in states} | dict.fromkeys(blank, "")
    differing = {row: stated for row, stated in _other_amounts(draft, texts).items() if row not in found}
    found = dict(sorted((found | differing).items())) if differing else found
    if draft.in_role("balance") is not None:
        # Money that came back, or a reversal, moved the balance like any other entry.
        found = {row: state for row, state in found.items() if not _REVERSAL.search(state)}
    if not found:
        return False
    money = [other_label for role in ("amount", "income", "expense") if (other_label := draft.in_role(role))]
    rows = [
        r for r in found if r not in draft.plan.passed and any(draft.cells.figures(m).get(r) for m in money)
    ]
    # The heading of a status column is not a person's name, so it may be quoted.
    heading = draft.heading(label) if draft.reporter.hides(label.text) else quoted_heading(label.text)
    for row in rows:
        if row in draft.answers.answered:
            continue
        message_args = {"heading": heading, "typed": typed(heading), "state": _quoted(draft, found[row])}
        message_args["cell"] = answer_address(draft.reporter.sheet, row, label.column)
        row_code = "sheet-paid-differs" if row in differing else code
        draft.report(row_code, row, label.column, **message_args)
    return bool(rows)


def _holds_states(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column says how each payment stands: by its heading, or by 同意 in most rows."""
    if _STATUS_HEADING.search(label.text) and not _PERSONAL_STATUS_HEADING.search(label.text):
        return True
    texts = draft.cells.texts(label).values()
    done_count = sum(len(text) > 1 and text != "正常" and _DONE.fullmatch(text) is not None for text in texts)
    return label in draft.unplaced and 2 * done_count >= len(texts) > 0


def is_done(text: str) -> bool:
    """Return whether a remark only says that all is well: 已发放, 正常, 无."""
    return is_nothing(text) or _DONE.fullmatch(text) is not None


def says_settled(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column of a register says that some rows are settled, sold or ended."""
    texts = set(draft.cells.texts(label).values())
    if _WHETHER_SETTLED.search(label.text):
        return bool(texts - {*_NO, "未结清", "未还清"})
    return any(map(_SETTLED.search, texts))


def _other_amounts(draft: BlockDraft, texts: Mapping[int, str]) -> dict[int, str]:
    """Return the remarks of a list that say that another amount than the row's was paid.

    They are 实发400元 or 共400元 beside another amount, and in a list of several months 每月, or 每月150元
    beside 150.
    """
    amount = draft.in_role("amount") if draft.is_of_payments else None
    figures, span = draft.cells.figures(amount) if amount else {}, draft.span
    spans_months = span is not None and span[0].month != span[1].month
    found = {}
    for row in texts.keys() & figures.keys():
        paid, monthly = _PAID.search(texts[row]), _MONTHLY.search(texts[row]) if spans_months else None
        if paid and Decimal(paid[1]) != figures[row]:
            found[row] = paid[0]
        elif (whole := _SUM.search(texts[row])) and Decimal(whole[1]) != figures[row]:
            found[row] = whole[0]
        elif monthly and Decimal(monthly[1] or monthly[2]) == figures[row]:
            found[row] = monthly[0]
        elif spans_months and not monthly and (bare := _EACH_MONTH.search(texts[row])):
            found[row] = bare[0]
    return found


def _blank_among_paid(draft: BlockDraft, texts: Mapping[int, str]) -> list[int]:
    """Return the few persons without a state, in a list that says of most that they were paid."""
    amount = draft.in_role("amount") if draft.is_of_payments else None
    figures = draft.cells.figures(amount) if amount else {}
    paid = sum(_DONE.fullmatch(text) is not None for text in texts.values())
    blank, section_sum, whole = [], Decimal(0), Decimal(0)
    amount_counts = Counter(figure for row, figure in figures.items() if row in texts)
    stated = sum(amount_counts.elements())
    for row, figure in figures.items():
        if row in texts:
            section_sum, whole = section_sum + figure, whole + figure
            continue
        # A total or a subtotal, by whatever name, has no state either.
        if figure in amount_counts or figure not in (section_sum, whole, stated):
            blank.append(row)
        section_sum = Decimal(0)
    return blank if len(blank) < paid else []


def _unusual(texts: Mapping[int, str]) -> list[str]:
    """Return the states that say no, or differ from that of most rows without saying that all is well."""
    counts = Counter(texts.values())
    others = [text for text, _count in counts.most_common() if not _DONE.fullmatch(text)]
    has_usual = len(others) == len(counts) and bool(others) and others[0] not in _NO
    return others[1:] if has_usual else others


def _quoted(draft: BlockDraft, state: str) -> str:
    """Return a state as a finding may quote it: a longer text may say who fetched the money, or why not."""
    if not state:
        return _("（空）")
    is_plain = len(state) <= _LONGEST_STATE and (
        _FAILED.match(state) or _UNPAID.match(state) or "代" not in state
    )
    return state if is_plain and not draft.reporter.hides(state) else draft.reporter.shown(state)
