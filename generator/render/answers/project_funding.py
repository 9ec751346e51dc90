"""Whose money paid for a project, as far as fields and stated links prove it.

A "fund" is money that was granted for a set purpose. Projects and funds are "things" (see ``thing_finder``):
``own`` are the rows that define one, and ``others`` the rows that cite it. The role "off_books" marks money
that another body paid directly, and which is therefore not in the village's ledger.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from generator.core.language import _, join_statements, pgettext, translate_term
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.ledger_payments import file_of
from generator.render.answers.village_answers import thing_answer
from generator.render.data.lookups.thing_finder import Thing, ThingId, ThingMention
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, money_text
from generator.subjects.finance.rows import LedgerEntry

PROJECTS = "projects"
FUNDING = "funding"
_FUNDS = "special_funds"
# The columns "source of funds", "designated purpose" and "source". They have no role: roles are in the logged
# digests, so adding one would log a correction.
_STATED_SOURCE = "资金来源"
_PURPOSE = "指定用途"
_GIVER = "来源"


class Funding(NamedTuple):
    """What the records say about the sources of a project's money."""

    # The clerk's own words in the project's row, which are quoted and never interpreted.
    stated: str
    # The parts that add up to the amount paid. Empty unless the records prove every part.
    shares: tuple[AnswerLine, ...]
    # Without shares: the funds that are linked to the project, with what each received.
    grants: tuple[AnswerLine, ...]


def funding_of(village_data: VillageData, project_id: ThingId) -> Funding:
    """Return the sources of a project's money."""
    project = village_data.things.by_id[project_id]
    payments = _payments(village_data, project)
    funds = _linked_funds(village_data, project, payments)
    shares = _shares(village_data, project, funds, payments)
    grants = () if shares else tuple(_grant_line(village_data, fund) for fund in funds)
    return Funding(str(project.newest.cell(_STATED_SOURCE) or ""), shares, grants)


def current_projects(village_data: VillageData) -> list[Thing]:
    """Return the projects in the newest table whose period has begun; none if that table is held back."""
    periods = (resource.period for resource in village_data.items.get(PROJECTS, ()))
    newest = max((period for period in periods if village_data.has_come(period.start)), default=None)
    projects = (thing for thing in village_data.things.by_id.values() if thing.id[0] == PROJECTS)
    return [project for project in projects if project.newest.resource.period == newest]


def funding_answers(village_data: VillageData) -> Iterator[Answer]:
    """Yield an answer to "whose money paid for it?" for each current project whose records have one."""
    for project in current_projects(village_data):
        funding = village_data.once(funding_of, project.id)
        lead = thing_answer(village_data, project)
        if lead is None or not (funding.stated or funding.shares or funding.grants):
            continue
        if funding.stated:
            sentence = _("The recorded source of funds for {project} is: {source}.")
        elif funding.shares:
            sentence = _("The money paid for {project} came from these sources.")
        else:
            sentence = _(
                "Earmarked funds are linked to {project}, but the records do not show how much each one paid."
            )
        question = _("Where did the money for {project} come from?").format(project=project.title)
        yield Answer(
            item=PROJECTS,
            name=f"{FUNDING}/{project.key}",
            asked=(question,),
            sentence=sentence.format(project=project.title, source=funding.stated.rstrip("。.")),
            span=lead.span,
            start=lead.start,
            end=lead.end,
            source=lead.source,
            url=lead.url,
            lines_title=pgettext("project", "Where the money came from") if funding.shares else "",
            lines=funding.shares or funding.grants,
            remarks=lead.remarks,
        )


def _payments(village_data: VillageData, project: Thing) -> list[LedgerEntry]:
    """Return the payments and their reversals that cite a project. A transfer pays nobody."""
    citing = {(row.resource.path, row.index) for row in project.others}
    ledgers = {row.resource.path: row.resource for row in project.others if row.resource.item.is_ledger}
    return [
        entry
        for path, ledger in ledgers.items()
        for entry in file_of(village_data, ledger).entries
        if not entry.is_income and (path, entry.row.index) in citing
    ]


def _linked_funds(village_data: VillageData, project: Thing, payments: Sequence[LedgerEntry]) -> list[Thing]:
    """Return the funds that cite the project, or that the project's rows or payments cite."""
    things = village_data.things
    paid = {(payment.row.resource.path, payment.row.index) for payment in payments}
    rows = [row for row in project.others if (row.resource.path, row.index) in paid]
    cited = {thing.id for entry in (*project.own, *rows) for thing in things.cited_by(entry)}
    citing = {(entry.resource.path, entry.index) for entry in project.others}
    funds = []
    for fund in things.by_id.values():
        if fund.id[0] != _FUNDS:
            continue
        if fund.id in cited or any((row.resource.path, row.index) in citing for row in fund.own):
            funds.append(fund)
    return funds


def _shares(
    village_data: VillageData, project: Thing, funds: Sequence[Thing], payments: Sequence[LedgerEntry]
) -> tuple[AnswerLine, ...]:
    """Split the amount paid into each fund's part, what others paid directly, and the rest."""
    row = project.newest
    paid = row.cell(project.rule.done)
    direct = row.value("off_books") or ZERO
    if not paid or row.table.schema.field_named(project.rule.done).unit != YUAN:
        return ()
    if funds and _paid(payments) != paid - direct:
        return ()
    shares = []
    rest = paid - direct
    for fund in funds:
        if not (_is_only_for(village_data, fund, project) and _accounts_for(village_data, fund, payments)):
            return ()
        if used := _spent(fund.own):
            rest -= used
            giver = str(fund.newest.cell(_GIVER) or "")
            shares.append(
                AnswerLine(fund.title, money_text(used), used, giver, village_data.thing_url(fund.id))
            )
    if direct:
        shares.append(AnswerLine(_("Paid directly by another body"), money_text(direct), direct))
    if not shares or rest < 0:
        return ()
    if rest:
        shares.append(AnswerLine(_rest_label(payments), money_text(rest), rest))
    return tuple(shares)


def _rest_label(payments: Sequence[LedgerEntry]) -> str:
    """Name the books that paid the rest. The rest may include a grant or a gift that nobody linked."""
    entities = {payment.owner for payment in payments}
    if len(entities) != 1 or "" in entities:
        return _("Other money from the accounts")
    return _("Other money from the accounts of {entity}").format(entity=translate_term(entities.pop()))


def _is_only_for(village_data: VillageData, fund: Thing, project: Thing) -> bool:
    """Return whether every row of a fund gives the project, and nothing else, as its purpose."""
    for row in fund.own:
        purpose, _cited = village_data.things.label_and_thing(str(row.cell(_PURPOSE) or ""))
        cited = [thing.id for thing in village_data.things.cited_by(row)]
        if cited != [project.id] or purpose not in ("", project.title):
            return False
    return True


def _accounts_for(village_data: VillageData, fund: Thing, payments: Sequence[LedgerEntry]) -> bool:
    """Return whether a fund's tables cover the time of the payments, and report no use beyond them."""
    days = [payment.day for payment in payments]
    periods = [row.resource.period for row in fund.own]
    if not days or any(row.value("off_books") for row in fund.own):
        return False
    if any(before.end + timedelta(days=1) != after.start for before, after in pairwise(periods)):
        return False
    # A fund that had money before its first table, or still has some, may have paid more than is reported.
    if fund.own[0].value("opening") and min(days) < periods[0].start:
        return False
    is_up_to_date = max(days) <= periods[-1].end and village_data.is_whole(fund.newest.resource)
    if fund.newest.value("closing") and not is_up_to_date:
        return False
    covered = [payment for payment in payments if payment.day <= periods[-1].end]
    return 0 <= _spent(fund.own) <= _paid(covered)


def _grant_line(village_data: VillageData, fund: Thing) -> AnswerLine:
    """Return a fund with its income and its purpose, which may be wider than one project."""
    notes = []
    for row in fund.own:
        column = row.table.schema.name_of("income")
        if column and row.cell(column):
            wording = _("{amount} received in {period}")
            notes.append(wording.format(period=row.resource.period.title, amount=row.figure(column)))
    if purpose := fund.newest.cell(_PURPOSE):
        notes.append(_("earmarked for {purpose}").format(purpose=purpose))
    return AnswerLine(fund.title, note=join_statements(notes), url=village_data.thing_url(fund.id))


def _paid(payments: Sequence[LedgerEntry]) -> Decimal:
    return sum((payment.amount for payment in payments), ZERO)


def _spent(rows: Sequence[ThingMention]) -> Decimal:
    return sum((row.value("expense") or ZERO for row in rows), ZERO)
