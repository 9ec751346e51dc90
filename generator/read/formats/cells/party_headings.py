"""Recognises the headings under which a ledger names payees, handlers and approvers."""

from __future__ import annotations

from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import folded, plain_heading, without_brackets

# A heading names the other party (0), the handler (1), the approver (2), or the other party of only one side.
PAYEE = 3
PAYER = 4
# For each of these five parties, its position among the other party, the handler and the approver.
PLACES = (0, 1, 2, 0, 0)
# Beside a column of votes, this heading means a political party, and not a party to a payment.
POLITICAL_PARTY = "party"
# English has one word for the name of a person (姓名) and of a thing (名称).
ANY_NAME = "name"
_SIGNED = "(?:姓名|名称|全称|签字|签名|签章|审签|name)?"
_WHO = "(?:人|单位|方|户名)(?:[或/、及]?(?:单位|个人|人))?"
# A heading for both payees and payers, such as 收付款人.
_BOTH_SIDES = lazy_regex(
    f"(?=.*[收领])(?=.*[付交缴])[收领付交缴](?:款(?:人|单位|方)?)?或?[收领付交缴]款{_WHO}{_SIGNED}"
)
# The headings of each party; of several in one sheet, the earlier pattern counts first.
_HEADINGS = tuple(
    (party, lazy_regex(f"(?:{words}){_SIGNED}"))
    for party, words in (
        (PAYEE, f"收款{_WHO}|收款(?=签)|(?:支付|付款)对象"),
        (PAYEE, f"(?:领款|领取|借款){_WHO}|领款(?=签)"),
        (0, "对方(?:单位|户名|账户名)?(?:[或/、及]?个人)?|往来单位|供应商|供货(?:商|方|单位)|交易对[手方]"),
        (PAYER, "(?:付款|交款|缴款)(?:人|单位|方)"),
        (1, "(?:经办|经手|承办)(?:人员?|者)?"),
        (1, "报[销账帐]人"),
        (2, "(?:审批|批准|核准|签批)(?:人员?|者|领导)?|(?:领导|负责人|主任|书记)审批"),
        (PAYEE, "payee|paidto|recipient|beneficiary"),
        (0, "(?:counter|other)?party|vendor|supplier"),
        (PAYER, "payer|receivedfrom"),
        (1, "handler|handledby"),
        (2, "approver|(?:approved|authori[sz]ed)by"),
    )
)
_VILLAGER = lazy_regex(f"(?:姓名|户主|农户|(?:承[包租]|捐[款赠]|[交缴]费|受益)[人户]){_SIGNED}")
_JOINERS = lazy_regex("[()/、及和与或&]")


def party_headed(heading: str) -> tuple[int, int] | None:
    """Return the rank of a heading, and its party, an index of PLACES; None if it names no party."""
    is_two_sided = _BOTH_SIDES.fullmatch("".join(filter(str.isalnum, heading)))
    words = "对方" if is_two_sided else folded(without_brackets(heading)[0])
    return next(
        ((rank, party) for rank, (party, head) in enumerate(_HEADINGS) if head.fullmatch(words)), None
    )


@lru_cache(maxsize=1_024)
def names_private_party(heading: str) -> bool:
    """Return whether a heading, or a part of it, is of those who paid or were paid, and not of officials."""
    parties = map(party_headed, (heading, *_JOINERS.split(plain_heading(heading))))
    is_party = any(party and PLACES[party[1]] == 0 for party in parties)
    return is_party or _VILLAGER.fullmatch(without_brackets(heading)[0]) is not None
