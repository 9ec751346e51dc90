"""Recognises the clauses that say nothing except when rules were adopted, amended or put into effect.

A date in any other wording stays in the text. It may belong to a plan, a condition or another document.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.documents.prose.days import CLAUSE, DAY, SENTENCE, day_in, with_numeric_days
from generator.read.formats.cells.simplified import simplified

# The names of the fields for the date of adoption and the effective date.
ADOPTION = "通过日期"
START = "施行日期"
# The patterns match a clause without its spaces, and with @ in place of its date.
_THESE_RULES = r"本《?\w{0,6}(?:约|章程|办法|制度|规定|细则|修正案|决定)》?|theserules|thisamendment"
_ASSEMBLY = r"[经由]?\w{0,20}(?:民|代表|成员|社员|股东)大?会议?"
_DECIDED = r"(?:表决|审议|讨论|一致|第\w次|并)*(?:通过|修[订正改])"
_FULL_STOP = lazy_regex(r"\. (?=[A-Z])")
# Punctuation between Latin letters is a matter of spelling, as the spaces between words are.
_WORD_PUNCTUATION = lazy_regex(r"(?<=[a-z])[^\w@:：]+(?=[a-z])")
_SUBJECT = lazy_regex(_THESE_RULES)
_FORMS = {
    ADOPTION: lazy_regex(
        rf"已?[于经]?@?(?:{_ASSEMBLY})?(?:于?@)?(?:{_DECIDED})+(?:(?:日期|时间)?[:：]@)?"
        r"|(?:were|was)?(?:adopted|amended|revised)(?:by\w+?)?(?:on|[:：])?@"
    ),
    START: lazy_regex(
        r"并?[自从于]?@起?(?:正式|开始)?(?:施行|实施|执行|生效)|(?:takes?effect|effective)(?:on|from)?@"
    ),
}


class Clause(NamedTuple):
    """A clause and its first date, if readable. ``field`` is ADOPTION, START, or "" for other wording."""

    text: str
    field: str
    day: date | None


def clauses_of(paragraph: str) -> Iterator[Clause]:
    """Yield the clauses of a paragraph.

    After a clause in other wording, which may set a condition or change the subject, no clause gets a field
    until a sentence begins with a subject such as 本约 (these rules).
    """
    # A comma directly after a date does not separate the date from its event.
    text = simplified(with_numeric_days(paragraph)).replace("，", ",").replace("日,", "日")
    text = _FULL_STOP.sub("。", text)
    is_about_rules = True
    for sentence in SENTENCE.split(text):
        for position, clause in enumerate(filter(str.strip, CLAUSE.split(sentence))):
            words = "".join(DAY.sub("@", clause).split()).strip("·.").lower()
            words = _WORD_PUNCTUATION.sub("", words)
            if subject := _SUBJECT.match(words):
                words = words[subject.end() :]
                is_about_rules = is_about_rules or position == 0
            field = next((name for name, form in _FORMS.items() if form.fullmatch(words)), "")
            is_about_rules = is_about_rules and bool(field)
            written = DAY.search(clause)
            day = day_in(written[0], None) if written else None
            yield Clause(clause, field if is_about_rules else "", day)
