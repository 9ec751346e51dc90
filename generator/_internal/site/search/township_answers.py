"""Which of a township's villages were late or corrected a record, as answers for each village's search."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from generator._internal.messages import _
from generator._internal.model.site import ANSWERS, File
from generator._internal.model.village import Township
from generator._internal.site.parts.links import PUNCTUALITY, ListLink, township_figures_url
from generator._internal.site.parts.number_text import join_sentences
from generator._internal.site.search.village_search import compact, search_url

_MOST_LINES = 6
_WHICH = ("哪个村", "哪些村", "哪几个村")
_LATE = ("没按时", "没按时公开", "公开晚了", "公开迟了", "逾期了", "逾期没公开", "还没公开")
_CORRECTED = ("改过数", "改过账", "改过数字", "改过哪些数", "改过哪些数字", "更正过")


def township_answers_file(
    township: Township,
    late: Sequence[ListLink],
    unpublished: Sequence[ListLink],
    corrected: Sequence[ListLink],
    doubts: Mapping[str, tuple[str, str]],
    unbuilt: Collection[str],
) -> File:
    """Return the two answers, from the lines of the township's page; addresses are below a village's home.

    The ``unpublished`` lack periods that have no deadline: they are not late, and not in the clear.
    ``doubts`` are by slug a village's name and why it may be late; the ``unbuilt`` may have corrections too.
    """
    remarks = {slug: _("：").join(doubt) for slug, doubt in doubts.items()}
    none_late = _("有的村看不出是否按时。") if doubts else _("没有逾期或迟公开的。")
    behind = (
        _naming(_("{township}各村里，有过逾期或迟公开的是{names}。"), township, late),
        _naming(_("{township}各村里，有该公开、还没公开的是{names}。"), township, unpublished),
    )
    url = township_figures_url(township.folder)
    entries = (
        _entry(
            township,
            (*late, *unpublished),
            (_("{township}哪个村没有按时公开？"), *(who + what for who in _WHICH for what in _LATE)),
            join_sentences(*behind) or none_late,
            *remarks.values(),
            _(
                "迟没迟，只算有规定期限的，按各村自己登记的张贴日子；没有规定期限的，补上了就不再列出。不排名次。"
            ),
        ),
        _entry(
            township,
            corrected,
            (_("{township}各村哪些数改过？"), *(who + what for who in _WHICH for what in _CORRECTED)),
            _naming(_("{township}各村里，网页上有更正记录的是{names}。"), township, corrected)
            or _("暂无更正"),
            *(remarks[slug] for slug in unbuilt),
        ),
    )
    return File(f"{search_url(url)}{ANSWERS}", compact(entries))


def _naming(wording: str, township: Township, villages: Sequence[ListLink]) -> str:
    """Return a sentence that names ``villages``; "" if there are none."""
    names = _("、").join(line.title for line in villages)
    return wording.format(township=township.name, names=names) if villages else ""


def _entry(
    township: Township, villages: Sequence[ListLink], asked: Sequence[str], sentence: str, *remarks: str
) -> dict[str, object]:
    """Return an entry of the answers' file; of many villages none is singled out by a line."""
    is_short = len(villages) <= _MOST_LINES
    return {
        "url": f"../{township_figures_url(township.folder)}#{PUNCTUALITY}",
        "asked": (asked[0].format(township=township.name), *asked[1:]),
        "sentence": sentence,
        "lines": [(line.title, "", line.note, f"../{line.url}") for line in villages if is_short],
        "remarks": (
            *remarks,
            _("以各村页面为准。"),
        ),
        "source": _("{township}各村的账").format(township=township.name),
    }
