"""Checks that each amendment to a village's rules fits its edition, and that neither is taken for the other.

An edition is one whole adopted text of the rules, and an amendment changes some of its articles. A "misfit"
is a change that cannot be applied, such as one to Article 12 of an edition with ten articles.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence

from generator.core.language import N_, _, join_list, translate_message
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.documents.amendments.change_marks import KeyRole, linked_text
from generator.read.documents.edition_titles import says_amendment, says_revised
from generator.read.folders.shown_files import ShownFiles
from generator.read.tables.row_doubts import as_note
from generator.subjects.rules.amended_edition import amended_edition, is_named_by
from generator.subjects.rules.amendment import AmendingText, in_order, number_of
from generator.subjects.rules.consolidation import Misfit, amend, amendments_to
from generator.subjects.rules.edition import Edition, is_amendment, opening_paragraphs, read_edition
from generator.subjects.rules.succession import is_draft, latest, precedes, versions_of

# Among fewer articles than these, the loss of one is not "most".
_FEWEST_ARTICLES = 3
# What is wrong with a change, and how to fix it.
_MISFITS = {
    Misfit.NO_SUCH_ARTICLE: (
        N_("no such article is in force"),
        N_("Use the number that the edition's page shows. For a new article, write “action: add”"),
    ),
    Misfit.SEVERAL_ARTICLES: (
        N_("the numbers restart in each section"),
        N_("Add the key “section”, with the heading of the article's section"),
    ),
    Misfit.NUMBER_TAKEN: (
        N_("an article already has this number"),
        N_("Give the new article an unused number, such as 2a, or replace the whole of the existing article"),
    ),
    Misfit.WORDS_NOT_FOUND: (
        N_("the old wording does not appear exactly once in that article"),
        N_("Delete the old wording, and give the whole new text of the article"),
    ),
}


def amendment_findings(records: Sequence[Resource], shown: Container[Resource]) -> Iterator[Finding]:
    """Yield the errors among a village's rules. For a published text they are notes, so that it stays."""
    by_path = {record.path: record for record in records}
    for finding in _amendment_errors(records):
        yield as_note(finding) if by_path[finding.place.file] in shown else finding
    for edition in filter(None, map(read_edition, records)):
        if question := _missing_beginning(edition, records):
            yield as_note(question) if _was_published(edition.resource, shown) else question
            continue
        question = _dropped_articles(edition, records)
        if question and not _was_published(edition.resource, shown):
            yield question


def _was_published(resource: Resource, shown: Container[Resource]) -> bool:
    """Return whether any version of a record was published, so that correcting it asks nothing again."""
    return isinstance(shown, ShownFiles) and shown.was_published(resource.unique_path)


def _amendment_errors(records: Sequence[Resource]) -> Iterator[Finding]:
    amendments = in_order(records)
    if not amendments:
        return
    for amendment in amendments:
        if amended_edition(amendment.resource, records) is None:
            stems = [record.stem for record in records if not is_amendment(record) and not is_draft(record)]
            yield Finding.of("edition-unknown", Place(amendment.resource.path), known=join_list(stems) or "-")
    for edition in filter(None, map(read_edition, records)):
        yield from _errors_against(edition, amendments_to(edition.resource, records))


def _errors_against(edition: Edition, amendments: Sequence[AmendingText]) -> Iterator[Finding]:
    stem = edition.resource.stem
    adopted = []
    for amendment in amendments:
        if _may_be_whole_text(amendment, edition):
            what = _("it is marked as an amendment, but seems to be the whole text")
            yield Finding.of("edition-unclear", Place(amendment.resource.path), what=what, edition=stem)
        elif not amendment.text.is_draft:
            adopted.append(amendment)
    for amendment, change, misfit in amend(edition, adopted).misfits:
        what, remedy = map(translate_message, _MISFITS[misfit])
        place = Place(amendment.resource.path, change.line)
        yield Finding.of("amendment-misfit", place, edition=stem, what=what, remedy=remedy)


def _may_be_whole_text(amendment: AmendingText, edition: Edition) -> bool:
    """Return whether an amendment repeats most of its edition, or is as long and titled as a revised text."""
    text = amendment.text
    if 2 * _repeated_articles(text, edition) > len(edition.articles):
        return True
    is_long = 2 * len(text.articles) > max(len(edition.articles), _FEWEST_ARTICLES)
    names_actions = any(change.is_marked for change in amendment.changes)
    return is_long and not names_actions and says_revised(text.title) and not says_amendment(text.title)


def _repeated_articles(text: Edition, former: Edition) -> int:
    """Return how many articles of ``former`` appear in ``text`` with the same words."""
    article_texts = {article.letters for article in text.articles}
    return sum(article.letters in article_texts for article in former.articles)


def _missing_beginning(edition: Edition, records: Sequence[Resource]) -> Finding | None:
    """Return the question whether a text that does not begin with its first article is whole."""
    resource = edition.resource
    first = min((number[0] for number in map(number_of, edition.articles) if number), default=1)
    if first <= 1 or edition.is_draft or linked_text(opening_paragraphs(resource), KeyRole.REPLACES):
        return None
    earlier = [record for record in records if precedes(record, resource)]
    earlier = [record for record in earlier if not is_amendment(record) and not is_draft(record)]
    before = latest(versions_of(resource, earlier) or earlier)
    if len(before) != 1:
        return Finding.of("articles-missing", Place(resource.path), number=first)
    what = _("it begins with article {number}").format(number=first)
    return Finding.of("edition-unclear", Place(resource.path), what=what, edition=before[0].stem)


def _dropped_articles(edition: Edition, records: Sequence[Resource]) -> Finding | None:
    """Return the question whether a much shorter edition is meant to repeal the rest of the one before."""
    resource = edition.resource
    versions = (record for record in versions_of(resource, records) if not is_draft(record))
    before = latest([record for record in versions if precedes(record, resource)])
    former = read_edition(before[0]) if len(before) == 1 else None
    if former is None or edition.is_draft or not _drops_most(edition, former):
        return None
    replaced = linked_text(opening_paragraphs(resource), KeyRole.REPLACES)
    if replaced and is_named_by(replaced, former.resource):
        return None
    what = _("as a new edition, it would repeal most of the articles")
    return Finding.of("edition-unclear", Place(resource.path), what=what, edition=former.resource.stem)


def _drops_most(edition: Edition, former: Edition) -> bool:
    count = len(former.articles)
    if count < _FEWEST_ARTICLES or 2 * _repeated_articles(edition, former) >= count:
        return False
    return _length(edition) < _length(former) and 2 * len(edition.articles) <= count


def _length(text: Edition) -> int:
    return sum(len(article.letters) for article in text.articles)
