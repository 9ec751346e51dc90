"""Writes a county's flags as text, CSV and JSON, and says what was not looked at."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from functools import partial
from textwrap import indent
from typing import TypedDict

from generator.audit.flags.find_flags import by_money, red_flags_of
from generator.audit.flags.flag_log import STATE_TITLES, FlagState, FlagStatus, Step
from generator.audit.flags.ordered_notes import ordered_notes, said_of_gaps
from generator.audit.flags.read_flags import CountyFlags
from generator.check.figures import money
from generator.core.language import N_, NP_, _, as_aside, join_texts, ngettext, translate_message
from generator.core.language.json_wording import worded_json
from generator.core.language.report_lines import lines_text, one_line
from generator.core.system.shown_names import mask_digits
from generator.core.values.flag import Flag, FlaggedRow, in_file_order
from generator.core.values.names import names_in
from generator.core.values.period import Period, read_stem
from generator.core.values.village import distinct_names
from generator.read.formats.cells.damaged_text import spreadsheet_text, without_unseen
from generator.read.formats.csv_text import format_csv

_SHOWN_ROWS = _SHOWN_REASONS = 5
_SHOWN_SUMS = 20
_CSV_COLUMNS = (
    *("flag", "village", "file", "line", "amount", "message", "id", "state", "age", "day", "village_name"),
    *("title", "question", "likely", "rule", "innocent", "look_at", "note", "digest", "rows", "steps"),
    "dated",
)


class FlaggedRowDict(TypedDict):
    """A row that a flag is about; ``line`` is None where a whole table is meant."""

    village: str
    file: str
    line: int | None
    cells: dict[str, str]
    receipts: list[str]


class StepDict(TypedDict):
    """A question, an answer or a closing; an ``old`` one was given before the rows changed."""

    step: str
    day: str
    by: str
    text: str
    old: bool


class FlagDict(TypedDict):
    """A flag as ``cunwu flags --format json`` prints it, and as ``generator.api`` returns it."""

    flag: str
    village: str
    file: str
    line: int | None
    amount: str | None
    message: str
    id: str
    state: str
    age: int | None
    day: str
    dated: bool
    village_name: str
    title: str
    question: str
    likely: bool
    rule: str
    innocent: str
    look_at: str
    note: str
    digest: str
    rows: list[FlaggedRowDict]
    steps: list[StepDict]


@dataclass(frozen=True, slots=True)
class FlagReport:
    """A report of the flags that overlap one of ``periods`` and have a row ``below`` one of these paths."""

    found: CountyFlags
    periods: tuple[Period, ...] = ()
    below: tuple[str, ...] = ()
    hides_closed: bool = False

    def dicts(self) -> Iterator[FlagDict]:
        """Yield the flags as plain values, most money first."""
        flags = (flag for flag, _status in self._listed())
        # Translate one flag at a time, so that a county's flags are never all in memory.
        while flag := worded_json(partial(next, flags, None), self.found.config.settings.language):
            yield flag

    def _listed(self) -> Iterator[tuple[FlagDict, FlagStatus]]:
        red_flags = red_flags_of(self.found.config)
        names = self._names()
        for flag, status in self.found.flags():
            is_hidden = self.hides_closed and status.state is FlagState.CLOSED
            if is_hidden or not (self._is_then(flag) and self._is_there(flag)):
                continue
            red_flag = red_flags[flag.name]
            day = flag.day if flag.is_dated else min(flag.day, self.found.as_of)
            rows = [
                FlaggedRowDict(
                    village=row.village,
                    file=row.file,
                    line=row.line or None,
                    cells=self._named_cells(row),
                    receipts=list(row.receipts),
                )
                for row in flag.rows
            ]
            steps = [_step_dict(step, is_old=step in status.old_steps) for step in status.all_steps]
            values = FlagDict(
                flag=flag.name,
                village=flag.village,
                file=flag.rows[0].file,
                line=flag.rows[0].line or None,
                amount=None if flag.amount is None else f"{flag.amount:.2f}",
                message=flag.text,
                id=flag.id,
                state=status.state.value,
                age=status.age(self.found.as_of),
                day=day.isoformat(),
                dated=flag.is_dated,
                village_name=names[flag.village],
                title=translate_message(red_flag.title),
                question=translate_message(red_flag.question),
                likely=flag.is_likely,
                rule=red_flag.stated_rule,
                innocent=translate_message(red_flag.innocent),
                look_at=translate_message(red_flag.look_at),
                note=status.note,
                digest=flag.digest,
                rows=rows,
                steps=steps,
            )
            yield values, status

    def _named_cells(self, row: FlaggedRow) -> dict[str, str]:
        """Return a row's cells with their columns and choices as the county names them."""
        config = self.found.config
        cells = dict(row.cells)
        item = config.catalogue.versions.get(row.item, (config.catalogue.register,))[-1]
        # A row may be in any of a document's lists.
        schemas = (item.schema, *item.parts.values())
        schema = max(schemas, key=lambda schema: sum(field.name in cells for field in schema.fields))
        return names_in(config.settings.language, schema).record(cells)

    def json(self) -> Iterator[str]:
        """Yield the parts of one list."""
        separator = "["
        for flag in self.dicts():
            yield f"{separator}\n{indent(json.dumps(flag, ensure_ascii=False, indent=1), ' ')}"
            separator = ","
        yield "[]\n" if separator == "[" else "\n]\n"

    def csv(self) -> Iterator[str]:
        """Yield the heading, and a line for each flag with its sentences in the user's language."""
        yield _csv_line(_CSV_COLUMNS)
        for flag, _status in self._listed():
            rows = "\n".join(_places_in_order(flag["rows"]))
            steps = "\n".join(map(_step_line, flag["steps"]))
            cells: dict[str, object] = {**flag, "rows": rows, "steps": steps, "likely": int(flag["likely"])}
            cells["dated"] = int(flag["dated"])
            yield _csv_line(cells[name] for name in _CSV_COLUMNS)

    def text(self) -> Iterator[str]:
        """Yield a paragraph for each flag, the notes, and the count."""
        states = Counter({translate_message(title): 0 for title in STATE_TITLES.values()})
        for flag, status in self._listed():
            states[_("reopened") if status.reopening else status.title] += 1
            yield without_unseen(lines_text(_lines(flag, status.title), "  ")) + "\n\n"
        yield from (f"{note}\n" for note in self._unseen())
        counts = join_texts(
            NP_("clauses", ", "), (f"{title} {count}" for title, count in states.items() if count)
        )
        villages = sum(village.kind in ("village", "community") for village in self.found.villages.values())
        offices = len(self.found.villages) - villages
        if offices:
            summary = _(
                "Villages and communities checked: {villages}; township or county offices: {offices}; "
                "flags listed: {count}"
            )
        else:
            summary = _("Villages and communities checked: {villages}; flags listed: {count}")
        summary = summary.format(villages=villages, offices=offices, count=states.total())
        yield f"{summary}{counts and _(': ')}{counts}\n"
        yield from (f"{note}\n" for note in self._unlisted())
        if gone := sum(not gone_flag.is_closed for _slug, gone_flag in self.found.gone):
            sentence = ngettext(
                "Another {count} was asked about and is no longer raised, but has not been closed; the "
                "audit site also counts it as open.",
                "Another {count} were asked about and are no longer raised, but have not been closed; the "
                "audit site also counts them as open.",
                gone,
            )
            yield sentence.format(count=gone) + "\n"
        yield (
            _(
                "A flag is a question, not a verdict. Misconduct such as kickbacks leaves no trace "
                "in the records, so the absence of flags proves nothing."
            )
            + "\n"
        )

    def warnings(self) -> Iterator[str]:
        """Yield what makes the list incomplete or a state wrong."""
        county_flags = self.found
        if county_flags.config.settings.private_content is None:
            yield _(
                "The private content folder is not available, so private lists were not compared, "
                "rules about individuals were not applied, and answers and closures cannot be shown"
            )
        unread = {finding.place.file for finding in county_flags.county.findings if finding.is_error}
        for file in sorted(unread):
            yield _("{file} was not read, and so not compared").format(file=mask_digits(file))
        left_out = [
            sentence
            for unseen in map(county_flags.unseen, county_flags.villages)
            for sentence in (*unseen.left_out, *unseen.unfit)
        ]
        shown = left_out if len(county_flags.villages) == 1 else left_out[:_SHOWN_REASONS]
        yield from shown
        if rest := len(left_out) - len(shown):
            yield ngettext(
                "{count} more was not compared; see cunwu check",
                "{count} more were not compared; see cunwu check",
                rest,
            ).format(count=rest)
        yield from county_flags.problems
        if county_flags.failures:
            yield ngettext(
                "There was {count} program error, so some rules were not applied",
                "There were {count} program errors, so some rules were not applied",
                len(county_flags.failures),
            ).format(count=len(county_flags.failures))

    def notes(self) -> Iterator[str]:
        """Yield all that the list of flags does not show."""
        yield from self._unseen()
        yield from self._unlisted()

    def _unlisted(self) -> Iterator[str]:
        """Yield the sentences that count the flags which the periods leave out, and the hidden ones."""
        flags = self.found.flags() if self.periods or self.hides_closed else ()
        counts = Counter(
            (self._is_then(flag), status.state is FlagState.CLOSED)
            for flag, status in flags
            if self._is_there(flag)
        )
        if count := counts[False, False]:
            sentence = ngettext(
                "{count} more open flag is outside this period and not listed; "
                "omit the period to see all flags.",
                "{count} more open flags are outside this period and not listed; "
                "omit the period to see all flags.",
                count,
            )
            yield sentence.format(count=count)
        if self.hides_closed and (count := counts[True, True]):
            yield ngettext(
                "{count} closed flag is not listed.", "{count} closed flags are not listed.", count
            ).format(count=count)

    def _unseen(self) -> Iterator[str]:
        """Yield the flags that are gone, the warnings, and what was not compared: in full for one village."""
        county_flags = self.found
        names = self._names()
        for slug, gone in county_flags.gone:
            if not gone.is_closed or not self.hides_closed:
                steps = (_step_line(_step_dict(step, is_old=False)) for step in gone.steps)
                lines = (names[slug] + _(": ") + gone.sentence, gone.as_asked, *steps)
                yield without_unseen(lines_text(filter(None, lines), "  "))
        yield from self.warnings()
        yield from self._gaps()
        yield from self._spot_check()
        if len(county_flags.villages) == 1:
            yield from self._not_compared_in_village(next(iter(county_flags.villages)))
        else:
            yield from self._not_compared_in_county(names)

    def _not_compared_in_village(self, slug: str) -> Iterator[str]:
        red_flags = red_flags_of(self.found.config)
        sentences = ordered_notes(self.found.unseen(slug).not_compared)
        if sentences:
            yield _("Not compared:")
        for sentence, rules in sentences.items():
            titles = join_texts(N_("; "), (translate_message(red_flags[name].title) for name in rules))
            line = "  " + one_line(sentence)
            yield line + as_aside(titles) if titles else line

    def _not_compared_in_county(self, names: dict[str, str]) -> Iterator[str]:
        """Yield the largest amounts that were not compared, and the most common other reasons."""
        county_flags = self.found
        reasons: Counter[str] = Counter()
        sums: list[tuple[Decimal, str, str]] = []
        for slug in county_flags.villages:
            notes = county_flags.unseen(slug).not_compared
            reasons.update(list(dict.fromkeys(note.reason for note in notes if not note.amount)))
            sums += dict.fromkeys((note.amount, names[slug], note.reason) for note in notes if note.amount)
        if reasons or sums:
            yield _("Not compared (name a single village to see all: cunwu flags VILLAGE):")
        for amount, name, reason in sorted(sums, key=lambda by_amount: -by_amount[0])[:_SHOWN_SUMS]:
            yield "  " + _("{village}, ¥{amount} involved: {reason}").format(
                village=name, amount=money(amount), reason=one_line(reason)
            )
        if len(sums) > _SHOWN_SUMS:
            yield "  " + _("{count} more with smaller amounts").format(count=len(sums) - _SHOWN_SUMS)
        for reason, count in reasons.most_common(_SHOWN_REASONS):
            yield "  " + ngettext(
                "{count} village or office: {reason}", "{count} villages and offices: {reason}", count
            ).format(count=count, reason=one_line(reason))
        if len(reasons) > _SHOWN_REASONS:
            unlisted = len(reasons) - _SHOWN_REASONS
            yield "  " + ngettext("and {count} other reason", "and {count} other reasons", unlisted).format(
                count=unlisted
            )

    def _spot_check(self) -> Iterator[str]:
        """Yield the payments of a single village that no other table accounts for."""
        if len(self.found.villages) != 1:
            return
        check = self.found.unseen(next(iter(self.found.villages))).spot_check
        if check.largest:
            yield without_unseen(lines_text((check.sentence, *check.largest), "  "))

    def _gaps(self) -> Iterator[str]:
        """Yield a line for each village with gaps, largest first; of a single village, each gap."""
        county_flags = self.found
        names = self._names()
        villages = ((slug, county_flags.unseen(slug).gaps) for slug in county_flags.villages)
        largest_first = sorted(
            (by_money(gaps[0]), slug, said_of_gaps(gaps)) for slug, gaps in villages if gaps
        )
        for _key, slug, sentence in largest_first:
            yield names[slug] + _(": ") + sentence
            if len(county_flags.villages) == 1:
                for gap in county_flags.unseen(slug).gaps:
                    row = gap.rows[0]
                    form = _("{state} (id {id}, digest {digest})")
                    words = one_line(f"  {row.file}:{row.line}  {row.lead}  {gap.text}")
                    yield without_unseen(form.format(state=words, id=gap.id, digest=gap.digest))

    def _names(self) -> dict[str, str]:
        county = self.found.county
        names = distinct_names(county.villages, county.townships)
        return {village.slug: names[village.folder] for village in county.villages}

    def _is_then(self, flag: Flag) -> bool:
        """Return whether the flag's day, or the period of one of its tables, overlaps one of the periods."""
        if not self.periods:
            return True
        spans = [Period.holding(flag.day, "day"), *filter(None, (_period_of(row.stem) for row in flag.rows))]
        return any(period.overlaps(span) for period in self.periods for span in spans)

    def _is_there(self, flag: Flag) -> bool:
        """Return whether one of the flag's rows is below one of the paths."""
        files = (f"{row.file}/" for row in flag.rows)
        return not self.below or any(file.startswith(f"{path}/") for file in files for path in self.below)


def _period_of(stem: str) -> Period | None:
    try:
        return read_stem(stem)[0]
    except ValueError:
        return None


def _step_dict(step: Step, *, is_old: bool) -> StepDict:
    return StepDict(step=step.kind.value, day=step.day.isoformat(), by=step.by, text=step.text, old=is_old)


def _step_line(step: StepDict) -> str:
    words = " ".join(filter(None, (step["day"], step["by"], step["step"])))
    if step["old"]:
        words = f"{words}{_(' (before the change)')}"
    if step["text"]:
        words = f"{words}{_(': ')}{' '.join(step['text'].splitlines())}"
    return words


def _place(row: FlaggedRowDict) -> str:
    return f"{row['file']}:{row['line']}" if row["line"] else row["file"]


def _places_in_order(rows: list[FlaggedRowDict]) -> Iterator[str]:
    return map(_place, in_file_order(rows, lambda row: (row["file"], row["line"] or 0)))


def _lines(flag: FlagDict, state: str) -> Iterator[str]:
    if flag["age"] is not None:
        state = ngettext(
            "{state}, asked {days} day ago", "{state}, asked {days} days ago", flag["age"]
        ).format(state=state, days=flag["age"])
    amount = _("¥{amount}").format(amount=money(Decimal(flag["amount"]))) if flag["amount"] else ""
    yield "  ".join(filter(None, (amount, flag["village_name"], flag["title"], f"[{flag['flag']}]")))
    yield flag["message"]
    places = list({_place(row): row for row in flag["rows"]}.values())
    yield from _places_in_order(places[:_SHOWN_ROWS])
    if len(places) > _SHOWN_ROWS:
        unlisted = len(places) - _SHOWN_ROWS
        yield ngettext("and {count} more row", "and {count} more rows", unlisted).format(count=unlisted)
    if flag["state"] != FlagState.CLOSED:
        yield _("Ask: {question}").format(question=flag["question"])
        yield _("Possible innocent explanation: {innocent}").format(innocent=flag["innocent"])
    yield from map(_step_line, flag["steps"])
    if flag["note"]:
        yield flag["note"]
    yield _("{state} (id {id}, digest {digest})").format(state=state, id=flag["id"], digest=flag["digest"])


def _csv_line(cells: Iterable[object]) -> str:
    return format_csv([("" if cell is None else spreadsheet_text(format(cell)) for cell in cells)])
