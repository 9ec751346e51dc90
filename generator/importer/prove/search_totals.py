"""Looks for the lines that state the sum of a run of others, and weighs the second evidence for each."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from itertools import islice

from generator.importer.prove.line_search import LineSearch
from generator.importer.prove.run_sums import Run, RunSums
from generator.importer.recognise.rows.figure_line import FigureLine, Likeness
from generator.importer.recognise.rows.row_words import Role

# A line that looks like an entry equals the sum of so many unequal others by no chance.
_LONG_RUN = {Likeness.NONE: 4, Likeness.WORDS: 4, Likeness.CELLS: 6}


def find_totals(search: LineSearch, block: Sequence[FigureLine], *, skips_suspects: bool) -> None:
    """Propose each line of ``block`` that states the sum of a run of lines before it."""
    roles, sums = search.roles, RunSums(search.facts)
    labels = {line.label for line, role in roles.items() if role is Role.TOTAL and line.label}
    repeats = Counter(line.label for line in block if line in search.unsettled and not line.likeness)
    # Among names, a label of another kind is odd wherever it stands.
    named = len(block) - repeats.total()
    among_names = block if 2 * named + 1 >= len(block) else block[-2:] if named else ()
    is_downwards = not block or block[0].row <= block[-1].row
    odd = (
        {line for line in among_names if not line.likeness}
        if is_downwards and not search.facts.sides
        else set()
    )
    echoes: dict[str, list[FigureLine]] = {}
    for line in block:
        if line not in roles and _may_be_total(search, line, labels):
            is_plain = line not in search.suspects and line not in search.edges
            run = sums.fit(line, is_last=False, readings=1 if is_plain else None)
            if run is not None and any(run.stated.values()) and _weigh(search, line, run, labels):
                echoes.setdefault(line.label, []).append(line)
            elif run is None and line in odd and sums.is_near(line):
                search.doubt(line, Role.TOTAL)
        if line in roles:
            sums.pass_by(line, roles[line])
            labels.update([line.label] if roles[line] is Role.TOTAL and line.label else ())
        elif skips_suspects and line in search.suspects:
            sums.pass_by(line, Role.TOTAL)
        else:
            sums.add(line)
    for label, fitting in echoes.items():
        # A label that repeats the figure before it nearly wherever it stands.
        if repeats[label] > 1 and len(fitting) >= repeats[label] - 1:
            for line in fitting:
                search.doubt(line, Role.TOTAL)


def _may_be_total(search: LineSearch, line: FigureLine, labels: set[str]) -> bool:
    if line not in search.unsettled or search.doubts.get(line) is Role.PART:
        return False
    is_odd = line.is_bare or line.lacks_mark or line in search.suspects or not line.likeness
    return is_odd or line in search.edges or line.label in labels


def _weigh(search: LineSearch, line: FigureLine, run: Run, labels: set[str]) -> bool:
    """Propose a line that fits a run as far as there is second evidence; True if it has none at all."""
    is_hinted = line.hint is Role.TOTAL and line.likeness < Likeness.CELLS
    if search.is_marked(line) or line.label in labels or is_hinted:
        search.propose(line, Role.TOTAL, is_sure=True)
        return False
    longest = _LONG_RUN[line.likeness]
    terms = list(islice(run.terms(), longest))
    is_long = len(terms) == longest and len({term.figure for term in terms}) > 1
    # A total is not dated before what it adds up.
    is_early = bool(line.day) and any(term.day > line.day for term in terms)
    is_odd = search.is_odd(line)
    is_whole = line in search.edges and run.start == 0
    if line.likeness or is_early:
        is_odd = is_odd or (line.is_bare and not search.facts.sides)
        if (is_odd and len(terms) > 1 and line.likeness < Likeness.CELLS) or (is_whole and is_long):
            search.propose(line, Role.TOTAL, is_sure=False)
    elif len(terms) > 1:
        is_odd = is_odd or (line.lacks_mark and is_whole and len(terms) > 2)
        search.propose(line, Role.TOTAL, is_sure=is_odd and (is_whole or bool(labels)))
    elif is_odd:
        search.propose(line, Role.TOTAL, is_sure=False)
    elif terms and is_whole and (line.lacks_mark or line.day in ("", search.facts.last_day, terms[0].day)):
        # Two equal payments are too common for another figure to settle this.
        search.doubt(line, Role.TOTAL)
    else:
        return not terms or line.day in ("", terms[0].day)
    return False
