"""Reads and writes a village's private flags.csv, which has a line for each question, answer or closure.

Each line is a *step*. It stores the flag's *digest*, which changes when the flag's rows do, so that an
answer about other rows does not close the flag. A digest of this release begins with ``EDITION``. A flag is
*gone* if it has steps but is no longer raised.
"""

from __future__ import annotations

from codecs import BOM_UTF8
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from enum import StrEnum
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from generator.audit.flags.flag_ids import with_ids
from generator.audit.flags.flagged_rows import without_leaks
from generator.audit.flags.legacy.change_days import ChangeDays
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import in_county_language
from generator.core.language import N_, WordedError, _, join_list, join_texts, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.english_names import choice_in_english
from generator.core.values.flag import EDITION, Flag
from generator.core.values.names import names_in
from generator.core.values.village import Village
from generator.privacy.detectors.detect_personal_data import detect_row
from generator.read.folders.find_files import FLAG_FILES, FLAG_LOG
from generator.read.formats.cells.damaged_text import spreadsheet_text, without_unseen
from generator.read.formats.cells.date_parser import read_day
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.csv_text import format_csv, headed_rows
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.side_files import known_headings, language_of_file
from generator.read.registers.receipt_store import ReceiptFolder

# Id, step, date, who, text, digest, the flag's message, its rule, and whether it cites another village.
COLUMNS = ("编号", "步骤", "日期", "经办", "内容", "校验值", "疑点", "规则", "别的村")
# The hashes of a step's files are appended to its text, because adding a column would break git's merges.
_FILE = lazy_regex(" sha256:([0-9a-f]{64})")
# A line break in a step's text is stored as this mark, because git merges the file line by line.
_BREAK = " ¶ "
_REQUIRED = COLUMNS[:3]
# In place of a digest: the flag was not raised when it was answered or closed.
_GONE = "gone"
_MOST_SUCCESSORS = 3
_DIGEST = lazy_regex(f"[a-z]{{10}}|{_GONE}|")
_OTHERS: dict[bool | None, str] = {True: "有", False: "没有", None: ""}


class StepKind(StrEnum):
    """What was done about a flag, as the column 步骤 spells it."""

    ASK = "询问"
    REMIND = "催办"
    ANSWER = "答复"
    CLOSE = "了结"


_REPLIES = (StepKind.ANSWER, StepKind.CLOSE)
_KINDS = {kind.value: kind for kind in StepKind} | {
    "再问": StepKind.ASK,
    "回答": StepKind.ANSWER,
    "回复": StepKind.ANSWER,
    "办结": StepKind.CLOSE,
    "销号": StepKind.CLOSE,
    "关闭": StepKind.CLOSE,
}


class FlagState(StrEnum):
    """How far the question about a flag has got. The state is unknown if the steps cannot be read."""

    OPEN = "open"
    ASKED = "asked"
    ANSWERED = "answered"
    CLOSED = "closed"
    UNKNOWN = "unknown"


STATE_TITLES = {
    FlagState.OPEN: N_("not asked yet"),
    FlagState.ASKED: N_("waiting for the village"),
    FlagState.ANSWERED: N_("answered, to be closed"),
    FlagState.CLOSED: N_("closed"),
    FlagState.UNKNOWN: N_("Question status unknown"),
}


class FlagLogError(WordedError):
    """A step cannot be written; the text is a sentence for the user."""


@dataclass(frozen=True, slots=True)
class Step:
    """One line of flags.csv: what someone did about the flag ``id``."""

    id: str
    kind: StepKind
    day: date
    by: str = ""  # a role or an account
    text: str = ""
    digest: str = ""  # the flag's digest at that time; "" if a person left it out
    matter: str = ""  # the flag's message at that time
    line: int = 0
    turn: int = 0  # its position among the flag's steps
    rule: str = ""  # the name of the red flag, which cannot be derived from the id
    names_others: bool | None = None  # whether the flag cited another village's rows; None if not recorded
    files: tuple[str, ...] = ()  # the SHA-256 of each attached file

    @classmethod
    def on(cls, flag: Flag, kind: StepKind, day: date, by: str, text: str = "") -> Step:
        """Return a step about ``flag`` as it is now."""
        step = cls(id=flag.id, kind=kind, day=day, by=by, text=text, digest=flag.digest, matter=flag.text)
        return replace(step, rule=flag.name, names_others=flag.names_others)

    @classmethod
    def on_gone(cls, name: str, kind: StepKind, day: date, by: str, text: str = "") -> Step:
        """Return a step about a flag that is not raised. A reply lapses if the flag is raised again."""
        return cls(name, kind, day, by, text, _GONE if kind in _REPLIES else "")

    def as_stored(self, root: Path) -> Step:
        """Return the step with the flag's message in the language of the county at ``root``."""
        return replace(self, matter=in_county_language(root, self.matter)) if self.matter else self


class FlagStatus(NamedTuple):
    """The state of a flag, with the steps that led to it."""

    state: FlagState = FlagState.OPEN
    asked_on: date | None = None  # the date of the question that is waiting or was answered
    steps: tuple[Step, ...] = ()  # those that apply to the current rows
    old_steps: tuple[Step, ...] = ()  # replies about earlier versions of the rows
    note: str = ""  # a caveat to show with the state

    def age(self, today: date) -> int | None:
        """Return the days since it was asked; None if it is not asked by ``today``, or closed."""
        if self.asked_on is None or self.asked_on > today or self.state is FlagState.CLOSED:
            return None
        return (today - self.asked_on).days

    @property
    def reopening(self) -> str:
        """Return what its state is called if it is open although it was answered or closed; else ""."""
        if self.state is not FlagState.OPEN or not self.old_steps:
            return ""
        is_closed = self.old_steps[-1].kind is StepKind.CLOSE
        return _("closed before, reopened") if is_closed else _("answered before, reopened")

    @property
    def title(self) -> str:
        """Return its state in words."""
        return self.reopening or translate_message(STATE_TITLES[self.state])

    @property
    def all_steps(self) -> list[Step]:
        """Return the steps, old ones too, in their order."""
        return sorted((*self.steps, *self.old_steps), key=lambda step: step.turn)


class GoneFlag(NamedTuple):
    """A flag that has steps and is no longer raised. It needs attention until it is closed."""

    id: str
    steps: tuple[Step, ...]
    is_unsure: bool = False  # whether some of the village's tables cannot be compared
    standing: str = ""  # a sentence on what the records still show of the matter
    unfit: str = ""  # a sentence on the files of parties that no longer match the ledger
    successors: tuple[str, ...] = ()  # the ids of the village's unasked flags of the same rule
    cause: str = ""  # sentences on the change of a threshold that removed it

    @property
    def state(self) -> FlagState:
        """Return the state after the last step.

        A flag that was closed while it was raised is reopened if it disappears although its matter remains.
        """
        last = self.steps[-1]
        if last.kind is StepKind.CLOSE:
            digest = next((step.digest for step in reversed(self.steps) if step.digest), "")
            return FlagState.OPEN if self.standing and digest.startswith(EDITION) else FlagState.CLOSED
        return FlagState.ANSWERED if last.kind is StepKind.ANSWER else FlagState.ASKED

    @property
    def asked_on(self) -> date | None:
        """Return the day of the question that waits or was answered; None if there is none."""
        day = None
        is_waiting = False
        for step in self.steps:
            if step.kind is StepKind.CLOSE:
                day = None
            elif step.kind is not StepKind.ANSWER:
                is_new_question = step.kind is StepKind.ASK and not is_waiting
                if day is None or is_new_question:
                    day = step.day
            is_waiting = step.kind not in _REPLIES
        return day

    @property
    def is_closed(self) -> bool:
        """Return whether the flag was closed and has not been reopened."""
        return self.state is FlagState.CLOSED

    @property
    def matter(self) -> str:
        """Return the flag's last recorded message, if any."""
        return next((step.matter for step in reversed(self.steps) if step.matter), "")

    @property
    def as_asked(self) -> str:
        """Return the recorded message, with a warning that its line numbers may be out of date."""
        return self.matter and _(
            "When the question was asked, the flag read (with the line numbers at that time): {matter}"
        ).format(matter=self.matter)

    @property
    def rule(self) -> str:
        """Return the name of its red flag, if a line has kept that."""
        return next((step.rule for step in reversed(self.steps) if step.rule), "")

    @property
    def sentence(self) -> str:
        """Return what became of it, as far as that is known."""
        if self.cause and not self.is_closed:
            return _("Flag {id} is no longer raised but has not been closed. {cause}").format(
                id=self.id, cause=self.cause
            )
        unfit = self.unfit and _("Also, though perhaps unrelated: {said}").format(said=self.unfit)
        sentence = _(
            "The same rule has other flags that have not been asked about (such as {ids}). "
            "They may be unrelated, but a flag's id can change when its records change. "
        )
        successors = ""
        if self.successors and not self.is_unsure:
            successors = sentence.format(ids=join_list(self.successors))
        if known := self.standing + successors + unfit:
            return _("{said}. {standing}").format(said=self._said_of_state, standing=known)
        return self._said_of_state

    @property
    def _said_of_state(self) -> str:
        if self.state is FlagState.OPEN:
            return _(
                "Flag {id} was closed and is open again: it is no longer raised, "
                "but the records still show the issue. Review it, then ask or close it again"
            ).format(id=self.id)
        if self.is_unsure:
            return _(
                "Flag {id} {state}. Some of this village's tables have errors or are missing and were not "
                "compared, so it is not known whether it is still raised; its answers and history are kept"
            ).format(id=self.id, state=_("closed") if self.is_closed else _("not yet closed"))
        if self.is_closed:
            sentence = _(
                "Flag {id} was closed and is no longer raised; its answer and steps are kept"
            ).format(id=self.id)
            since = _(
                ". It was still raised when it was closed; "
                "the closure does not cover later changes to the records"
            )
            return sentence if not self.steps[-1].digest.startswith(EDITION) else sentence + since
        return _(
            "Flag {id} is no longer raised but has not been closed. Its rows "
            "or their payees may have been changed or deleted, or there may be a later refund, entry, "
            "meeting, table or threshold{mistyped}. "
            "Its answers and history are kept; review them before closing it"
        ).format(id=self.id, mistyped=self._other_cause)

    @property
    def _other_cause(self) -> str:
        if any(step.names_others for step in self.steps):
            return _(", or another village's table changed or is withheld")
        return "" if self.matter else _(", or the id is mistyped")


@dataclass(frozen=True, slots=True)
class FlagLog:
    """A village's steps by flag, in order of date; ``problems`` describe the lines that were ignored."""

    steps: Mapping[str, tuple[Step, ...]] = field(default_factory=dict)
    problems: tuple[str, ...] = ()
    is_known: bool = True
    today: date = date.max
    changes: ChangeDays = field(default_factory=ChangeDays)

    def sort_out(
        self, candidates: Sequence[Flag], former: Sequence[Flag] = ()
    ) -> tuple[list[Flag], list[Flag]]:
        """Divide ``candidates`` into a village's flags and its gaps.

        A gap that an auditor asked about becomes a flag, and a gap on the same row and amount as a flag is
        dropped. Of the ``former`` flags, those that have steps are kept.
        """
        flags = list[Flag]()
        gaps = list[Flag]()
        for flag in self.named(candidates):
            if flag.is_gap and self.status(flag).state in (FlagState.OPEN, FlagState.UNKNOWN):
                gaps.append(flag)
            else:
                flags.append(flag)
        raised = {flag.id for flag in flags}
        kept = {flag.id: flag for flag in former if flag.id in self.steps and flag.id not in raised}
        flags += kept.values()
        asked = {(row.file, row.line, flag.amount) for flag in flags for row in flag.rows}
        return flags, [gap for gap in gaps if (gap.rows[0].file, gap.rows[0].line, gap.amount) not in asked]

    def repeats_question(self, step: Step) -> bool:
        """Return whether ``step`` asks what was already asked about the same rows, and has had no reply."""
        if step.kind is not StepKind.ASK:
            return False
        for earlier in reversed(self.steps.get(step.id, ())):
            if earlier.kind in _REPLIES:
                return False
            if (earlier.kind, earlier.text, earlier.digest) == (step.kind, step.text, step.digest):
                return True
        return False

    def _digests(self, flag: Flag) -> list[str]:
        """Return all digests that match ``flag`` as it is now, including those of earlier releases."""
        flag_digests = flag.digests
        accepted = list(flag_digests)
        for step in self.steps[flag.id]:
            if step.digest in ("", _GONE, *flag_digests):
                continue
            is_of_earlier_release = not step.digest.startswith(EDITION)
            if flag.is_settled or (is_of_earlier_release and self.changes.is_unchanged(flag, step.day)):
                accepted.append(step.digest)
        return accepted

    def named(self, flags: Sequence[Flag]) -> Sequence[Flag]:
        """Return all of the village's ``flags``; those that have steps get the id that the steps use."""
        noted = {
            name: next((step.digest for step in reversed(steps) if step.digest not in ("", _GONE)), "")
            for name, steps in self.steps.items()
        }
        return with_ids(flags, noted) if noted else flags

    def status(self, flag: Flag) -> FlagStatus:
        """Return the status of ``flag``.

        A step without a digest refers to the same rows as the flag's previous step. If no step has a digest,
        a change to the rows could not be detected, so the flag cannot be closed.
        """
        if flag.id not in self.steps:
            return FlagStatus(FlagState.OPEN if self.is_known else FlagState.UNKNOWN)
        state = FlagState.OPEN
        asked_on = None
        note = ""
        digest = ""
        digests = self._digests(flag)
        steps: list[Step] = []
        old: list[Step] = []
        for step in self.steps[flag.id]:
            digest = step.digest or digest
            is_reply = step.kind in _REPLIES
            is_old = is_reply and digest not in ("", *digests)
            (old if is_old else steps).append(step)
            if not is_reply:
                is_waiting = state is FlagState.ASKED or (step.kind is StepKind.REMIND and asked_on)
                state = FlagState.ASKED
                asked_on = asked_on if is_waiting else step.day
                note = ""
            elif is_old:
                state = FlagState.OPEN
                asked_on = None
                note = _why_open_again(flag, step)
            else:
                is_closed = step.kind is StepKind.CLOSE and digest
                state = FlagState.CLOSED if is_closed else FlagState.ANSWERED
                note = ""
            if is_reply and not step.digest and digest not in digests:
                no_digest = _(
                    "Line {line} of {file} has no digest, so it may refer to different rows "
                    "and does not close the flag; if it refers to the current rows, write {digest} there"
                ).format(file=FLAG_LOG, line=step.line, digest=flag.digest)
                note = join_texts(N_(". "), filter(None, (note, no_digest)))
        grown = _since_asked(flag, steps, digests) if asked_on and state is not FlagState.CLOSED else ""
        note = join_texts(N_(". "), filter(None, (grown, note, self._odd_day(self.steps[flag.id]))))
        return FlagStatus(state, asked_on, tuple(steps), tuple(old), note)

    def _odd_day(self, steps: Sequence[Step]) -> str:
        """Return the sentence about a day that may be mistyped, if there is one."""
        if ahead := next((step for step in steps if step.day > self.today), None):
            text = _("{file} line {line}: the date {day} is in the future; please check it")
            return text.format(file=FLAG_LOG, line=ahead.line, day=ahead.day)
        if added := next((step for step, following in pairwise(steps) if step.line > following.line), None):
            text = _(
                "{file} line {line}: the date {day} is earlier than those above it; "
                "steps are applied in date order"
            )
            return text.format(file=FLAG_LOG, line=added.line, day=added.day)
        return ""

    def gone(
        self,
        flags: Iterable[Flag],
        *,
        is_unsure: bool = False,
        standing: Mapping[str, str] | None = None,
        causes: Mapping[str, str] | None = None,
        unfit: Sequence[str] = (),
    ) -> list[GoneFlag]:
        """Return the flags that have steps but are not in ``flags``, which must include county-wide ones."""
        raised = {flag.id: (flag.name, *flag.joined) for flag in flags}
        unasked: dict[str, list[str]] = {}
        for flag_id, rules in raised.items():
            if flag_id not in self.steps:
                for rule in rules:
                    unasked.setdefault(rule, []).append(flag_id)
        gone = [
            GoneFlag(name, steps, is_unsure, (standing or {}).get(name, ""), join_texts("", unfit))
            for name, steps in self.steps.items()
            if name not in raised
        ]
        return [
            gone_flag._replace(
                successors=tuple(unasked.get(gone_flag.rule, ())[:_MOST_SUCCESSORS]),
                cause=(causes or {}).get(gone_flag.id, ""),
            )
            for gone_flag in gone
        ]


def _why_open_again(flag: Flag, reply: Step) -> str:
    """Return why an answer or a closing no longer holds for ``flag``."""
    if reply.digest == _GONE:
        return _(
            "It was not listed when it was answered or closed, and is listed again: "
            "the fix may have been undone, or some tables could not be seen then"
        )
    if flag.caveat and flag.caveat not in reply.matter:
        return _(
            "The flag has changed since it was answered or closed, "
            "possibly only because some tables are unavailable. Restore those tables first; "
            "if the flag's rows are then unchanged, the earlier answer and closure still apply"
        )
    return _(
        "Rows have since been changed or added, or their payee, handler or invoice was changed or deleted, "
        "so the earlier answer and closure no longer apply"
    )


def _since_asked(flag: Flag, steps: Sequence[Step], digests: Sequence[str]) -> str:
    """Return a sentence if ``flag`` has changed since the last question about it, else ""."""
    asked = next((step for step in reversed(steps) if step.kind is StepKind.ASK and step.digest), None)
    if asked is None or asked.digest in digests:
        return ""
    sentence = _(
        "Its rows or amount have changed since the village was asked on {day}, "
        "so that question did not cover them"
    ).format(day=asked.day)
    if asked.matter in ("", flag.text):
        return sentence
    return _("{said}. When asked it read: “{matter}”").format(said=sentence, matter=asked.matter)


def log_path(village: Village, config: CountyConfig) -> Path | None:
    """Return where a village's steps are kept; None without the private content folder."""
    private = config.settings.private_content
    return None if private is None else private / village.folder / FLAG_LOG


def file_store(village: Village, private: Path | None) -> ReceiptFolder | None:
    """Return where the files of a village's answers are kept, below the ``private`` content folder."""
    return None if private is None else ReceiptFolder(private / village.folder / FLAG_FILES)


def read_flag_log(village: Village, config: CountyConfig, today: date) -> FlagLog:
    """Return a village's steps; none if it has no such file."""
    path = log_path(village, config)
    if path is None or path.is_symlink() or not path.is_file():
        return FlagLog(is_known=path is not None and not path.is_symlink())
    try:
        content = path.read_bytes()
        file = config.display_path(path)
        if not content.removeprefix(BOM_UTF8).strip():
            problem = _("{file} is empty; if it had questions and answers, please restore it from a backup")
            return FlagLog(problems=(problem.format(file=file),))
        changes = ChangeDays((config.settings.content / village.folder, path.parent))
        return replace(parse_flag_log(content, file, today), changes=changes)
    except OSError:
        problem = _("{file} was not read, and so not compared").format(file=config.display_path(path))
        return FlagLog(problems=(problem,), is_known=False)


def parse_flag_log(content: bytes, file: str = FLAG_LOG, today: date = date.max) -> FlagLog:
    """Return the steps in a file's bytes, however a spreadsheet saved them; texts come masked."""
    try:
        rows, head = _rows(content, file)
    except FlagLogError as error:
        return FlagLog(problems=(str(error),), is_known=False)
    headings = known_headings(rows[head], COLUMNS)
    steps: dict[str, list[Step]] = {}
    problems = []
    for line, row in enumerate(rows[head + 1 :], head + 2):
        cells = dict(zip(headings, (_as_typed(cell.strip()) for cell in row), strict=False))
        if any(cells.values()):
            step = _step(cells, line, is_too_long=any(row[len(rows[head]) :]))
            if isinstance(step, Step):
                steps.setdefault(step.id, []).append(step)
            else:
                problem = _("{file}, line {line}, “{column}”: {hint}. This line was ignored")
                problems.append(problem.format(file=file, line=line, column=step[0], hint=step[1]))
    ordered = {name: _by_day(flag_steps, today) for name, flag_steps in steps.items()}
    return FlagLog(ordered, tuple(problems), today=today)


def _by_day(steps: Sequence[Step], today: date) -> tuple[Step, ...]:
    """Return ``steps`` by date and line. A step with a future date is sorted after the lines above it."""
    latest = date.min
    days = {}
    for step in steps:
        days[step] = step.day if step.day <= today else latest
        latest = max(latest, days[step])
    return tuple(replace(step, turn=turn) for turn, step in enumerate(sorted(steps, key=days.__getitem__)))


def with_step(content: bytes, step: Step, county_language: str = "") -> bytes:
    """Return a file's bytes (b"" for a new one) with a line added, all else kept; raises FlagLogError."""
    step = replace(step, text=without_unseen(step.text).strip(), by=without_unseen(step.by).strip())
    lines = step.text.splitlines()
    if not step.text and step.kind in _REPLIES:
        raise FlagLogError(_("Give the text of the answer, or the reason for closing the flag"))
    if any(hit.is_error for _index, hit in detect_row([("经办", step.by), ("内容", " ".join(lines))])):
        raise FlagLogError(
            _("This appears to contain personal data, such as an ID, card or phone number; remove it")
        )
    rows, head = _rows(content, FLAG_LOG)
    names = names_in(language_of_file(content, COLUMNS[0], county_language))
    present = known_headings(rows[head], COLUMNS)
    missing = [name for name in COLUMNS if name not in present]
    rows[head] += names.columns(missing)
    text = " sha256:".join((_BREAK.join(lines), *step.files))
    kind = names.choice(step.kind.value)
    others = names.choice(_OTHERS[step.names_others])
    texts = (step.id, kind, step.day.isoformat(), step.by, text, step.digest, step.matter, step.rule, others)
    cells = dict(zip(COLUMNS, map(spreadsheet_text, texts), strict=True))
    padded = (row + [""] * (len(rows[head]) - len(row)) for row in rows)
    return format_csv([*padded, (cells.get(name, "") for name in (*present, *missing))]).encode("utf-8-sig")


def _rows(content: bytes, file: str) -> tuple[list[list[str]], int]:
    """Return all rows, and which of them is the heading; raises FlagLogError."""
    text = decode_or_none(content)
    if text is not None and not text.strip():
        return [[]], 0
    if headed := headed_rows(content, lambda row: set(_REQUIRED).issubset(known_headings(row, COLUMNS))):
        return headed
    problem = _(
        "{file} cannot be read, so its answers were ignored. "
        "Save it as CSV, with balanced quotation marks and the header {columns}"
    )
    raise FlagLogError(problem.format(file=file, columns=",".join(COLUMNS)))


def _as_typed(cell: str) -> str:
    return cell[1:] if cell and spreadsheet_text(cell[1:]) == cell else cell


def _step(cells: Mapping[str, str], line: int, *, is_too_long: bool) -> Step | Sequence[str]:
    """Return a line's step, or the column that is wrong and what to write there."""
    name, word, written, by, text, digest, matter, rule, others = (
        cells.get(column, "") for column in COLUMNS
    )
    kind = _KINDS.get(normalise_label(word)) or _KINDS.get(choice_in_english(word, StepKind))
    if is_too_long:
        return "内容", _(
            "There are more cells than headings; put quotation marks around any text that contains commas"
        )
    if not _DIGEST.fullmatch(digest := normalise_label(digest).lower()):
        return "校验值", _(
            "it should be ten letters; if the step's text has a comma, put that text in quotes"
        )
    if not name:
        return "编号", _("Write the flag's id")
    if kind is None:
        return "步骤", _("Write one of {words}").format(words=join_list(StepKind))
    if not text and kind in _REPLIES:
        return "内容", _("Give the text of the answer, or the reason for closing the flag")
    try:
        day = read_day(written, None)
    except ValueError:
        return "日期", _("Write dates like 2026-01-31")
    files = tuple(_FILE.findall(f" {text}"))
    text = _FILE.sub("", f" {text}").strip().replace(_BREAK, "\n")
    name, by, text, matter = map(without_leaks, (normalise_label(name).lower(), by, text, matter))
    step = Step(
        id=name, kind=kind, day=day, by=by, text=text, digest=digest, matter=matter, line=line, files=files
    )
    others = choice_in_english(others, _OTHERS.values()) or others
    return replace(step, rule=rule, names_others=others != _OTHERS[False] if others else None)
