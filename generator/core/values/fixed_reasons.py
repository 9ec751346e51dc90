"""Ready-made reasons, which a county stores in its own language, and which each reader sees in theirs.

A commit of the desk names such a reason by its code. A village's register and the commits of earlier releases
have only the text, so the Chinese texts here must never change.
"""

from __future__ import annotations

import re
from datetime import date
from enum import StrEnum

from generator.core.language import (
    join_statements,
    join_texts,
    side_by_side,
    stored_word,
    translate_message,
    translate_term,
    use_language,
    with_label,
)
from generator.core.language.shipped_catalogue import chinese_text
from generator.core.language.translate import current_language, translated_as
from generator.core.values.period import Period

# The reason for a table whose balances changed only because an earlier table was corrected.
_FOLLOWING = stored_word(
    "随{title}改动，结余和合计跟着改", "Recalculate balances and totals after the change to {title}"
)
_FOLLOWING_PATTERN = _FOLLOWING.format(title="((?P<year>[1-9][0-9]{3}).+)")


class FixedReason(StrEnum):
    """A ready-made reason. Its value is the text that a Chinese county stores."""

    # What a reviewer can tick when she returns a submission.
    EXPLAIN = stored_word("请核对，把情况写明", "Please check this, and explain it")
    ADD_RECEIPT = stored_word("请补上票据", "Please add the receipt")
    WRONG_ENTRY = stored_word("有一笔不对，或者漏了一笔", "An entry is wrong or missing")
    PASSBOOK_DIFFERS = stored_word("和我看到的存折对不上", "It differs from the passbook that I saw")
    WRONG_PERSON = stored_word(
        "名单上多了人，或者漏了人", "Somebody should not be on the list, or is missing"
    )
    WRONG_AMOUNT = stored_word("有人的数目不对", "Somebody's amount is wrong")
    UNTRUE = stored_word("有的地方和实际不符", "Something does not match the facts")
    UNCLEAR = stored_word("写得不清楚，村民看不懂", "It is unclear, and villagers will not understand it")
    NOT_NIL = stored_word("这一期有要公开的内容", "There is something to disclose for this period")
    BAD_RECEIPT = stored_word(
        "票据看不清，或者上面有个人号码", "A receipt is illegible, or shows a personal number"
    )
    # Why the desk withdraws or returns a submission.
    TAKEN_BACK = stored_word("拿回去接着改", "Taken back to be edited")
    NOT_WANTED = stored_word("不交了", "No longer wanted")
    SUPERSEDED = stored_word("另交了一份", "Another was submitted")
    MERGED = stored_word("并进了后交的一份", "Merged into a later submission")
    OVERWRITTEN = stored_word(
        "并进了后交的一份，先填的内容有的被换掉了；不同意的，请告诉审核的人",
        "Merged into a later submission, which replaces some of what was entered; if you disagree, tell "
        "the reviewer",
    )
    ABANDONED = stored_word(
        "自动撤回：名单一直没有人审核，不能再留",
        "Withdrawn automatically: nobody reviewed the list, and its names cannot be kept",
    )
    ERASED = stored_word(
        "县里清除了个人信息，这一份里可能也有，所以没有留下。请核对原表，再交一次。",
        "The county has erased personal data that this one may hold too, so it was not kept. Check your "
        "sheet and submit it again.",
    )
    UNSTATED = stored_word("没有写原因", "No reason given", context="submission")
    # Why a posting or a revert needs no signature any more.
    ALREADY_DECIDED = stored_word(
        "这份提交已经退回或撤回过了", "This submission has already been returned or withdrawn"
    )
    CHANGED_SINCE = stored_word(
        "这一份后来改过或撤回了。改过的表要重新登记张贴。",
        "This has since been changed or withdrawn. A changed table needs a new posting.",
    )
    ALREADY_REGISTERED = stored_word("和已经登记的一样，不用再登记", "This is already registered")
    ALREADY_POSTED = stored_word("登记簿里已有张贴日期", "The register has the posting date already")
    # Why a published table is submitted again without a correction.
    RECEIPTS_ADDED = stored_word("补附票据", "Receipts added")
    ONLY_PARTIES = stored_word(
        "公开的内容不变，只改不公开的对方、经办人、审批人",
        "Nothing public changes; only the private payees, handlers and approvers",
    )

    @property
    def code(self) -> str:
        """Return the code by which a commit names the reason, such as "taken-back"."""
        return self.name.lower().replace("_", "-")

    @property
    def text(self) -> str:
        """Return the reason as a message."""
        return translate_message(self.value)


_BY_CODE = {reason.code: reason for reason in FixedReason}
_BY_TEXT = {reason.value: reason for reason in FixedReason}


def reason_with_code(code: str) -> FixedReason | None:
    """Return the reason that has ``code``; None for a code of a later release."""
    return _BY_CODE.get(code)


def reason_stored_as(text: str) -> FixedReason | None:
    """Return the reason that a Chinese or an English county stores as ``text``; None for any other text."""
    return _BY_TEXT.get(text) or _BY_TEXT.get(chinese_text(text))


def following_note(period: Period, item_title: str) -> str:
    """Return the reason of a table whose balances only follow the table of ``period`` and ``item_title``."""
    title = side_by_side(period.title, translate_term(item_title))
    return translate_message(_FOLLOWING).format(title=title)


def worded_reason(stored: str) -> str:
    """Return a stored reason with its fixed parts as messages. What somebody typed stays as it is."""
    if whole := _fixed_text(stored):
        return whole
    parts = re.split("；|; ", stored)
    messages = [_fixed_text(part) or _request_about_row(part) for part in parts]
    if not any(messages):
        return _with_joined_parts(stored)
    return join_statements(message or part for message, part in zip(messages, parts, strict=True))


def _with_joined_parts(stored: str) -> str:
    """Return English reasons that the log has joined with a Chinese semicolon, joined for their reader."""
    if "；" not in stored or re.search(r"[\u4e00-\u9fff]", stored):
        return stored
    return join_statements(stored.split("；"))


def _fixed_text(text: str) -> str:
    if reason := reason_stored_as(text):
        return reason.text
    return _following_text(text)


def _request_about_row(text: str) -> str:
    """Return a ticked reason that follows the key of a row, or "" for any other text."""
    match = re.fullmatch("(.+)(?:：|: )(.+)", text)
    if match is None:
        return ""
    reason = reason_stored_as(match[2])
    if reason is None:
        return ""
    key = join_texts(" ", map(translate_term, match[1].split(" ")))
    return with_label(key, reason.text)


def _following_text(text: str) -> str:
    """Return a Chinese ``following_note`` as a message, or "" for any other text."""
    match = re.fullmatch(_FOLLOWING_PATTERN, text)
    if match is None:
        return ""
    year = Period.holding(date(int(match["year"]), 1, 1), "year")
    for period in (*year.parts("month"), *year.parts("quarter"), *year.parts("half"), year):
        with use_language(None):
            period_title = period.title
        if match[1].startswith(period_title):
            note = following_note(period, match[1].removeprefix(period_title))
            return note if current_language() else translated_as(text, note)
    return ""
