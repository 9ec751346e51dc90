"""Decides which of a record's warnings put its facts in doubt, and words them for every summary."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from generator.check.elections.election_form import form_of
from generator.check.elections.quorum import SHORT_VOTES
from generator.core.language import as_sentence, ngettext, translate_term, with_label
from generator.core.values.finding import Finding
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import ENTRY, key_at
from generator.render.answers.answer import Doubt
from generator.subjects.elections.election_file import read_election

_OF_A_CANDIDATE = {"elected-not-top", "elected-tie", "majority-elected", "runoff-candidates"}
_OF_A_DECISION = {"decided-by", "petition-few", "recall-result", *SHORT_VOTES}
_OF_FIGURES = {"balance-handed-on", "shown-doubt", "shown-error"}
# The warnings which say that an outcome does not follow from its votes, or that published figures conflict.
_DOUBTING = _OF_A_CANDIDATE | _OF_A_DECISION | _OF_FIGURES
_MOST_QUOTED = 2


def record_doubts(resource: Resource) -> Iterator[Doubt]:
    """Yield the doubts about a record, and about each office that it fills, in the words of its page."""
    # These warnings may quote a row. Of a list of persons, summaries have only its ``list_doubts``.
    if resource.item.is_private:
        return
    by_post: dict[str, list[str]] = {}
    for warning in resource.findings:
        if warning.code not in _DOUBTING or not is_certain(resource, warning):
            continue
        post = _post_of(resource, warning)
        text = warning_text(resource, warning)
        if post and "post" not in warning.facts:
            text = with_label(translate_term(post), text)
        by_post.setdefault(post, []).append(text)
    for post, texts in by_post.items():
        for text in _shortened(list(dict.fromkeys(texts))):
            yield Doubt(text).about(post)


def _post_of(resource: Resource, warning: Finding) -> str:
    """Return the office of the candidate whose result a warning doubts; "" for any other warning."""
    if warning.code not in _OF_A_CANDIDATE or resource.is_held_back:
        return ""
    candidates = read_election(resource, form_of(resource.item)).candidates
    posts = {candidate.post.name for candidate in candidates if candidate.line == warning.place.line}
    return posts.pop() if len(posts) == 1 else ""


def _shortened(texts: list[str]) -> Iterator[str]:
    """Yield the first ``texts`` as sentences, and then the number of the others."""
    for text in texts[:_MOST_QUOTED]:
        yield as_sentence(text)
    if count := len(texts[_MOST_QUOTED:]):
        wording = ngettext(
            "{count} more point needs explaining.", "{count} more points need explaining.", count
        )
        yield wording.format(count=count)


def warning_text(resource: Resource, warning: Finding) -> str:
    """Return a warning as readers see it, without its place and its full stop."""
    message, _hint = _citing_entries(resource, warning).translated()
    return message


def is_certain(resource: Resource, warning: Finding) -> bool:
    """Return whether a warning is true however the record is worded.

    Pages omit the other warnings. Those stay in ``public_warnings`` because the log has their digest.
    """
    if warning.code in ("elected-tie", "elected-not-top"):
        # These call a candidate defeated, which a blank result does not state.
        return warning.place.line not in _lines_without_result(resource)
    # A record without a list of stages may describe the stages in any sentence.
    return warning.code not in ("stages-missing", "reversal-untold")


def _lines_without_result(resource: Resource) -> set[int]:
    return {
        line
        for table in resource.parts.values()
        if (name := table.schema.name_of("outcome"))
        for line, result in zip(table.lines, table.column(name), strict=True)
        if not result
    }


def _citing_entries(resource: Resource, finding: Finding) -> Finding:
    """Return a finding that cites another row by its number on the page, and not by its line in a file."""
    line = finding.facts.get("line")
    if not isinstance(line, int) or resource.item.is_document or resource.item.is_private:
        return finding
    key = finding.facts.get(ENTRY, key_at(resource.table, line))
    return replace(finding, facts={**finding.facts, "line": key}) if key else finding
