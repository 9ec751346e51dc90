"""Recognises the words that say that the names beside or below them are officers', and so are public."""

from __future__ import annotations

from functools import lru_cache

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.english.words import is_listed, listed, words_of
from generator.read.formats.cells.normalise_label import without_brackets
from generator.read.formats.cells.party_headings import names_private_party

# A longer text is a sentence, which may end in such a word by chance.
_LONGEST_LABEL = 60
CHINESE_POSTS = (
    "主任|书记|支书|主席|会计|出纳|文书|委员|理事|监事|干部|专干|代表|候选人|当选人|负责人|"
    "[村组站所会连队镇乡县]长|[理监]事长|(?:报账|网格|监督|调解|管理|联络)员"
)
_BODIES = "委员会|[理监]事会|[村居监]委会|两委|支部|班子|领导|(?:监督|理财|领导|工作)小组"
_DUTIES = "联系|责任|主持|召集|记录|[监计唱]票|编制|核[实对]|审[定计]|调解|值班|理财|工作|维护|出席|列席|参会"
_JOB_TITLE = lazy_regex(rf"(?:{CHINESE_POSTS})$")
_LABEL = lazy_regex(
    rf"(?:{CHINESE_POSTS}|{_BODIES}|{_DUTIES})(?:组?成|人)?[人员者]?(?:名单|姓名|分工|方式)?$"
)
# These may follow the word that says who is meant, as in "Committee members".
_LAST_WORDS = ("member", "members", "name", "names", "list", "details", "us", "signature", "person")


@lru_cache(maxsize=4_096)
def is_job_title(text: str) -> bool:
    """Return whether a cell is an officer's post, such as 副主任 or "Deputy chair"."""
    if len(text) > _LONGEST_LABEL:
        return False
    if text.isascii():
        return _ends_in_officers([word.text for word in words_of(text)])
    return _JOB_TITLE.search(without_brackets(text)[0]) is not None


@lru_cache(maxsize=4_096)
def is_officers_label(text: str) -> bool:
    """Return whether a heading or title announces officers: by their post, their body or what they did."""
    if len(text) > _LONGEST_LABEL or names_private_party(text):
        return False
    if text.isascii():
        words = [word.text for word in words_of(text)]
        if words[-1:] == ["by"]:
            return listed("receiving").isdisjoint(words)
        return _ends_in_officers(words)
    from generator.read.grids.columns.extra_columns import is_for_filing

    label = without_brackets(text)[0].rstrip(":")
    return _LABEL.search(label) is not None or is_for_filing(label)


def _ends_in_officers(words: list[str]) -> bool:
    """Return whether the main noun of a phrase is an officer, as in "Our staff" or "Chair of the board"."""
    if "household" in words or "family" in words:
        return False
    while words and (words[-1] in _LAST_WORDS or words[-1].isdigit()):
        words = words[:-1]
    return bool(words) and is_listed(words[-1], "officers")
