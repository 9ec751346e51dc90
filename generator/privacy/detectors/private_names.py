"""Finds the names in a text that are not those of candidates or officials.

A name counts as private unless the words next to it state a public office. Somebody who pays a fine or earns
a wage acts too, so the wider test of ``analyse_text`` for people who act would not do.
"""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.privacy.detectors.analyse_text import every_name
from generator.privacy.detectors.named_facts import is_official_column
from generator.privacy.detectors.normalise import plain_text
from generator.privacy.detectors.officers import CHINESE_POSTS

# The patterns are for normalised text, which is in capitals.
_OFFICE = (
    f"{CHINESE_POSTS}|(?:监票|计票|唱票|经办|经手|批准|审批|审核|复核|证明|主持|记录|联系)人|"
    "CHAIR(?:MAN|WOMAN|PERSON)?|SECRETARY|TREASURER|ACCOUNTANT|BOOKKEEPER|CASHIER|CLERK|DIRECTOR|DEPUTY|"
    "LEADER|MAYOR|COUNCILLOR|OFFICER|AUDITOR|INSPECTOR|REVIEWER|APPROVER|HANDLER|WITNESS|SCRUTINEER|TELLER|"
    "CANDIDATE|REPRESENTATIVE|MEDIATOR|COMMITTEE MEMBER|CONTACT"
)
_OFFICIAL_ACT = (
    "审[核批定]|复核|批准|验收|监督|签发|制表|编制|经[办手]|主持|"
    "APPROVED|AUTHORI[SZ]ED|REVIEWED|CHECKED|VERIFIED|AUDITED|INSPECTED|HANDLED|WITNESSED|PREPARED|CHAIRED|"
    "PROPOSED|SECONDED"
)
_ELECTED = "当选|担任|推选|选举|任命|提名|ELECTED|APPOINTED|NOMINATED"
_OFFICE_BEFORE = lazy_regex(
    rf"(?:(?:{_OFFICE})S?|(?:{_OFFICIAL_ACT})(?: BY|:)|{_ELECTED})[:,( ]{{0,2}}(?:M[RS]S?\.? )?$"
)
_OFFICE_AFTER = lazy_regex(
    rf"(?:同志)?[,( ]{{0,2}}(?:THE |VILLAGE |AS |[村副任]){{0,3}}(?:{_OFFICE})(?![A-Z])"
    rf"|(?:同志)? ?(?:WAS |IS )?(?:{_ELECTED})"
    # An applicant is "approved for" something, or 审核通过.
    rf"|(?:同志)? ?(?:{_OFFICIAL_ACT})(?![后未不]|通过|合格| FOR)"
)
_LONGEST_OFFICE = 30
_OFFICE_HEADING = lazy_regex(f"(?:{_OFFICE}|离任人|递补)$")
# Donors and builders act, but hold no office, and a column that says what was supervised is free text.
_NO_OFFICE_HEADING = lazy_regex("捐赠|施工|什么")


def lists_officials(field: Field) -> bool:
    """Return whether a column of a public table is for the names of candidates or officials."""
    if field.role == "person":
        return False
    if field.role in ("candidate", "member") or field.name == "姓名" or _OFFICE_HEADING.search(field.name):
        return True
    return is_official_column(field.name) and not _NO_OFFICE_HEADING.search(field.name)


def private_names(text: str) -> list[str]:
    """Return the names of private people in a text, each as often as it occurs."""
    spans = every_name(text)
    plain = plain_text(text) if spans else ""
    names = []
    for start, end in spans:
        has_office_before = _OFFICE_BEFORE.search(plain, max(0, start - _LONGEST_OFFICE), start)
        if not has_office_before and not _OFFICE_AFTER.match(plain, end):
            names.append(text[start:end])
    return names
