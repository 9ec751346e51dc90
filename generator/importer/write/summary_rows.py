"""Adds to a summary the rows for categories that a corrected ledger has and the summary lacks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from generator.checks.cross_table import sums_elsewhere
from generator.checks.derived_amounts import Others
from generator.importer.write.edit_csv import read_rows, written_rows
from generator.model.resource import Resource
from generator.readers.csv_file import read_csv
from generator.readers.table_reader import TableReader


def with_missing_rows(summary: Resource, before: Others, after: Others) -> Resource:
    """Return ``summary`` with a row of 0 above its total for each sum that only the tables ``after`` have."""
    schema, options = summary.item.schema, summary.item.laws.get("period_balance", {})
    missing = list(_missing(summary, before, after)) if "kind" in options else []
    rows = read_rows(summary.committed, schema) if missing and summary.committed else None
    if rows is None or len(schema.primary_key) != 1:
        return summary
    key, label = schema.primary_key[0], options["label"]
    lines = [dict(zip(rows.header, row, strict=True)) for row in rows.rows]
    number = max((int(line[key]) for line in lines if line[key].isdecimal()), default=0)
    for cells in missing:
        total = {**cells, label: options["total"]}
        place = next((place for place, line in enumerate(lines) if total.items() <= line.items()), None)
        if place is not None:
            number += 1
            lines.insert(place, {**cells, key: str(number), options["amount"]: "0"})
    content = written_rows(
        rows, [rows.header, *([line.get(name, "") for name in rows.header] for line in lines)]
    )
    table, findings = read_csv(content, summary.path, TableReader(schema))
    if any(finding.is_error for finding in findings):
        return summary
    return replace(summary, table=table, committed=content)


def _missing(summary: Resource, before: Others, after: Others) -> Iterator[Mapping[str, str]]:
    """Yield the cells that name each missing row."""
    kind = summary.item.laws["period_balance"]["kind"]
    for rule in summary.item.laws.get("cross_total", {}).get("rules", ()):
        where, by = rule.get("where", {}), tuple(rule.get("by", ()))
        was, now = (
            sums_elsewhere(side.get(rule["item"], ()), summary.period, rule) for side in (before, after)
        )
        if was is None or now is None or "other_series" in rule or len(where.get(kind, ())) != 1:
            continue
        present = set(summary.table.keys((kind, *by)))
        for series, amount in now.items():
            cells = {kind: where[kind][0], **dict(zip(by, series, strict=True))}
            is_meant = all(cells.get(name) in words for name, words in where.items())
            if is_meant and amount and not was.get(series) and tuple(cells.values()) not in present:
                yield cells
