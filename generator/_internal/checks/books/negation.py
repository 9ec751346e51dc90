"""Patterns for words that let a row pass: they do not match where the word is denied or only promised."""

from __future__ import annotations

import re

from generator._internal.system.lazy_regex import lazy_regex

# What may stand between 未 and the word that it denies, as in 尚未全部归还 and 未经村民代表会议.
_BETWEEN = (
    r"(?:[\s有经曾能得准许予再是属于含计收付作做用需须要归偿退交召开过村民]"
    "|来得及|(?<=来不)及|顾得?上"
    "|及时|按[期时]|全[部额]|完全|办理|提[交请]|进行|同意|允许|[成党]员|股东|两委?|由[县镇乡]里?){0,6}$"
)
_DENIED = lazy_regex(f"(?:[未没不无非]|(?<![减任])免|(?<![接招优对])待){_BETWEEN}")
_PROMISED = lazy_regex(
    f"(?:拟|将|下一?[次回]|计划|准备|打算|承诺|答应|约定|(?<![供响相对])应当?|[需须]){_BETWEEN}"
    r"|(?:[年月季][底末内]|下个?[月周]|明年|[以日随稍]后|届时|到期)[\s前再]*(?:全部|一次性?)?[归偿退]?$"
)
_STILL_OPEN = lazy_regex(r"(?:手续)?[尚暂仍还]?(?:未|没有?|待)(?:[办批退归还结交缴报]\w?|完成)(?!\w)")
_REACH = 16


class Affirmed:
    """Words that count only where nothing ``before`` them takes them back; ``pattern`` has just the words."""

    def __init__(self, pattern: str, before: tuple[re.Pattern[str], ...]) -> None:
        self.pattern, self._words, self._before = pattern, lazy_regex(pattern), before

    def search(self, text: str) -> re.Match[str] | None:
        """Return the first of the words in ``text`` that counts."""
        denied_to = None
        for match in self._words.finditer(text):
            at = match.start("word" if "word" in match.re.groupindex else 0)
            if not (
                (denied_to is not None and text[denied_to:at] in ("", "或", "议", "归"))
                or any(one.search(text, max(at - _REACH, 0), at) for one in self._before)
                or _STILL_OPEN.match(text, match.end())
            ):
                return match
            denied_to = match.end()
        return None


def affirmed(pattern: str) -> Affirmed:
    """Return words that do not count where they are denied: 未报销, 免利息.

    If ``pattern`` has a group ``word``, that is what must not be denied.
    """
    return Affirmed(pattern, (_DENIED,))


def accomplished(pattern: str) -> Affirmed:
    """Return words for a deed, which count neither where denied nor where only promised: 月底归还."""
    return Affirmed(pattern, (_DENIED, _PROMISED))
