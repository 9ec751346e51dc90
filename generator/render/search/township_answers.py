"""Which of a township's villages were late or corrected a record, as answers for each village's search."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from generator.core.language import _, join_list
from generator.core.values.site import ANSWERS, File
from generator.core.values.village import Township
from generator.render.parts.links import PUNCTUALITY, ListLink, township_figures_url
from generator.render.parts.number_text import join_sentences
from generator.render.parts.page_language import is_english_page
from generator.render.parts.place_names import place_name
from generator.render.search.asked_in_english import in_readers_words
from generator.render.search.village_search import compact, search_url

_MOST_LINES = 6
# Chinese questions are one of these ("which village") followed by one of ``_LATE`` or ``_CORRECTED``.
_WHICH = ("哪个村", "哪些村", "哪几个村")
_LATE = ("没按时", "没按时公开", "公开晚了", "公开迟了", "逾期了", "逾期没公开", "还没公开", "还没公布")
_LATE_IN_ENGLISH = tuple(
    f"{who} {what}?"
    for who in ("Who", "Which villages")
    for what in ("were late", "published late", "did not publish")
)
_CORRECTED = ("改过数", "改过账", "改过数字", "改过哪些数", "改过哪些数字", "更正过")


def township_answers_file(
    township: Township,
    late: Sequence[ListLink],
    unpublished: Sequence[ListLink],
    corrected: Sequence[ListLink],
    doubts: Mapping[str, tuple[str, str]],
    unbuilt: Collection[str],
    county_language: str,
    *,
    are_dates_known: bool = True,
) -> File:
    """Return the two answers, from the lines of the township's page; addresses are below a village's home.

    The ``unpublished`` lack periods that have no deadline, so they are neither late nor up to date.
    ``doubts`` has, by slug, a village's name and why it may be late. The ``unbuilt`` may have corrections.
    Unless ``are_dates_known``, a record that is online may have been late.
    """
    remarks = {slug: _(": ").join(doubt) for slug, doubt in doubts.items()}
    if doubts:
        none_late = _("For some villages, it is not known whether they published on time.")
    elif are_dates_known:
        none_late = _("Nothing is overdue or late.")
    else:
        none_late = _("Nothing is overdue.")
    late_sentence = _naming(
        _("In {township}, these villages have had overdue or late records: {names}."), township, late
    )
    unpublished_sentence = _naming(
        _("In {township}, these villages have records still to be published: {names}."), township, unpublished
    )
    late_phrasings = [who + what for who in _WHICH for what in _LATE]
    late_entry = _entry(
        township,
        (*late, *unpublished),
        (_("Which villages in {township} did not publish on time?"), *late_phrasings),
        join_sentences(late_sentence, unpublished_sentence) or none_late,
        *remarks.values(),
        _(
            "A record counts as late only if it has a binding deadline and the posting date "
            "that the village registered is after that deadline. Records without a deadline are removed "
            "from this list once they are published. Villages are not ranked."
        ),
    )
    corrected_sentence = _naming(
        _("In {township}, these villages show corrections on their pages: {names}."), township, corrected
    )
    corrected_phrasings = [who + what for who in _WHICH for what in _CORRECTED]
    corrected_entry = _entry(
        township,
        corrected,
        (_("Which figures did the villages of {township} correct?"), *corrected_phrasings),
        corrected_sentence or _("No corrections so far"),
        *(remarks[slug] for slug in unbuilt),
    )
    if is_english_page():
        late_entry["english"] = _LATE_IN_ENGLISH
        corrected_entry["english"] = ("Which villages made corrections?",)
    entries = in_readers_words([late_entry, corrected_entry], county_language)
    url = township_figures_url(township.folder)
    return File(f"{search_url(url)}{ANSWERS}", compact(entries))


def _naming(wording: str, township: Township, villages: Sequence[ListLink]) -> str:
    """Return a sentence that names ``villages``; "" if there are none."""
    names = join_list(line.title for line in villages)
    return wording.format(township=place_name(township), names=names) if villages else ""


def _entry(
    township: Township, villages: Sequence[ListLink], asked: Sequence[str], sentence: str, *remarks: str
) -> dict[str, object]:
    """Return an entry of the file of answers. If there are many villages, none gets a line."""
    is_short = len(villages) <= _MOST_LINES
    return {
        "url": f"../{township_figures_url(township.folder)}#{PUNCTUALITY}",
        "asked": (asked[0].format(township=place_name(township)), *asked[1:]),
        "sentence": sentence,
        "lines": [(line.title, "", line.note, f"../{line.url}") for line in villages if is_short],
        "remarks": (
            *remarks,
            _("If figures differ, rely on the village's own pages."),
        ),
        "source": _("Village accounts in {township}").format(township=place_name(township)),
    }
