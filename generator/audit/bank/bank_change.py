"""Plans the changes to files after a statement is imported or a line is explained.

Every change also updates the public marks, which record the months that agree with the bank.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.audit.bank.bank_files import (
    EXPLANATIONS,
    LONG_NUMBER,
    Explanation,
    explanations_content,
    read_bank_files,
)
from generator.audit.bank.reconcile import reconcile, reconciliations
from generator.audit.bank.reconciliation import Reconciliation
from generator.audit.bank.references import JOINED, PARTED, names_of
from generator.check.bank_marks.lines import BankError, surplus
from generator.check.bank_marks.standing_marks import line_name
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.config.county_language import in_county_language
from generator.core.config.permissions import BANK_FOLDER, BANK_MARKS
from generator.core.language import N_, _, pgettext, translate_message
from generator.privacy.detectors.detect_personal_data import detect_row
from generator.read.registers.marks_file import Mark, marks_content, read_marks

LONGEST_EXPLANATION = 200
_FEWEST_LETTERS = 4
_UNKNOWN = N_(
    "The reconciliation has no line with this reference. "
    "It may have been matched since, or the ledger may have changed; check the reconciliation again"
)


class BankChange(NamedTuple):
    """The files to change, and the reconciliations after the change."""

    files: Mapping[Path, bytes | None]  # None deletes a file
    results: list[Reconciliation]
    concerned: list[Reconciliation]  # the results to show to the user


def bank_folder(books: Books) -> Path:
    """Return the folder of the village's statements; raises BankError without a private content folder."""
    private = books.config.settings.private_content
    if private is None or not private.is_dir():
        raise BankError(
            _(
                "There is no private content folder (private_content) here, "
                "and bank statements cannot be stored anywhere else"
            )
        )
    return private / books.village.folder / BANK_FOLDER


def change_with(books: Books, private: Mapping[str, bytes], today: date) -> BankChange:
    """Return the change that adds the files ``private``, by name, and brings the marks up to date."""
    folder = bank_folder(books)
    package = books.package
    results = reconcile(
        books, read_bank_files(replace(package, bank_files={**package.bank_files, **private}))
    )
    files: dict[Path, bytes | None] = {folder / name: content for name, content in private.items()}
    marks = _marks_content(results, package.marks, today, books.config.settings.language)
    if (marks or b"") != package.marks:
        files[books.config.settings.content / books.village.folder / BANK_MARKS] = marks
    return BankChange(files, results, results)


def _marks_content(
    results: Iterable[Reconciliation], before: bytes, today: date, language: str
) -> bytes | None:
    """Return the file of marks, or None if no month agrees. An unchanged mark keeps its date."""
    known = read_marks(before)
    marks = []
    for result in results:
        if not result.agrees:
            continue
        matched_rows = {line for match in result.matches for line in match if line.row}
        others = matched_rows - {*result.ledger.lines}
        later = " ".join(sorted(set(map(line_name, others))))
        key = (result.month.text, result.entity)
        digest = result.ledger.digest
        day = known[key].day if key in known and result.ledger.has_digest(known[key].digest) else today
        marks.append(Mark(*key, day, digest, later, len(result.vouched) + len(result.unmatched)))
    return marks_content(marks, before, language) if marks else None


def explain_line(books: Books, explanation: Explanation) -> BankChange:
    """Return the change that explains a line or answers a question; raises BankError."""
    bank_folder(books)
    reference = explanation.reference.strip().upper().partition("-")[0]
    if reference:
        for result in books.once(reconciliations):
            asked = [item.reference for item in result.unmatched]
            asked += [question.reference for question in result.payees]
            if reference in (*asked, *result.lacking.values()):
                return _recorded(books, result, explanation._replace(reference=reference))
    raise BankError(translate_message(_UNKNOWN))


def join_lines(books: Books, references: Iterable[str], by: str) -> BankChange:
    """Return the change that makes one match of unmatched lines; raises BankError unless they add up."""
    names = set(_names(references))
    for result in books.once(reconciliations):
        lines = [item.line for item in result.unmatched if item.reference in names]
        if len(lines) < len(names):
            continue
        if len({bool(line.row) for line in lines}) < 2:
            raise BankError(_("Choose at least one ledger entry and one bank transaction"))
        if amount := abs(surplus(lines)):
            raise BankError(
                _("The sides differ by {amount} yuan, so they cannot be matched").format(amount=money(amount))
            )
        reference = JOINED.join(names_of(result.entity, lines))
        return _answered(books, result, reference, _("The same"), by)
    raise BankError(translate_message(_UNKNOWN))


def part_lines(books: Books, references: Iterable[str], by: str) -> BankChange:
    """Return the change that undoes a match or the answer about a payee; raises BankError."""
    names = _names(references)
    results = books.once(reconciliations)
    seen = {line for result in results for line in result.ledger.lines}
    for result in results:
        answers = [question.answer for question in result.payees if question.answer]
        if names in [(answer.reference.partition("-")[0],) for answer in answers]:
            return _answered(books, result, names[0] + PARTED, pgettext("a confirmation", "Take back"), by)
        for match in result.matches:
            if len(match) <= 1 or names_of(result.entity, match) != names:
                continue
            if any(line.row and line not in seen for line in match):
                raise BankError(_("This row's month has no statement yet; import it first"))
            return _answered(books, result, PARTED.join(names), _("Not the same"), by)
    raise BankError(translate_message(_UNKNOWN))


def _names(references: Iterable[str]) -> tuple[str, ...]:
    return tuple(sorted(" ".join(references).upper().replace(JOINED, " ").split()))


def _answered(books: Books, result: Reconciliation, reference: str, answer: str, by: str) -> BankChange:
    """Return the change that records one of the program's fixed answers, in the county's language."""
    text = in_county_language(books.config.root, answer)
    return _recorded(books, result, Explanation(reference, text, by, books.as_of))


def _recorded(books: Books, result: Reconciliation, explanation: Explanation) -> BankChange:
    """Return the change that appends an explanation about ``result``; earlier explanations are kept."""
    # A spreadsheet would run a cell that begins with one of these signs as a formula.
    text, by = (" ".join(words.split()).lstrip("=+-@ ") for words in (explanation.text, explanation.by))
    if not text or not by or max(len(text), len(by)) > LONGEST_EXPLANATION:
        raise BankError(
            _("Give the reason and the role of the person explaining, in at most {limit} characters").format(
                limit=LONGEST_EXPLANATION
            )
        )
    if len(set(filter(str.isalpha, text))) < _FEWEST_LETTERS:
        raise BankError(_("The explanation is too short: say what the money was for and what was checked"))
    if LONG_NUMBER.search(f"{text}，{by}") or detect_row([("说明", text), ("身份", by)]):
        raise BankError(
            _(
                "Do not include long numbers (account, ID or phone numbers) or personal circumstances; "
                "for a cheque, give only the last digits"
            )
        )
    earlier = read_bank_files(books.package).explanations
    explanations = [*earlier, explanation._replace(text=text, by=by)]
    content = explanations_content(explanations, books.package.bank_files, books.config.settings.language)
    change = change_with(books, {EXPLANATIONS: content}, explanation.day)
    same_month = [
        other_result
        for other_result in change.results
        if (other_result.entity, other_result.month) == (result.entity, result.month)
    ]
    return change._replace(concerned=same_month)
