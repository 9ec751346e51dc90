"""Finds the debts and contracts in which the village may be on the other side than its pages would show."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.entry_mark import REMARKS, is_marked
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.read.formats.cells.normalise_label import normalise_label

DEBT_SIDE = "debt-side"
OTHER_CLAIM = "其他债权"
# For each kind in a register of debts, whether it is money owed to the village.
IS_CLAIM = {"应收款": True, OTHER_CLAIM: True, "借款": False, "应付款": False, "其他债务": False}

_OTHER_PARTY = "对方"
_TENANT = "承包方"
_VILLAGE_BODY = lazy_regex("(?:村?民?委员?会|居民?委员?会|村?集体|村部)?")
# 欠村干部工资 (pay owed to officials) and 欠村道工程款 (owed for the village road) do not name the village.
_VILLAGE = "(?:本村(?!民)|村(?:里|集体|委))"
# Words that say the village lent the money, such as 借出 or 向本村借.
_LENT = lazy_regex(
    f"借给(?!本?村(?!民)|集体)|借出|出借|[借预]支|借走|[欠借]用?{_VILLAGE}|[向从找]{_VILLAGE}.{{0,3}}借"
)


def lists_debts(schema: TableSchema) -> bool:
    """Return whether a table is a register of what the village owes and is owed."""
    kind = schema.name_of("category")
    return kind is not None and OTHER_CLAIM in schema.field_named(kind).constraints.get("enum", ())


def lent_as_debt(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for each debt whose cause or remark says that the village lent the money."""
    table = resource.table
    if resource.is_held_back or not lists_debts(table.schema):
        return
    kind_column = table.schema.name_of("category") or ""
    cause_column = table.schema.name_of("lead") or ""
    wording = [table.texts[name] for name in (cause_column, REMARKS) if name in table.texts]
    for row, kind in enumerate(table.column(kind_column)):
        if IS_CLAIM.get(str(kind), True) or is_marked(table, row):
            continue
        if any(_LENT.search(normalise_label(texts[row])) for texts in wording):
            place = Place(resource.path, table.lines[row], kind_column)
            facts = side_facts(str(kind), _("the row's own text"))
            yield Finding.of(DEBT_SIDE, place, **facts, is_newer=True)


def side_facts(kind: str, source: str) -> dict[str, str]:
    """Return the facts of the doubt about a row of ``kind``, which ``source`` puts on the other side."""
    means = _("money owed to the village") if IS_CLAIM[kind] else _("money the village owes")
    return {"kind": kind, "means": means, "source": source}


def village_as_party(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for each debt or contract whose other party is the village itself.

    The rent that a village pays as a tenant would be published as its income.
    """
    table = resource.table
    column = _OTHER_PARTY if lists_debts(table.schema) else _TENANT
    if resource.is_held_back:
        return
    own_names = (resource.village.name, "本村")
    for row, party in enumerate(table.texts.get(column, ())):
        if column == _TENANT:
            body = party.removeprefix(resource.village.name).removeprefix("本村")
            is_village = bool(party and _VILLAGE_BODY.fullmatch(body))
        else:
            is_village = party in own_names
        if is_village and not is_marked(table, row):
            place = Place(resource.path, table.lines[row], column)
            yield Finding.of("party-is-village", place, is_newer=True)
