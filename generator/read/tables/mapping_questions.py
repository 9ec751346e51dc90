"""Asks how a village's committed ledgers are to be read, and proposes the answers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from generator.core.config.folder_names import in_own_folder
from generator.core.git.file_versions import committed_version
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import search_keys
from generator.read.formats.cells.entry_texts import likely_side
from generator.read.formats.cells.header_names import heading_set
from generator.read.formats.cells.quoting import typed
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.columns.mapped_direction import direction_of
from generator.read.grids.columns.mapped_headings import top_lines
from generator.read.grids.proposals.proposal import Proposal, numbered
from generator.read.grids.proposals.propose_mappings import (
    MAPPING_QUESTIONS,
    PROPOSED,
    is_mapping_question,
    is_one_stray_column,
    propose_mappings,
)
from generator.read.tables.committed_grid import grid_by_shape
from generator.read.tables.csv_file import table_text


def with_questions(
    ledger: Resource, resources: Sequence[Resource], shown: ShownFiles, mapping_errors: Sequence[Finding]
) -> Resource:
    """Return a ledger with the question about its signs, if that is open, and with the proposed mappings."""
    findings = list(ledger.findings)
    signed = ledger.table.signed_amount
    others = [resource for resource in resources if resource.item.name == ledger.item.name]
    rest = [resource for resource in others if resource is not ledger]
    is_open = signed and ledger not in shown and not _follows_a_balance(ledger, others, shown)
    if signed and is_open and not are_signs_settled(signed.headings, others, shown):
        place = Place(ledger.path, signed.line)
        findings.append(Finding.of("amount-direction", place, heading=signed.heading))
    questions = [finding for finding in findings if is_mapping_question(finding, ledger.item.schema)]
    if questions and mapping_errors:
        # The answers may be in the broken mappings.yaml, so its error is what holds the ledger back.
        return replace(
            ledger, findings=(*(finding for finding in findings if finding not in questions), *mapping_errors)
        )
    is_first = bool(questions) and not ledger.item.schema.currency and is_currency_open(rest, shown)
    proposals = proposals_for(ledger, {}, may_set_currency=is_first) if questions else []
    if proposals and not is_one_stray_column(questions, proposals):
        place = Place(ledger.path, questions[0].place.line)
        command = f"cunwu import {typed(ledger.path)} --accept 1"
        findings = [finding for finding in findings if finding not in questions]
        listed = numbered(proposals, asks_currency=is_first)
        findings.append(Finding.of(PROPOSED, place, proposals=listed, command=command))
    if not questions and ledger.mappings and ledger not in shown:
        findings += _doubt_direction(ledger, rest)
    return replace(ledger, findings=tuple(findings))


def _doubt_direction(ledger: Resource, others: Sequence[Resource]) -> Iterator[Finding]:
    """Yield an error if a list took a saved direction, but its descriptions suggest the other one."""
    mapping = ledger.mappings[0]
    schema = ledger.item.schema
    side = direction_of(mapping, schema)
    # The first file with these headings is the one whose totals the clerk confirmed.
    earlier = [
        resource for resource in others if (resource.period, resource.slug) < (ledger.period, ledger.slug)
    ]
    if not side or not any(resource.mappings == ledger.mappings for resource in earlier):
        return
    ledger_descriptions = descriptions_by_side([ledger])
    if all(ledger_descriptions.values()):
        return  # the signs show each entry's direction
    if likely_side(ledger_descriptions[side], schema, descriptions_by_side(earlier)) not in ("", side):
        heading = next(text for text, name in mapping.columns.items() if name == schema.name_of(side))
        yield Finding.of("amount-direction", Place(ledger.path, 1), heading=heading)


def descriptions_by_side(ledgers: Iterable[Resource]) -> dict[str, set[str]]:
    """Return the descriptions of the ledgers' "income" and of their "expense", without those of refunds."""
    by_side: dict[str, set[str]] = {"income": set(), "expense": set()}
    for table in (ledger.table for ledger in ledgers if len(ledger.table)):
        texts = table.texts.get(table.schema.name_of("lead") or "", ())
        for side, descriptions in by_side.items():
            amounts = table.amounts(table.schema.name_of(side) or "")
            descriptions.update(text for text, amount in zip(texts, amounts, strict=False) if amount > 0)
    return by_side


def _follows_a_balance(ledger: Resource, ledgers: Sequence[Resource], shown: ShownFiles) -> bool:
    """Return whether an earlier ledger with the same headings has a balance, and no mapping was lost."""
    signed = ledger.table.signed_amount
    if signed is None or shown.mapping(ledger.unique_path):
        return False
    earlier = (resource for resource in ledgers if resource.period.end < ledger.period.start)
    return any(
        _states_a_balance(resource.table) and _has_headings(resource.committed, signed.headings)
        for resource in earlier
    )


def _has_headings(content: bytes | None, headings: Iterable[str]) -> bool:
    return heading_set(headings) in map(heading_set, top_lines(table_text(content)))


def _states_a_balance(table: Table) -> bool:
    schema = table.schema
    balances, categories = (
        table.texts.get(schema.name_of(role) or "", ()) for role in ("balance", "category")
    )
    return (
        table.balances.states_opening
        or any(balances)
        or any(word in schema.rows.openings for word in categories)
    )


def proposals_for(
    ledger: Resource,
    given: Mapping[str, str],
    *,
    values: Mapping[tuple[str, str], str] | None = None,
    currency: str = "",
    may_set_currency: bool = True,
) -> list[Proposal]:
    """Return the mappings that could read a committed ledger, and that agree with the ``given`` answers."""
    try:
        grid = grid_by_shape(table_text(ledger.committed))
    except TextProblem:
        return []
    schema = ledger.item.schema
    answers = ColumnMapping(given, values or {}, currency=currency)
    return propose_mappings(
        grid, schema, ledger.period, answers, may_set_currency=may_set_currency and not schema.currency
    )


def is_currency_open(ledgers: Iterable[Resource], shown: ShownFiles) -> bool:
    """Return whether a new currency would relabel none of ``ledgers``: all still wait for their mapping."""
    return all(not shown.last(ledger) and any(map(_asks_for_mapping, ledger.errors)) for ledger in ledgers)


def _asks_for_mapping(finding: Finding) -> bool:
    return finding.code == PROPOSED or finding.code in MAPPING_QUESTIONS


def are_signs_settled(headings: Sequence[str], ledgers: Sequence[Resource], shown: ShownFiles) -> bool:
    """Return whether a ledger with these headings has an opening balance, or has been published."""
    wanted = heading_set(headings)
    amounts = filter(None, (ledger.table.signed_amount for ledger in ledgers))
    if any(amount.has_opening and heading_set(amount.headings) == wanted for amount in amounts):
        return True
    return any(_has_headings(_published_content(ledger, shown), headings) for ledger in reversed(ledgers))


def _published_content(ledger: Resource, shown: ShownFiles) -> bytes | None:
    # A ledger that was published with a mapping says nothing about how it reads without one.
    if shown.mapping(ledger.unique_path):
        return None
    if ledger in shown:
        return ledger.committed
    digest = shown.last(ledger)
    path = ledger.unique_path if ledger.is_named_freely else ledger.path
    return committed_version(shown.log.parent, in_own_folder(path), digest, search_keys) if digest else None
