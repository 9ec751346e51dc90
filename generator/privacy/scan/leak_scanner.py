"""Turns extracted text into leaks, and compares mask styles across all files of one scan.

A ``Piece`` is a text with its position. A mask is the stars in a partly hidden value, as in 138****1234.

``hit.mask`` has another meaning: it is the text that can replace a hit, and is empty if none can.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.values.finding import Severity
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import PURGES
from generator.privacy.detectors.detect_personal_data import MaskStyles, detect, has_error
from generator.privacy.detectors.masking import may_need_mask
from generator.privacy.detectors.person_names import is_person
from generator.privacy.detectors.prefilter import may_block
from generator.privacy.file_names import name_hits, path_hits, starred, without_maskable
from generator.privacy.leaks import CONTACT, FILENAME, UNREADABLE, Leak, Match
from generator.privacy.piece_hits import hits_in
from generator.privacy.scan.shipped_schemas import is_shipped_schema
from generator.privacy.scan.stored_names import IsNew, never_new
from generator.read.formats.text_piece import (
    ENCODING,
    LEFT_TO_A_PERSON,
    OVER_LIMIT,
    TOO_LARGE,
    UNSEEN,
    Extracted,
    Notice,
    Piece,
    PieceRow,
    ReadingLimits,
    joined,
)

# The 某 of 张某 is not a mask: it is the usual placeholder for a name, and hides no number.
_MASK = re.compile("[*＊×xX•●]")
_NON_WORD = re.compile(r"\W+")
# These files name those who commit, sign or review, by the addresses that git's author lines have too.
_OF_AUTHORS = re.compile(
    r"(?:.*/)?(?:site_config/(?:allowed_signers|people\.yaml)|CODEOWNERS|\.mailmap|.+\.pub)"
)
# Nobody can reword these. The log and the records of purges repeat text that was judged where it was written,
# and a wheel holds a version of this program, whose manual quotes made-up examples.
_WRITTEN_BY_US = re.compile(rf"(?:.*/)?(?:{LOG}|{PURGES}/[^/]+\.json|[^/]+\.whl)")
_MAX_CLEAN_HASHES = 100_000
# The name, reading limits and SHA-256 of each file in which this process found no leak, no mask and no
# office's number. Such a file is clean in any village, so a deployment's build need not scan it again.
_clean_sources: set[tuple[str, ReadingLimits, bytes]] = set()


class LeakScanner:
    """Finds the leaks in the files of one scan; ``offices`` are the public telephone numbers.

    ``unseen`` counts the pictures whose text this machine could not read. Scans with the same ``offices``
    may share ``clean``, the hashes of the texts that held neither a leak nor a mask. With ``only_errors``, a
    text or row without an error gives no warnings.
    """

    def __init__(
        self,
        offices: frozenset[str] = frozenset(),
        clean: set[int] | None = None,
        *,
        only_errors: bool = False,
    ) -> None:
        self._offices = offices
        self._only_errors = only_errors
        self.unseen = 0
        # Counts the texts with a hit or a mask, including the hits that an office's number explains.
        self._noted = 0
        self._styles: MaskStyles[Leak] = MaskStyles()
        self._clean_hashes = set() if clean is None else clean
        # Every file repeats the same headings.
        self._redacted_cached = lru_cache(maxsize=4_096)(self._redacted)

    @property
    def has_masks(self) -> bool:
        """Return whether any file held masked values, which ``scan_mask_styles`` must compare."""
        return bool(self._styles)

    def is_clean(self, column: str | None, text: str) -> bool:
        """Return whether ``scan`` would skip this text, so that no ``Piece`` need be made of it."""
        return hash((column, text, ())) in self._clean_hashes

    def scan(
        self, file: str, extracts: Iterable[Extracted], *, is_content: bool, is_new: IsNew = never_new
    ) -> list[Leak]:
        """Return the leaks in the pieces extracted from ``file``, in reading order.

        An unreadable part is an error in the county's records and a warning elsewhere. What can be
        masked is an error in a text that ``is_new``, since git would never forget it.
        """
        redacted_path = self.shown(file)
        leaks: list[Leak] = []
        reported: set[tuple[str, str]] = set()
        raw: list[Piece] = []
        for extracted in extracts:
            if isinstance(extracted, Notice) and extracted.kind == UNSEEN:
                self.unseen += 1
            elif isinstance(extracted, Notice):
                is_error = _stops_file(extracted, is_content=is_content, is_new=is_new)
                severity = Severity.ERROR if is_error else Severity.WARNING
                where = self._redacted_cached(extracted.where)
                leaks.append(Leak(redacted_path, extracted.kind, severity, where=where))
            elif isinstance(extracted, Piece) and (extracted.is_raw or extracted.is_prose):
                raw.append(extracted)
            else:
                # Clean texts are remembered: a schema's texts and headings recur in a hundred tables.
                text_hash = _hash_of(extracted)
                if text_hash in self._clean_hashes:
                    continue
                if not self._scan_piece_or_row(extracted, redacted_path, leaks, reported, is_new):
                    self._clean_hashes.add(text_hash)
        if len(self._clean_hashes) > _MAX_CLEAN_HASHES:
            self._clean_hashes.clear()
        for piece in raw:
            if not (piece.is_raw or may_need_mask(piece.text)) or not detect(piece.text):
                continue
            self._noted += 1
            for hit in detect(piece.text, offices=self._offices):
                key = (hit.kind, _matched_value(piece, hit))
                # In raw bytes words occur by chance, so only whole identifiers count.
                counts = piece.is_prose if hit.mask else piece.is_raw and hit.is_error
                if counts and key not in reported:
                    reported.add(key)
                    leaks.append(self._judged(redacted_path, piece, hit, is_new))
        if leaks and _WRITTEN_BY_US.fullmatch(file):
            return [leak for leak in leaks if not leak.is_maskable]
        if leaks and _OF_AUTHORS.fullmatch(file):
            return [leak for leak in leaks if leak.kind != CONTACT]
        return leaks

    def scan_source(
        self,
        file: str,
        content: bytes,
        extracts: Iterable[Extracted],
        limits: ReadingLimits,
        *,
        is_content: bool,
    ) -> list[Leak]:
        """Scan a file as ``scan`` does, unless this process has found the same file clean before."""
        key = (file, limits, hashlib.sha256(content).digest())
        before = (self.unseen, self._noted)
        if key in _clean_sources or is_shipped_schema(file, content):
            return []
        leaks = self.scan(file, extracts, is_content=is_content)
        if not leaks and (self.unseen, self._noted) == before and len(_clean_sources) < _MAX_CLEAN_HASHES:
            _clean_sources.add(key)
        return leaks

    def refuse_unopened(self, file: str, where: str | None = None) -> Leak:
        """Return the error for a file that is too large to be scanned. It is an error in any folder."""
        return Leak(self.shown(file), UNREADABLE, Severity.ERROR, where=joined(where or "", TOO_LARGE))

    def refuse_over_limit(self, file: str) -> Leak:
        """Return the error of a record that is not scanned, because it is too large to be published."""
        return Leak(self.shown(file), UNREADABLE, Severity.ERROR, where=OVER_LIMIT)

    def scan_name(self, file: str, where: str | None = None, is_new: IsNew = never_new) -> Iterator[Leak]:
        """Yield the leaks in the name of a file and of its folders."""
        parts = file.split("/")
        for index, hit in path_hits(file, self._offices):
            piece = Piece(parts[index], where=joined(where or "", FILENAME))
            yield self._judged(self.shown(file), piece, hit, is_new)

    def shown(self, file: str) -> str:
        """Return a path with its identifiers redacted. Names are hidden only when a path is printed."""
        return "/".join(map(self._redacted_cached, file.split("/")))

    def scan_mask_styles(self) -> Iterator[Leak]:
        """Yield the masks that differ from the usual style, or that combine to reveal more of a value."""
        for leak, hit in self._styles.hits():
            yield Leak(
                file=leak.file,
                kind=hit.kind,
                severity=hit.severity,
                line=leak.line,
                column=leak.column,
                cell=leak.cell,
                sheet=leak.sheet,
                where=leak.where,
            )

    def _scan_piece_or_row(
        self,
        extracted: Piece | PieceRow,
        redacted_path: str,
        leaks: list[Leak],
        reported: set[tuple[str, str]],
        is_new: IsNew,
    ) -> bool:
        """Add the leaks in a piece or a row to ``leaks``; return whether it has a hit or a mask."""
        pieces = extracted.pieces if isinstance(extracted, PieceRow) else (extracted,)
        if self._only_errors and not may_block(_as_table(pieces)):
            return False
        # The offices only excuse hits, so a text that has none without them is clean in every village.
        if self._only_errors:
            has_hits = has_error([(piece.column or "", piece.text) for piece in pieces])
        else:
            has_hits = any(hits_in(extracted))
        titles = extracted.titles if isinstance(extracted, PieceRow) else ()
        for piece, hit in hits_in(extracted, self._offices) if has_hits else ():
            key = (hit.kind, _matched_value(piece, hit))
            # A name in a title is found again with every row that states a fact.
            if piece in titles and key in reported:
                continue
            reported.add(key)
            leak = self._judged(redacted_path, piece, hit, is_new)
            if piece in titles:
                leak = _without_title_name(leak, piece.text[hit.start : hit.end])
            # The names of one cell are masked together.
            if not hit.mask or leaks[-1:] != [leak]:
                leaks.append(leak)
        is_masked = self._collect_masks(redacted_path, pieces)
        self._noted += is_masked or has_hits
        return is_masked or has_hits

    def _judged(self, file: str, piece: Piece, hit: Match, is_new: IsNew) -> Leak:
        """Return the leak of a hit; one that can be masked is an error only in new text."""
        leak = self._leak(file, piece, hit)
        if not hit.mask:
            return leak
        severity = Severity.ERROR if is_new(piece.text) else leak.severity
        return leak._replace(severity=severity, is_maskable=True)

    def _collect_masks(self, file: str, pieces: Sequence[Piece]) -> bool:
        """Collect the masked values of ``pieces`` for comparison; return whether there are any."""
        person: str | None = None
        is_masked = False
        for piece in pieces:
            if _MASK.search(piece.text) is None:
                continue
            if person is None:
                person = _person_among(pieces)
            place = self._leak(file, piece, None)
            is_masked |= self._styles.collect(place, piece.text, heading=piece.column or "", person=person)
        return is_masked

    def _leak(self, file: str, piece: Piece, hit: Match | None) -> Leak:
        return Leak(
            file=file,
            kind=hit.kind if hit else "",
            severity=hit.severity if hit else Severity.ERROR,
            line=piece.line_at(hit.start if hit else 0),
            column=self.label(piece.column),
            cell=piece.cell,
            sheet=self.label(piece.sheet),
            where=self.label(piece.where),
        )

    def label(self, text: str | None) -> str | None:
        """Return a heading, a sheet's name or a place as a finding may print it."""
        return without_maskable(self._redacted_cached(text)) if text else None

    def _redacted(self, text: str) -> str:
        """Return a name with its identifiers replaced by stars."""
        for hit in name_hits(text, self._offices):
            if hit.is_error:
                text = starred(text, hit)
        return text


def _stops_file(notice: Notice, *, is_content: bool, is_new: IsNew) -> bool:
    """Return whether a notice about a file is an error."""
    if notice.kind != UNREADABLE:
        return True
    # Many receipts have faint writing, so a person must review them instead.
    if not is_content or notice.where.endswith(LEFT_TO_A_PERSON):
        return False
    # A damaged text is searched in every encoding, so a stored one need not hold up its village.
    return not notice.where.endswith(ENCODING) or is_new(notice.where)


def _as_table(pieces: Sequence[Piece]) -> str:
    """Return pieces below their headings, as a prefilter would see them in a file."""
    headings = ",".join([piece.column or "" for piece in pieces])
    texts = ",".join([piece.text for piece in pieces])
    return f"{headings}\n{texts}\n"


def _hash_of(extracted: Piece | PieceRow) -> int:
    """Return a hash of all that the detectors receive of a piece or a row."""
    if isinstance(extracted, PieceRow):
        return hash(tuple([(piece.column, piece.text) for piece in extracted.pieces + extracted.titles]))
    return hash((extracted.column, extracted.text, extracted.beside))


def _without_title_name(leak: Leak, name: str) -> Leak:
    """Hide a name in the place of a leak. Only a row shows that the name in a title is personal."""
    stars = "*" * len(name)
    sheet = leak.sheet and leak.sheet.replace(name, stars)
    return leak._replace(file=leak.file.replace(name, stars), sheet=sheet)


def _person_among(pieces: Sequence[Piece]) -> str:
    for piece in pieces:
        if piece.column and is_person_heading(piece.column) and is_person(piece.text):
            return piece.text.strip()
    return ""


def _matched_value(piece: Piece, hit: Match) -> str:
    return _NON_WORD.sub("", piece.text[hit.start : hit.end]).upper()
