"""Finds where a corrected row is on its page today.

A row's "life" is the series of its versions across corrections. Records are "regrouped" when their rows are
divided differently among files.
"""

from __future__ import annotations

from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.row_lives import RowLife, current_rows, follow_regrouped, lives_by_row
from generator.compare.corrections.row_sentences import sentence_count
from generator.compare.diff.diff_phrases import column_lines
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import row_references
from generator.core.values.table import Table
from generator.render.data.lookups.articles import read_articles
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import own_corrections
from generator.subjects.rules.edition import article_table


def corrected_rows(
    village_data: VillageData, resource: Resource, table: Table, part: str = ""
) -> dict[int, RowLife]:
    """Return, by index, the history of each row of ``table`` that changed or was added after publication."""
    regrouped = village_data.once(_regrouped_lives)
    if resource.path in regrouped:
        return current_rows(regrouped[resource.path], table, part)
    corrections = own_corrections(village_data, resource.path)
    # Rows cannot be traced across a version that cannot be compared.
    if (
        not corrections
        or resource.item.is_private
        or any(correction.changes.refusal for correction in corrections)
    ):
        return {}
    return lives_by_row(reversed(corrections), table, part)


def _regrouped_lives(village_data: VillageData) -> dict[str, list[RowLife]]:
    return follow_regrouped(village_data.corrections.entries, village_data.corrections.regroupings)


def row_fragment(village_data: VillageData, resource: Resource, correction: Correction) -> str:
    """Return the URL fragment, such as "#n003", of a correction's first row; "" if the page has none."""
    for anchor, kind in _changed_rows(village_data, resource, correction):
        if kind != "renumbered":
            return f"#{anchor}"
    return ""


def changes_only_current_rows(village_data: VillageData, resource: Resource, correction: Correction) -> bool:
    """Return whether a correction did nothing but change rows that are still on the page."""
    if correction.meanings:
        return False
    for table in correction.changes.tables:
        if table.is_replaced or any(column_lines(table.difference.columns)):
            return False
    changed = sum(kind == "changed" for _anchor, kind in _changed_rows(village_data, resource, correction))
    return 0 < changed == sentence_count(correction)


def _changed_rows(
    village_data: VillageData, resource: Resource, correction: Correction
) -> list[tuple[str, str]]:
    """Return the anchor of each row on the page that a correction changed, and the kind of the change."""
    return village_data.once(_rows_by_changes, resource).get(id(correction.changes), [])


def _rows_by_changes(village_data: VillageData, resource: Resource) -> dict[int, list[tuple[str, str]]]:
    # Copies of one correction share their ``changes``, and two corrections may have equal ones.
    rows: dict[int, list[tuple[str, str]]] = {}
    for anchor, life in _rows_by_anchor(village_data, resource).items():
        for version in life.versions:
            rows.setdefault(id(version.made.changes), []).append((anchor, version.kind))
    return rows


def _rows_by_anchor(village_data: VillageData, resource: Resource) -> dict[str, RowLife]:
    table = village_data.tables.get(resource.path)
    if table is not None and not resource.item.is_document:
        keys = row_references(table)
        rows = corrected_rows(village_data, resource, table)
        return {row_anchor(keys[index]): life for index, life in rows.items()}
    for name, part in resource.parts.items():
        if part is article_table(resource):
            articles = read_articles(part)
            rows = corrected_rows(village_data, resource, part, name)
            return {articles[index].anchor: life for index, life in rows.items()}
    return {}
