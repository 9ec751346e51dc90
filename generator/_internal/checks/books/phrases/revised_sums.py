"""Works out the sums that minutes give only as a cut or a share: 五万元核减两万元, 减免一半."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal

from generator._internal.checks.books import wording
from generator._internal.checks.books.phrases.written_sums import in_figures, sums_in
from generator._internal.system.lazy_regex import lazy_regex

_CUTTING = lazy_regex("[减降缩压调改]")
# Nothing between the two sums may name another matter.
_CUT = lazy_regex(
    r"(?<![\d.])(?P<first>\d+(?:\.\d+)?)元"
    r"(?P<words>(?:[,\n经现后将]|讨论|研究|会议|决定|一致|同意|最终|予以|预算|金额){0,8}"
    r"(?:(?P<to>[压核调削缩审下修更]?[减降缩压调改][低少整]?[为到至])|[压核调削缩审]减了?|下调))"
    r"(?P<second>\d+(?:\.\d+)?)元"
)
# Here the sum that matters may be the part that is taken off.
_OF_RENT = lazy_regex("[租免缓欠]|承包")
_NUMBER = "[一二两三四五六七八九十]+"
_SHARE = lazy_regex(
    rf"[一减]半|(?P<percent>\d+(?:\.\d+)?)%|(?P<tenths>{_NUMBER}|(?<![\d.])\d)成(?![员本立])"
    rf"|(?P<whole>{_NUMBER}|百)分之(?P<parts>{_NUMBER})"
)
# A share that is waived or deferred, and no rate of interest or loss.
_LET_OFF = lazy_regex(
    r"减半|[免缓减][^并按到至加]*@(?![年个月]|.{0,3}(?:息|违约|滞纳))|@(?:租金|承包费)?[免缓减]"
)
_SUM = lazy_regex(r"[\d.]+元")


def with_cuts_made(sentences: Sequence[str]) -> list[str]:
    """Return a meeting's sentences, with what is left in place of each sum that its next words cut down."""
    if not any(map(_CUTTING.search, sentences)):
        return list(sentences)
    figures = [in_figures(one) for one in sentences]
    cut = _CUT.sub(_cut, "\n".join(figures)).split("\n")
    return [said if new == old else new for said, old, new in zip(sentences, figures, cut, strict=True)]


def _cut(match: re.Match[str]) -> str:
    first, second = Decimal(match["first"]), Decimal(match["second"])
    before = match.string[: match.start()].rpartition("\n")[2]
    # After several sums, what is taken off may be taken off their total.
    if second >= first or _OF_RENT.search(before) or (not match["to"] and _SUM.search(before)):
        return match[0]
    return f"{second if match['to'] else first - second}元{match['words']}"


def as_share_of(whole: Decimal, clause: str) -> str:
    """Return ``clause`` with the sum that its one share is of ``whole``, and no other; "" if it has none.

    A sum that it states before the share is the whole instead, and one after it is the share itself.
    """
    text = in_figures(clause)
    shares = list(_SHARE.finditer(text))
    if len(shares) != 1 or sums_in(text[shares[0].end() :]):
        return ""
    if not _LET_OFF.search(text if shares[0][0] == "减半" else _SHARE.sub("@", text)):
        return ""
    percent, tenths, among, parts = shares[0].groups()
    top, bottom = (percent, "100") if percent else (tenths, "10") if tenths else (parts or "1", among or "2")
    top, bottom = (wording.in_figures(one.replace("百", "100")) for one in (top, bottom))
    if not (top[-1].isdigit() and bottom.isdigit()):
        return ""
    share = max(sums_in(text), default=whole) * Decimal(top) / Decimal(bottom)
    return f"{_SUM.sub('', text)},{share:.2f}元"
