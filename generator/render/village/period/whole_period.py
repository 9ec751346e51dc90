"""The view of a period whose ledger is in several files."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.core.values.resource import Resource
from generator.render.answers.ledger_answers import month_answer
from generator.render.data.ledger_summary import by_period
from generator.render.data.village_data import VillageData
from generator.render.village.period.history_part import history_of_files
from generator.render.village.period.ledger_part import (
    equations_of,
)
from generator.render.village.period.ledger_status import (
    file_line,
    ledger_notes,
    sign_offs,
)
from generator.render.village.period.neighbours import link_to_whole, neighbours_of
from generator.render.village.period.owner_corrections import corrections_by_owner
from generator.render.village.period.period_charts import period_charts
from generator.render.village.period.period_tables import (
    ledgers_html,
)
from generator.render.village.period.period_view import PeriodView
from generator.render.village.period.record_head import (
    subtitle_of,
)
from generator.render.village.period.table_warnings import unchecked_of
from generator.render.village.year.month_bill import whole_period_bill


def as_whole_period(village_data: VillageData, view: PeriodView, files: Sequence[Resource]) -> PeriodView:
    """Return the ``view`` of the first ledger, extended to all of the period's ``files``."""
    before, after = neighbours_of(village_data, files[0])
    view = replace(view, older=link_to_whole(village_data, before), newer=link_to_whole(village_data, after))
    return _with_statuses(village_data, _with_all_figures(village_data, view, files), files)


def _with_all_figures(village_data: VillageData, view: PeriodView, files: Sequence[Resource]) -> PeriodView:
    """Return the first ledger's view with the sums and entries of all ``files``."""
    first = files[0]
    answer = month_answer(village_data, files)
    bill = whole_period_bill(village_data, files, answer)
    if bill is None or bill.rows is None:
        return view
    [summary] = by_period(village_data.summaries[file.path] for file in files)
    equations = tuple(equations_of(village_data, summary, summary.resource))
    corrections = corrections_by_owner(village_data, files, bill)
    rows = replace(
        view.rows,
        charts=tuple(period_charts(first, first.table, summary)) if view.rows.charts else (),
        table=ledgers_html(village_data, files, bill.rows),
        groups=None,
    )
    return replace(
        view,
        title=first.period_title,
        subtitle=subtitle_of(first, summary, is_named=False),
        answer=answer,
        sentences=(answer.sentence, *answer.details, *answer.remarks),
        ledger=replace(view.ledger, equations=equations, bill=bill, owner_corrections=corrections),
        rows=rows,
    )


def _with_statuses(village_data: VillageData, view: PeriodView, files: Sequence[Resource]) -> PeriodView:
    """Return the view with the review, warnings and corrections of all ``files``."""
    lines = tuple(file_line(village_data, file) for file in files)
    reconciled = view.ledger.reconciled and files[0].as_part(view.ledger.reconciled)
    unchecked = {unchecked_of(file, village_data.summaries[file.path]) for file in files}
    rows = replace(
        view.rows,
        unchecked=view.rows.unchecked if len(unchecked) == 1 else "",
        notes=tuple(ledger_notes(village_data, files, view.sentences)),
    )
    return replace(
        view,
        chip=view.chip if all(line.chip == view.chip for line in lines) else None,
        ledger=replace(view.ledger, files=lines, reconciled=reconciled),
        rows=rows,
        history=history_of_files(village_data, view.history, files),
        source=replace(view.source, sign_off=sign_offs(village_data, files)),
    )
