"""Tells from an entry's words whether it lends money, or pays it ahead."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache

from generator._internal.audit.flags.payments.likeness import NEIGHBOURS
from generator._internal.checks.books.named_party import is_for_many
from generator._internal.checks.books.negation import accomplished
from generator._internal.checks.books.phrases.named_fees import fees_in
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, plain, subject_of
from generator._internal.system.lazy_regex import lazy_regex

# Any 借 is a loan, unless it is part of another word, or what is paid is the hire of a thing.
_LENT = (
    "(?<!租)借(?![调阅读道鉴助宿方入]|记卡|(?![支款给出予])[^,;]*(?:租金|使用费|场地|台班|补偿)"
    "|用(?![^,;]*(?:经费|差旅|[资现]金))[^,;]*(?:费|工资|补[贴助]))[支款给出用予]?"
)
ADVANCE = lazy_regex(
    f"[预暂出挪]借|{_LENT}|贷[给予]|预[支领]|暂[付支领]|周转|往来款|备用[金款]|回来再?报[销账]"
    "|^垫[付支缴交资]|代垫|^[为替代帮给](?!村[里上委集]|集体)[^,;]{1,12}垫(?:[付支缴交资]|\\w+[费款])"
    "|(?<![优首率])先(?:[支领](?![付持援出导])|行?[支付拨].*(?:结算|报[销账]|多退))"
    "|(?:预[付拨]|先[付拨])[^,;]*(?:经费|考察|学习|差旅|活动|招商)"
)
# A remark tells of a loan where it says what the payment is, not where the money for it came from.
_NOTED = lazy_regex(
    "(?:^|[,;。])(?![^,;。]*(?:来源|[向从由]|支付|列支|本[金息]))"
    "(?:(?:此款)?[系属为]?(?:个人|临时)?[续再又]?借|[^,;。]*(?:[暂续出]借|借[支给]|预支))"
)
_AWAITED = lazy_regex(r"待\w{0,4}(?:归还|收回|扣回)")
_TIME = r"[年月季][底末内]|[秋麦收]后|开春|[明次]年|下个?[月周]|到期|[\d一二两三四五六十半]+个?[月日天号年周]"
# A clause that is nothing but a term for giving back, and any words that promise it.
_TERM = lazy_regex(
    f"(?:^|[,;(])(?:此款|本人)?(?:约定|承诺|答应|说好)?[于在]?(?:{_TIME})+[以之]?[前后内]?再?(?:全部|一次性?)?"
    "(?:[归偿]还|还[款回]?)给?(?:村[里上委]?|村?集体)?(?=$|[,;。)])"
)
_TO_COME_BACK = lazy_regex(
    f"(?:{_TIME}|[后就再]|承诺|约定|答应)[^,;已]{{0,4}}?(?:[归偿退]还|[退收扣]回|还(?=$|[,;。)给回款清钱村集]))"
    "|[需须应要]归还|还给?(?:村里|村?集体)"
)
_MONEY = lazy_regex("(?:款|钱|资金|现金)$")
# Here the village may be the one who owes, or a thing may be what goes back.
_FOR_GOODS = lazy_regex("[货欠尾余贷]款|工程|材料|押金|保证金|租|^[付支]*[购买]")
# Either side may have signed for a debt; money that is only drawn, for nothing named, is the payee's.
SIGNED_FOR = lazy_regex("[借欠][条据]")
_DRAWN = lazy_regex("[支领取拿用](?:款|钱|现金?)$")
# The noun for a loan, and then a fee with no verb between: 借款担保费, not 借款交学费.
_LOAN_AS_TOPIC = lazy_regex("(?<![暂预出挪])借款(?!.*(?:用于|[交缴付作给垫借支]|差旅))")
_PREPAID = lazy_regex("预[付拨]|(?<![优首率])先[付拨]")
# A settlement that is only promised.
_LATER = lazy_regex(
    "(?:[,;(]|先行?[支付拨领])[^,;]*?(?:后|待|再|回来|(?<![临暂同])时|从[^,;]*扣|下月|[年月]底|约定|据实|凭票|多退)[^;]*"
)
# What follows 借给, and a loan's purpose and interest in a clause of their own, are its terms.
_LENT_TO = lazy_regex("^[付支]?(?:[借贷][给予]|出借)(?!本?村(?!民)|集体)")
_TERMS = lazy_regex("结算款|(?:用于|[,;(][^,;]*息)[^,;]*")
# The account that a payment is booked to, which may hold a loan or anything else that is owed.
RECEIVABLE = lazy_regex("其[他它]应收|内部往来")
# What a payment says of its own return, which only another entry can show.
_CAME_BACK = lazy_regex(r"(?:已|[\d一二两三四五六十半]+个?[月日天号年][内前后])[^,;()]*")
RETURN = lazy_regex("还(?![没未不欠要需有])|偿|[退收交缴转]回|退|冲|核销|结[算清]|报[销账]|抵扣|扣回")
NO_ADVANCE = accomplished(f"利息|付息|周转[箱筐房]|{RETURN.pattern}")
_DRAWS = lazy_regex("(?<![认招引带本首率要])领(?![导域队])[取用]?|支取|[提取]现金?|拿")
_ACCOUNT = "(?:报[销账帐]|核销|销账)"
# An account that is still to be given.
_UNACCOUNTED = lazy_regex(
    f"多退少补|(?:后|再|(?<![接招])待|未|没有?|回来)\\w{{0,4}}?{_ACCOUNT}|(?:票据?|单据)[后待]补|[后待]补发?票"
)
# Works are settled later too, so 结算 and 凭票 tell only of money that was drawn or handed out.
_TO_ACCOUNT = lazy_regex(
    f"(?:事(?=后)|[尚暂还](?=[未没]))?(?:(?:后|再|待|回来|[年月]底|凭发?票据?|据实)\\w{{0,2}}?(?:{_ACCOUNT}|结算)"
    f"|{_UNACCOUNTED.pattern})"
)
_HANDED_OUT = lazy_regex("^支(?![付出])|经费|差旅|考察|招商|外出")
_WORKS = lazy_regex("验收|[竣完]工|(?:工程|进度|施工)[款费]")
_ACCOUNTED = lazy_regex(f"已\\w{{0,6}}?(?:{_ACCOUNT}|结[算清]|多退少补)")
_LENDING = lazy_regex(
    "预[支借领付拨]|[暂出挪续再又转拆]?借[支给出用予]?|暂[付支领]|周转金?|往来款|备用[金款]|[归偿退]?还|[退收交缴转]?回|[退冲]|核销|结[算清余]|报[销账]|剩余"
    "|(?:部分)?本[金息]|利息"
)
# What an advance is for, and when it is due. Any other word may be somebody's name.
_NO_BORROWER = lazy_regex(
    "差旅|出差|外出|考察|学习|培训|会议|会务|招商|引资|采购|购买|办公|用品|材料|物资|活动|工作|接待|招待|慰问|维修"
    "|防汛|抗旱|防火|护林|保洁|临时|日常|零星|村[务里部]|现金|资金|经费|费用|[年月][底内]|[付支领取款费待]|[\\W\\d]"
)


def names_nobody(text: str) -> bool:
    """Return whether ``text`` surely names no borrower, since it speaks only of lending and its purpose."""
    return not borrower_words(text)


def borrower_words(text: str) -> str:
    """Return the words of ``text`` that may name a borrower."""
    return _NO_BORROWER.sub("", _LENDING.sub("", _without_drawing(plain(text))))


@lru_cache(maxsize=8_192)
def own_words(summary: str) -> str:
    """Return whom or what a summary names, without the words for lending and returning."""
    return _LENDING.sub("", subject_of(_without_drawing(_TERM.sub("", plain(summary)))))


def _without_drawing(summary: str) -> str:
    rest, count = _TO_ACCOUNT.subn("", summary)
    return _DRAWS.sub("", rest) if count else summary


def is_lent_or_settled(entry: LedgerEntry) -> bool:
    """Return whether a summary speaks of an advance first and of settling after it, and may mean either."""
    lent = ADVANCE.search(entry.summary)
    after = NO_ADVANCE.search(entry.summary) if lent and "息" not in entry.summary else None
    return bool(lent and after and after.start() >= lent.end()) and not is_lent(entry)


def prepayments(books: Books) -> Iterator[LedgerEntry]:
    """Yield what was paid ahead for goods or works, and has neither a receipt nor a later payment."""
    payments = books.payments
    for at, entry in enumerate(payments):
        if _PREPAID.search(entry.summary) and not (is_lent(entry) or entry.row.receipts):
            later = payments[at + 1 : at + 20 * NEIGHBOURS]
            if not any(are_alike(entry.summary, one.summary) for one in later):
                yield entry


def is_lent(entry: LedgerEntry) -> bool:
    """Return whether a payment's summary makes it an advance, or its remark does and the summary lets it."""
    if is_advance(entry.summary) and not _is_fee_on_loan(entry.summary):
        return True
    if is_drawn(entry.summary, entry.remark) or _has_term(entry.summary, entry.remark):
        return True
    is_said = bool(entry.remark) and (
        is_noted(entry.remark) or bool(SIGNED_FOR.search(entry.remark) and _DRAWN.search(entry.summary))
    )
    return is_said and not NO_ADVANCE.search(plain(entry.summary))


@lru_cache(maxsize=8_192)
def _has_term(summary: str, remark: str) -> bool:
    """Return whether money that buys nothing is paid with a term for giving it back."""
    if "还" not in summary + remark or not _TERM.search(plain(f"{summary};{remark}")):
        return False
    rest = _TERM.sub("", plain(summary)).rstrip(")。")
    return bool(_MONEY.search(rest)) and not (_FOR_GOODS.search(rest) or NO_ADVANCE.search(rest))


@lru_cache(maxsize=8_192)
def is_to_come_back(summary: str, remark: str) -> bool:
    """Return whether a payment, itself no return, says that anything is to be given back."""
    text = plain(summary)
    return bool(_TO_COME_BACK.search(f"{text};{plain(remark)}")) and not NO_ADVANCE.search(
        _TO_COME_BACK.sub("", text)
    )


@lru_cache(maxsize=8_192)
def is_drawn(summary: str, remark: str) -> bool:
    """Return whether somebody draws money, and is to account for it later."""
    return bool(_DRAWS.search(summary)) and _awaits(_TO_ACCOUNT, summary, remark)


@lru_cache(maxsize=8_192)
def is_unaccounted(summary: str, remark: str) -> bool:
    """Return whether a payment, whoever got it, is still to be accounted for."""
    is_handed_out = _HANDED_OUT.search(summary) and not _WORKS.search(summary + remark)
    return _awaits(_TO_ACCOUNT if is_handed_out else _UNACCOUNTED, summary, remark)


def _awaits(account: re.Pattern[str], summary: str, remark: str) -> bool:
    """Return whether the words promise an ``account``, and are not of pay or of one that was given."""
    text = plain(f"{summary};{remark}")
    if not account.search(text) or is_for_many(summary):
        return False
    return not (_ACCOUNTED.search(text) or NO_ADVANCE.search(_TO_ACCOUNT.sub("", text)))


@lru_cache(maxsize=8_192)
def is_noted(remark: str) -> bool:
    """Return whether a remark says that the payment is lent, or is to come back."""
    text = plain(remark)
    return bool(_AWAITED.search(text) or (is_advance(remark) and _NOTED.search(text)))


def _is_fee_on_loan(summary: str) -> bool:
    """Return whether a summary speaks of lending only to say what a fee is for."""
    fees, clauses = fees_in(summary)
    rest = [*clauses, *(_LOAN_AS_TOPIC.sub("", fee.before) + fee.ending for fee in fees)]
    return any(_LOAN_AS_TOPIC.search(fee.before) for fee in fees) and not any(map(ADVANCE.search, rest))


@lru_cache(maxsize=8_192)
def is_advance(summary: str) -> bool:
    """Return whether a text speaks of an advance, and not of its return or interest."""
    if _LENT_TO.search(plain(summary)):
        return True
    text = _LATER.sub("", plain(summary))
    if lent := ADVANCE.search(text):
        text = text[: lent.end()] + _CAME_BACK.sub("", _TERMS.sub("", text[lent.end() :]))
    return bool(ADVANCE.search(plain(summary))) and not NO_ADVANCE.search(text)
