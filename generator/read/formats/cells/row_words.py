"""Guesses a row's kind from keywords; arithmetic can overrule the guess."""

from __future__ import annotations

from enum import StrEnum
from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.cells.normalise_label import normalise_label


class Role(StrEnum):
    """The function of a row with figures in its table."""

    ENTRY = "entry"
    OPENING = "opening"
    CLOSING = "closing"
    BALANCE = "balance"  # an opening or a closing: its place decides
    TOTAL = "total"
    PART = "part"  # 其中: explains the row above
    CARRIED = "carried"  # 承前页, 过次页
    OTHER = "other"  # 本年累计, or left out by the clerk


# The answers that a clerk can give about a row.
ANSWERS = {
    "记录": Role.ENTRY,
    "合计": Role.TOTAL,
    "期初": Role.OPENING,
    "期末": Role.CLOSING,
    "其中": Role.PART,
    "不收": Role.OTHER,
}
# The command line accepts these too. Saved answers and the desk use only the Chinese words.
ENGLISH_ANSWERS = {
    "entry": Role.ENTRY,
    "total": Role.TOTAL,
    "opening": Role.OPENING,
    "closing": Role.CLOSING,
    "part": Role.PART,
    "skip": Role.OTHER,
}
_LONGEST_LABEL = 20
_USUAL_OPENING = "上月结转"
_USUAL_CLOSING = "本月结余"
_BY_USUAL_LABEL = {_USUAL_OPENING: Role.OPENING, _USUAL_CLOSING: Role.CLOSING}
# Verbs that begin an entry, such as 收 (received) and 付 (paid). Nouns such as 收入 (income) are excluded.
_INCOME_VERB = lazy_regex(r"收(?![入支款付购])|存入")
_EXPENSE_VERB = lazy_regex(r"付(?!款|出)|支付|购|买|报销|发放|缴纳")
_VERB = lazy_regex(
    rf"{_INCOME_VERB.pattern}|{_EXPENSE_VERB.pattern}|缴|交|发(?!生)|拨|退|还|结[算清息]|提取|收购"
)
_SCHEME = lazy_regex(
    "(?i)[补贴助偿奖金费保款养]|计划|改造|退耕|subsid|allowance|grant|pension|pay|compensat|assist|benefit|relief"
)
_PAYMENT = lazy_regex(r"费|款$|工资|补[贴助]|利息|结息|租金|报酬|收益|.收入$|捐|慰问|维修|分红|备用金")
_BALANCE = MeaningWords("balance")
_OPENING = MeaningWords("opening")
_CLOSING = MeaningWords("closing")
_EARLIER = MeaningWords("earlier")
_RECEIPT = MeaningWords("receipt")
_TOTAL = MeaningWords("total")
_EVERYONE = MeaningWords("everyone")
# Abbreviations that name a balance only at the end of a label, or as the whole of one.
_SHORT_BALANCE = lazy_regex(
    r"(?:^|[月期季年页初底末份度账])转来|余$|(?<![转缴取])存$|^(?:期|月|年)[初末底]数?$|^[承接]?上[月期季]$"
)
# Cash or deposits: as a row's whole label, this names a balance.
_CASH_OR_DEPOSIT = lazy_regex(r"(?<!定期)存款$|^(?:[月期年][末底])?现金$|库存现金$|^存(?:信用社|银行|农商)")
SIGNATURE = lazy_regex(
    r".{0,20}(?:盖章|公章|签章|签字)\)?:?|(?:[12][0-9]{3})年[0-9]{1,2}月[0-9]{1,2}日"
    r"|.{2,20}(?:村|社区|村委会|居委会|委员会|监委会|合作社|人民政府|办事处|小组)"
)
# Words that say when and where a balance is held. A label with any other word may be an entry's.
_BALANCE_WORDS = lazy_regex(
    r"余额|结[余存转]|滚存|转[来入]|现金|银行|存[款折]|库存|账[面上户]|金额|资金|还剩|截[至止]|[0-9一二三四五六七八九十]"
    r"|[承接上下前本当个月期季年页份度日初末底数剩余的钱():]"
)
_PERIOD_WORDS = {"month": "月", "quarter": "季", "year": "年"}
_LATER = lazy_regex(r"本|末|底|下|当|现有|截")
_MONTH = lazy_regex(r"([0-9]{1,2})月")
# A cumulative sum, such as 本年累计 (year to date) or 1-9月累计.
_YEAR_TO_DATE = lazy_regex(
    r"(?:年|季|历).{0,4}累计|年初[至到]|年累|^本?年计|月累计.*年|[0-9][-—~至][0-9]+月累计"
)
_SIDES = ("收入", "支出", "开支")
_SHORT_TOTAL = lazy_regex(rf"[月日页]计$|[月日]结$|^(?:本|当)?[月期]?共?(?:{'|'.join(_SIDES)})$")
_CONJUNCTION = lazy_regex("[及和与加含、+]")
_OF_WHICH = lazy_regex(r"[(]?(?:其中|内含)")
_GRAND_TOTAL = lazy_regex(r"(?:本[月期季表]|全[村月]|总)?(?:收入|支出|收支|发生额)?[合总共]计(?:\(.*\))?:?")
_AROUND_NAME = lazy_regex(
    r"^(?:以[上下]|[一二三四五六七八九十][、.])|(?:金额|余额)?[小合总共]计(?:金额)?|[():]"
)
# Words that say which figures or which days are added up, and nothing of the rows.
_SUM_WORDS = lazy_regex(
    r"第?[0-9一二三四五六七八九十.~至-]+(?:月份?|季度?|年度?|[日号页户人笔项名批])|[本当全各][月期季年页日表村组社镇]度?"
    r"|[上中下]旬|发生额?|收[入支款]|支出|开支|付款|金额|[余总]额|结余|面积|补[贴助]|[实已]?发放?|人民币|[大小]写|累计"
    r"|[零壹贰叁肆伍陆柒捌玖拾佰仟万亿元圆角分整共及和的计月¥￥0-9.,—/-]"
)


def may_hold_total(text: str) -> bool:
    """Return whether ``text``, which may be a whole column, can hold a total's label; a cheap prefilter."""
    return "计" in text or "总" in text or "共" in text or "全村" in text or "全组" in text


def may_combine_accounts(label: str) -> bool:
    """Return whether a label is worded as a sum or a list, as 现金及存款 is and 现金余额 is not."""
    return may_hold_total(label) or bool(_CONJUNCTION.search(label))


def total_name(text: str) -> str:
    """Return what a total's label calls its rows: 应付款 of 应付款合计, and "" of 本月收入合计."""
    words = _AROUND_NAME.sub("", text)
    return words if without_sum_words(words) else ""


def without_sum_words(name: str) -> str:
    """Return a total's name without the words for its figures and days: 现金 of 10月现金收入."""
    return _SUM_WORDS.sub("", name)


def answer_word(role: Role) -> str:
    """Return the word with which a clerk gives a row this role."""
    return next((word for word, meant in ANSWERS.items() if meant is role), "期末")


@lru_cache(maxsize=4096)
def proposed_role(text: str, month: int | None = None) -> Role | None:
    """Return the role that a label's words suggest in a table of ``month``; None for an entry's words.

    English words are found only if ``text`` still has its spaces.
    """
    label = normalise_label(text)
    if _OF_WHICH.match(label):
        return Role.PART
    if _VERB.match(label):
        return None
    if role := _balance_by_words(text, month):
        return role
    if _count_words(text) > _LONGEST_LABEL:
        return None
    if _YEAR_TO_DATE.search(label):
        return Role.OTHER
    is_total = _TOTAL.find(text) or _EVERYONE.is_all_of(text) or _SHORT_TOTAL.search(label)
    return Role.TOTAL if is_total else None


def _balance_by_words(text: str, month: int | None) -> Role | None:
    label = normalise_label(text)
    words = _BALANCE.find(text) or _OPENING.find_at_start(text) or _CLOSING.find_at_start(text)
    if words and words.isascii():
        # These words are common in entries too, as in "Balance of the pond lease".
        return None if _RECEIPT.find(text) else Role.BALANCE
    if len(label) > _LONGEST_LABEL:
        return None
    is_cash = _CASH_OR_DEPOSIT.search(label) and not label.startswith(("转", "取"))
    # 上月底账面 says only when and where the money was.
    is_dated_place = len(label) > 3 and not _BALANCE_WORDS.sub("", label) and _speaks_of_earlier(label)
    if words or is_cash or is_dated_place or _SHORT_BALANCE.search(label):
        return _balance_role(label, month)
    return None


def _count_words(text: str) -> int:
    """Return the length of a text, in which each Chinese character counts as a word."""
    return sum(1 if word.isascii() else len(word) for word in text.split())


def _speaks_of_earlier(text: str) -> bool:
    return bool(_EARLIER.find(text)) or text.startswith(("承", "接"))


def is_running_total(label: str) -> bool:
    """Return whether a label names a sum that includes earlier periods and this one."""
    is_earlier = _EARLIER.find_at_start(label) or label.startswith(("承", "接"))
    return _YEAR_TO_DATE.search(label) is not None and not is_earlier


@lru_cache(maxsize=4096)
def balance_role(label: str) -> Role | None:
    """Return the role of a label that names a balance and nothing else, such as 上月结转; else None."""
    if len(label) > _LONGEST_LABEL:
        return None
    if _BALANCE_WORDS.sub("", label):
        return _BY_USUAL_LABEL.get(usual_balance_label(label))
    if not (_BALANCE.find(label) or _SHORT_BALANCE.search(label)):
        return None
    # 9月底余额 opens October and closes September.
    return Role.BALANCE if _MONTH.search(label) else _balance_role(label, None)


def usual_balance_label(text: str) -> str:
    """Return the usual Chinese label for a text that only names the opening or closing balance; else ""."""
    if _OPENING.is_all_of(text):
        return _USUAL_OPENING
    return _USUAL_CLOSING if _CLOSING.is_all_of(text) else ""


def _balance_role(label: str, month: int | None) -> Role:
    named = _MONTH.search(label)
    # In 10月收支上月结转, the month belongs to the title, and the later words describe the balance.
    is_of_month = named and not _EARLIER.find(label[named.end() :].replace("前", ""))
    if named and is_of_month and month is not None and "初" not in label and "1日" not in label:
        return Role.CLOSING if int(named[1]) == month else Role.OPENING
    if _speaks_of_earlier(label):
        return Role.OPENING
    return Role.CLOSING if _LATER.search(label) else Role.BALANCE


def period_kind_in(label: str) -> str:
    """Return the shortest kind of period that a label mentions, such as "year" for 上年结转; "" if none."""
    return next((kind for kind, word in _PERIOD_WORDS.items() if word in label or kind in label.lower()), "")


def sounds_like_payment(label: str) -> bool:
    """Return whether a label has the words of a single receipt or payment."""
    return bool(_VERB.match(label) or _PAYMENT.search(label))


def explains_receipt(text: str) -> bool:
    """Return whether a text says what money was received for, and does not speak of money held before."""
    if _BALANCE.find(text) or _OPENING.find_at_start(text):
        return False
    return bool(_INCOME_VERB.match(text) or (_RECEIPT.find(text) and not _EARLIER.find(text)))


def says_only_money(label: str) -> bool:
    """Return whether a label sounds like a payment only because it ends with 款 (money)."""
    return label.endswith("款") and not sounds_like_payment(label[:-1])


def names_a_scheme(label: str) -> bool:
    """Return whether a label has the words of a subsidy or of relief."""
    return _SCHEME.search(label) is not None


def side_by_verb(label: str) -> str:
    """Return "income" for 收承包费, "expense" for 付电费, else ""."""
    if _INCOME_VERB.match(label):
        return "income"
    return "expense" if _EXPENSE_VERB.match(label) else ""


def speaks_of_all(label: str) -> bool:
    """Return whether a total's label claims the whole table, as 本月合计 does and 小计 does not."""
    return _GRAND_TOTAL.fullmatch(label) is not None


def names_only_a_side(label: str) -> bool:
    """Return whether a label says only that its money came in or went out."""
    return label in _SIDES


def may_name_an_opening(label: str) -> bool:
    """Return whether a label speaks of a balance or of an earlier time."""
    return proposed_role(label) in (Role.OPENING, Role.CLOSING, Role.BALANCE) or _speaks_of_earlier(label)


def names_only_a_sum(label: str) -> bool:
    """Return whether a label says that its row is a total, and nothing of what for: 月结, not 电费合计."""
    if proposed_role(label) not in (Role.TOTAL, Role.OTHER):
        return False
    name = _SHORT_TOTAL.sub("", _AROUND_NAME.sub("", label))
    return not without_sum_words(_TOTAL.removed_from(name).replace(" ", ""))


def names_only_a_balance(label: str) -> bool:
    """Return whether a label says that its row is a balance, and nothing else: 库存现金, not 上缴结余."""
    is_balance = proposed_role(label) in (Role.OPENING, Role.CLOSING, Role.BALANCE)
    return is_balance and not _BALANCE_WORDS.sub("", label)
