"""Completes an upload from the line of the board on which the clerk pressed "Submit tables" (交表).

The line supplies only what a sheet leaves unsaid. A sheet that names another village, item or period is read
as what it says.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.uploads import TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import parse_table_hints

# The findings that report a gap in a sheet's identity, and the hint that fills each gap.
_HINT_FOR = {
    "sheet-item-unknown": "item",
    "sheet-village-absent": "village",
    "sheet-village-several": "village",
    "sheet-period-absent": "period",
    "sheet-period-other": "period",
    "sheet-date-year": "period",
}


def owed_line_in(form: Mapping[str, str], snapshot: CountySnapshot) -> TableHints:
    """Return the line that a form was sent from, empty for the drop zone; raises BadFormError."""
    return parse_table_hints({name: form.get(f"line.{name}", "") for name in _HINT_FOR.values()}, snapshot)


def fill_from_line(context: AppContext, upload: Upload, line: TableHints) -> None:
    """Store the village, item and period of ``line`` for those sheets of an upload that lack them."""
    if line == TableHints() or upload.document is not None:
        return
    # The importer stops at a sheet's first gap, so filling one may reveal the next.
    while True:
        imported = context.read(context.uploads.load(upload.key))
        sheets = dict(imported.upload.sheets)
        for file, cell_finding in imported.findings:
            if cell_finding.finding.is_error and (name := _HINT_FOR.get(cell_finding.finding.code)):
                hints = sheets.get((file, cell_finding.sheet), TableHints())
                sheets[file, cell_finding.sheet] = replace(hints, **{name: getattr(line, name)})
        if sheets == imported.upload.sheets:
            return
        context.uploads.save(replace(imported.upload, sheets=sheets))
