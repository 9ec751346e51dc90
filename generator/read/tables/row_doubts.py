"""Builds the finding for a row that could be either an ordinary entry or a total or balance."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from generator.core.language import _, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.core.values.size_limits import LIMIT_CODES
from generator.read.formats.cells.row_words import Role

# The codes of findings that are reported once for a whole column, rather than for each cell.
OF_A_COLUMN = ("date-ambiguous", "number-ambiguous", "days-missing")
# The codes of errors that do not prevent any row from being read.
BESIDE_THE_ROWS = ("total-wrong", "header-personal")
# The codes of errors about commas and quotation marks that change the cells of a valid CSV file.
PUNCTUATION = ("row-swallowed", "amount-split")
# The codes of errors about what kind of table a file is. Any other finding may only follow from them.
_OF_THE_LAYOUT = ("sheet-vouchers", "trial-balance-unused", "currency-other")
# The codes of errors with which a table can still be read. On a published table, they become notes.
MISTAKES = (*PUNCTUATION, *_OF_THE_LAYOUT, "months-missing", "sheet-opening-late")
NOTE = "shown-error"
_DOUBTFUL_TOTALS = ("total-suspected", "total-unlabelled")
# The doubt about a list of persons that ``is_unsummed``.
UNSUMMED = "sheet-other-list"
_WITHOUT_SUM = (*_DOUBTFUL_TOTALS, UNSUMMED)
# The codes of the warnings about a list of persons that put its public totals in doubt.
DOUBTS_OF_A_LIST = ("repeated", *_WITHOUT_SUM)
_NAMES = {
    Role.OPENING: ("上月结转",),
    Role.CLOSING: ("本月结余",),
    Role.BALANCE: ("本月结余",),
    Role.TOTAL: ("合计", "本月结余"),
}


def has_no_reliable_sum(resource: Resource) -> bool:
    """Return whether a row may be the sum of others, or a list is not of the village's payments in yuan."""
    if resource.is_unsummed:
        return True
    if resource.private_list.commitment is not None and resource.private_list.commitment.warnings:
        return any(code in _WITHOUT_SUM for code in list_warnings(resource))
    return any(finding.code in _DOUBTFUL_TOTALS for finding in resource.findings)


def list_warnings(resource: Resource) -> tuple[str, ...]:
    """Return the codes of the public doubts about a list's totals, which do not depend on having its rows."""
    if resource.private_list.commitment is None:
        # Without a commitment, the totals too are known only from the rows.
        return doubts_among(resource.findings)
    if resource.private_list.is_forgotten:
        return resource.private_list.commitment.warnings
    return with_title_doubt(resource.private_list.commitment.warnings, resource)


def with_title_doubt(codes: Sequence[str], resource: Resource) -> tuple[str, ...]:
    """Return the ``codes`` of a readable list's doubts, with ``UNSUMMED`` only if that holds today."""
    of_rows = tuple(code for code in codes if code != UNSUMMED)
    return (*of_rows, UNSUMMED) if resource.is_unsummed else of_rows


def doubts_among(findings: Iterable[Finding]) -> tuple[str, ...]:
    """Return the ``DOUBTS_OF_A_LIST`` that occur in ``findings``."""
    return tuple(sorted({finding.code for finding in findings if finding.code in DOUBTS_OF_A_LIST}))


def filled_sides(cells: Mapping[str, str], schema: TableSchema) -> int:
    """Return how many of a ledger row's income and expense cells are filled."""
    return sum(bool(cells[schema.name_of(role) or ""]) for role in ("income", "expense"))


def row_doubt(
    place: Place,
    what: str,
    role: Role,
    *,
    sides: int,
    is_mapped: bool,
    has_category: bool = False,
    offer: object = "",
) -> Finding:
    """Return the finding that asks whether a row is ``what`` (such as a total) or an ordinary entry.

    ``sides`` are the row's ``filled_sides``, or 0 if the table is not a ledger. ``is_mapped`` means that the
    table is read with a mapping that was saved for its headings. ``has_category`` means that the row is
    doubted although it has a category. The ``offer`` says how to prove the whole table instead.
    """
    answer = _how_to_confirm(role, sides, has_category=has_category)
    if sides and is_mapped:
        answer = _(
            "{answer}. If you add a column, copy this table's mapping in mappings.yaml and add the new "
            "heading to the copy"
        ).format(answer=answer)
    # Suggest labelling the row rather than deleting it. A labelled total or balance is checked, and so can
    # reveal a forgotten entry.
    # Only a ledger has balances, so any other table is offered just the first label.
    words = _NAMES.get(role, ())[: None if sides else 1]
    names = _(" or ").join(_("“{about}”").format(about=translate_term(word)) for word in words)
    remedy = _("call it {names}").format(names=names) if names else _("delete the row")
    return Finding.of(
        "row-doubt", place, what=what, remedy=remedy, answer=answer, role=role.value, first_hint=offer
    )


def _how_to_confirm(role: Role, sides: int, *, has_category: bool) -> str:
    """Return how the clerk can state that a row which looks like ``role`` is an entry."""
    if not sides:
        return _("add a last row “Total” that includes it")
    if sides > 1:
        return _(
            "write income and expense in two rows, each with its “category”, adding the column if need be"
        )
    if role is Role.PART or has_category:
        return _("write [separate entry] in its remarks")
    if role is Role.OPENING:
        answer = _("write its “category”, adding the column if need be")
    else:
        answer = _("write its “category” or “balance”, adding the column if need be")
    return _("write [separate entry] in its remarks, or {answer}").format(answer=answer)


def as_reminder(finding: Finding) -> Finding:
    """Return a warning that restates an error, for a table published before the error was detectable."""
    return Finding.of("shown-doubt", finding.place, problem=finding.message, answer=finding.hint)


def as_note(mistake: Finding) -> Finding:
    """Turn an error into a note on the page of a record that was published with that mistake.

    Unlike the warning of ``as_reminder``, the note is not in the publication log's digest of the page.
    """
    return Finding.of(NOTE, mistake.place, problem=mistake.message, answer=mistake.hint)


def limit_notes(findings: Sequence[Finding]) -> list[Finding]:
    """Return a note for each of today's limits that an already published file exceeds."""
    return [
        Finding.of(
            NOTE,
            Place(finding.place.file),
            problem=_("The file exceeds the current limit on size, rows or columns"),
            answer=finding.hint,
        )
        for finding in findings
        # The limit of one column is not new, and does not prevent reading the file.
        if finding.code in LIMIT_CODES and not finding.place.column
    ]


def with_mistakes(findings: Sequence[Finding], mistakes: Sequence[Finding]) -> list[Finding]:
    """Add ``mistakes`` to ``findings``, and drop the question of what a mistaken row is."""
    if causes := [mistake for mistake in mistakes if mistake.code in _OF_THE_LAYOUT]:
        return causes
    lines = {mistake.place.line for mistake in mistakes}
    kept = [finding for finding in findings if finding.code != "row-doubt" or finding.place.line not in lines]
    return [*kept, *mistakes]
