"""What a statement, an explanation or a new comparison changes on disk; the marks always follow."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator._internal.audit.bank.bank_files import (
    EXPLANATIONS,
    LONG_NUMBER,
    Explanation,
    explanations_content,
    read_bank_files,
)
from generator._internal.audit.bank.marks import marks_content
from generator._internal.audit.bank.reconcile import Reconciliation, reconcile, reconciliations
from generator._internal.checks.bank_marks.lines import BankError
from generator._internal.checks.books.village_books import Books
from generator._internal.config.permissions import BANK_FOLDER, BANK_MARKS
from generator._internal.messages import _
from generator._internal.privacy.detectors.detect_personal_data import detect_row

LONGEST_EXPLANATION, _FEWEST_LETTERS = 200, 4


class BankChange(NamedTuple):
    """The ``files`` to write, None to delete one; the reconciliations that result, and those to show."""

    files: Mapping[Path, bytes | None]
    results: list[Reconciliation]
    concerned: list[Reconciliation]


def bank_folder(books: Books) -> Path:
    """Return where the village's statements lie; raises BankError without a private content folder."""
    private = books.config.settings.private_content
    if private is None or not private.is_dir():
        raise BankError(_("这里没有不公开的目录（private_content），银行对账单只能放在那里"))
    return private / books.village.folder / BANK_FOLDER


def change_with(books: Books, private: Mapping[str, bytes], today: date) -> BankChange:
    """Return the change that adds the files ``private``, by name, and brings the marks up to date."""
    folder, package = bank_folder(books), books.package
    results = reconcile(
        books, read_bank_files(replace(package, bank_files={**package.bank_files, **private}))
    )
    files: dict[Path, bytes | None] = {folder / name: content for name, content in private.items()}
    marks = marks_content(results, package.marks, today)
    if (marks or b"") != package.marks:
        files[books.config.settings.content / books.village.folder / BANK_MARKS] = marks
    return BankChange(files, results, results)


def explain_line(books: Books, explanation: Explanation) -> BankChange:
    """Return the change that puts an explanation on record; raises BankError. Earlier ones stay on file."""
    reference = explanation.reference.strip().upper()
    text, by = (" ".join(words.split()).lstrip("=+-@ ") for words in (explanation.text, explanation.by))
    bank_folder(books)
    if not reference or not _having(books.once(reconciliations), reference):
        raise BankError(_("调节表里没有这个编号的一笔：可能已经对上，或账又改过，请重新看调节表"))
    if not text or not by or max(len(text), len(by)) > LONGEST_EXPLANATION:
        raise BankError(_("请写明原因和说明人的身份，不超过 {limit} 个字").format(limit=LONGEST_EXPLANATION))
    if len(set(filter(str.isalpha, text))) < _FEWEST_LETTERS:
        raise BankError(_("说明太短：请写明是什么钱、核对过什么"))
    if LONG_NUMBER.search(f"{text}，{by}") or detect_row([("说明", text), ("身份", by)]):
        raise BankError(_("说明里不要写账号、证件号、电话这样的长号码和个人的情况；支票号只写后几位"))
    earlier = read_bank_files(books.package).explanations
    content = explanations_content([*earlier, Explanation(reference, text, by, explanation.day)])
    change = change_with(books, {EXPLANATIONS: content}, explanation.day)
    return change._replace(concerned=_having(change.results, reference)[:1])


def _having(results: list[Reconciliation], reference: str) -> list[Reconciliation]:
    return [
        result
        for result in results
        if reference in [x.reference for x in result.outstanding] + [x.reference for x in result.questions]
    ]
