"""Scans a submission for personal data before any of it reaches git.

Plumbing commands run no hooks, so this module runs the scan that the hooks would run.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Iterable, Mapping
from datetime import date
from pathlib import Path

from generator.check.cross_checks.named_party import persons_named
from generator.core.git.repository import GitRefusedError
from generator.core.language import WORDING, _, join_texts, translate_message
from generator.core.language.findings.privacy_findings import describe_location
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.submissions.contacts import contacts_in, is_contacts_path, is_office_number
from generator.desk.submissions.record_roots import RecordRoots, TableLocation
from generator.desk.submissions.submission_message import REASON
from generator.privacy.allowlist import load_allowances
from generator.privacy.detectors.detect_personal_data import detect, office_lines
from generator.privacy.detectors.masking import masked_text
from generator.privacy.detectors.person_names import names_person
from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import COMMIT_MESSAGE, NAMED_KINDS, Leak
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.listed_names import names_listed
from generator.privacy.scan.refused_files import WorkTree
from generator.privacy.scan.scan_message import message_pieces, names_listed_person
from generator.privacy.scan.stored_names import always_new, new_against_file
from generator.read.folders.find_files import office_phones
from generator.read.folders.stored_files import PARTIES_SUFFIX
from generator.read.formats.cells.damaged_text import FORMULA, UNSEEN
from generator.read.formats.cells.plain_text import plain
from generator.read.registers.party_file import PartyLine, read_party_lines

LONGEST = 200
_ROLE_LENGTH = 40


def validate_role(text: str) -> str:
    """Return a role fit for a commit; raises GitRefusedError for anything else, such as a name."""
    role = validate_cell(text, _("Role of the person handling it"), longest=_ROLE_LENGTH)
    if not any(character.isalpha() for character in role) or set(role) & set("<>（）"):
        raise GitRefusedError(
            _(
                "Give the role of the person handling it, such as “Accounts clerk”, "
                "without angle brackets or parentheses."
            )
        )
    if names_person(role):
        raise GitRefusedError(
            _(
                "Write a role here (such as “accountant”), not a name: "
                "what you write becomes public and cannot be removed."
            )
        )
    return role


def reason_of(text: str, *, is_required: bool = False) -> str:
    """Return a reason fit for a commit, or "" if it is empty and not required."""
    if isinstance(text, FixedReason):
        return text
    if not text.strip() and not is_required:
        return ""
    return validate_cell(text, _("Reason"), longest=LONGEST)


def validate_cell(text: str, what: str, *, longest: int = LONGEST) -> str:
    """Return a one-line text for publications.csv; as ``validate_line``, but also refuses a formula."""
    line = validate_line(text, what, longest=longest)
    if FORMULA.match(line):
        problem = _("{what} begins with “{start}”, which spreadsheets take for a formula. Remove that sign")
        raise GitRefusedError(problem.format(what=what, start=line[0]))
    return line


def validate_line(text: str, what: str, *, longest: int = LONGEST) -> str:
    """Return the stripped line; raises GitRefusedError if it is empty, long, multi-line or personal."""
    line = text.strip()
    if not line:
        raise GitRefusedError(_("Please fill in: {what}").format(what=what))
    if len(line) > longest:
        raise GitRefusedError(
            _("{what} is too long: at most {count} characters").format(what=what, count=longest)
        )
    kinds = {unicodedata.category(character) for character in line}
    # Control, format, surrogate and private-use characters, and line and paragraph separators.
    if kinds & {"Cc", "Cf", "Cs", "Co", "Zl", "Zp"} or UNSEEN.search(line):
        raise GitRefusedError(
            _("{what} contains line breaks or invisible characters; write it on one line").format(what=what)
        )
    masked = masked_text(line)
    if any(hit.kind in NAMED_KINDS for hit in detect(line)) and not detect(masked):
        message = _(
            "{what} names somebody who is ill, receives relief or is a child, "
            "and would stay in the history for good. You could write: {masked}"
        )
        raise GitRefusedError(message.format(what=what, masked=masked))
    if detect(line):
        raise GitRefusedError(
            _(
                "{what} contains what looks like a name, phone number or ID number, "
                "which would stay in the history for ever. Put it another way: only roles and facts."
            ).format(what=what)
        )
    return line


def reject_listed_names(
    text: str, versions: Iterable[tuple[TableLocation, bytes | None]], county: Path
) -> None:
    """Raise GitRefusedError if a public ``text`` names a person on these or the county's other lists."""
    lists = (
        (content or b"", location.item.schema) for location, content in versions if location.item.is_private
    )
    is_on_these_lists = any(names_listed(text, content, schema) for content, schema in lists)
    if is_on_these_lists or names_listed_person([f"{REASON}: {text}"], county):
        raise GitRefusedError(
            _(
                "The reason names a person on the list. It stays public, so do not say who: "
                "write, for example, “one name was misspelt, one household is no longer paid”."
            )
        )


def reject_party_names(
    text: str, record_roots: RecordRoots, tables: Iterable[TableLocation], handed_in: Iterable[bytes | None]
) -> None:
    """Raise GitRefusedError if a public ``text`` names a payee, handler or approver of the village's ledgers.

    ``handed_in`` are the files of parties that came with the ``tables``, or that these replaced.
    """
    if not text:
        return
    folders = {beside.path.parent for beside in map(record_roots.parties_beside, tables) if beside}
    stored = (path.read_bytes() for folder in folders for path in folder.glob(f"*{PARTIES_SUFFIX}"))
    lines: list[PartyLine] = []
    for content in (*stored, *handed_in):
        # The second argument is the year of the dates, which does not matter here: only the names are used.
        lines += read_party_lines(content or b"", 1) or ()
    plain_note = plain(text)
    if any(
        name in plain_note
        for line in lines
        for cell in (*line.parties, *line.former)
        for name in persons_named(cell)
    ):
        raise GitRefusedError(
            _(
                "The reason names a payee, handler or approver. It stays public, so do not say who; "
                "write for example “the handler was wrong”."
            )
        )


def reject_personal_data(
    record_roots: RecordRoots, files: Mapping[str, bytes], message: str, day: date
) -> None:
    """Raise GitRefusedError for personal data in ``files`` (content by display path) or ``message``.

    The error names the location, never the value.
    """
    if leaks := [leak for leak in submitted_leaks(record_roots, files, message, day) if leak.is_error]:
        raise _leak_error(leaks)


def submitted_leaks(
    record_roots: RecordRoots, files: Mapping[str, bytes], message: str, day: date
) -> list[Leak]:
    """Return the leaks in a submission that the county has not allowed."""
    config = record_roots.open()
    county = record_roots.counties()
    allowlist = load_allowances(config.root)
    declared = [contacts_in(content) or () for name, content in files.items() if is_contacts_path(name)]
    phones = [office.phone for offices in declared for office in offices if is_office_number(office.phone)]
    scanner = LeakScanner(office_lines([*office_phones(config, county), *phones]))
    candidates = list(WorkTree(config).refused_records(files))
    for name, content in files.items():
        is_new = new_against_file(config.root / name)
        candidates += scanner.scan_name(name, is_new=is_new)
        candidates += scanner.scan(name, read_file(name, content), is_content=True, is_new=is_new)
    candidates += scanner.scan(
        "", message_pieces(message, COMMIT_MESSAGE), is_content=False, is_new=always_new
    )
    return list(allowlist.keep(candidates, day))


def _leak_error(leaks: list[Leak]) -> GitRefusedError:
    leak = leaks[0]
    wording = WORDING[f"private-{leak.kind}"]
    where = [leak.file or _("commit message")]
    if leak.line:
        where.append(_("row {line}").format(line=leak.line))
    if leak.column:
        where.append(_("“{column}”").format(column=leak.column))
    where.append(describe_location(leak.sheet, leak.where))
    message = (
        _("Not submitted: it contains personal information that must not be disclosed. ")
        + join_texts(" ", filter(None, where))
        + _(": ")
        + translate_message(wording.message)
        + _(". ")
    )
    more = _(" ({count} more)").format(count=len(leaks) - 1) if len(leaks) > 1 else ""
    if leak.advice:
        return GitRefusedError(message + translate_message(leak.advice) + more)
    detail = message + translate_message(wording.hint) + more if wording.at_desk else ""
    return GitRefusedError(message + translate_message(wording.at_desk or wording.hint) + more, detail=detail)
