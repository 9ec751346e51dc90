"""Lists the mappings that the contents of a ledger's columns allow."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import permutations, product

from generator.core.values.column_mapping import DECIMAL_COMMA, NEGATIVE_PAYMENTS, ColumnMapping
from generator.core.values.finding import Place
from generator.core.values.item import TableSchema
from generator.core.values.period import Period
from generator.read.formats.cells.entry_texts import is_bare_label
from generator.read.formats.cells.header_names import PARTY_COLUMNS, SINGLE_AMOUNT, Vocabulary, side_in
from generator.read.formats.cells.meanings.matcher import MeaningWords
from generator.read.formats.money.currencies import currency_code, means_unit
from generator.read.grids.columns.extra_columns import Extra, extra_findings
from generator.read.grids.columns.mapped_headings import heads_people
from generator.read.grids.columns.side_words import answers_below
from generator.read.grids.columns.single_amount import mark_of
from generator.read.grids.columns.suggested_balance import only_suggests_balance
from generator.read.grids.layouts.short_days import possible_orders
from generator.read.grids.proposals.column_kinds import ColumnKind, FilledColumn
from generator.read.grids.proposals.money_columns import (
    MONEY_ROLES,
    Roles,
    money_choices,
)

PROPOSED_ROLES = ("date", "lead", *MONEY_ROLES)
_DONOR = MeaningWords("donor")


def candidate_mappings(
    columns: Sequence[FilledColumn], schema: TableSchema, period: Period | None, given: ColumnMapping
) -> Iterator[ColumnMapping]:
    """Yield the possible mappings, likeliest first. They respect the ``given`` answers."""
    plain = Vocabulary(schema)
    vocabulary = Vocabulary(schema, given.columns)
    # ``public`` columns do not name people. ``unknown`` ones have neither a known heading nor an answer, and
    # the ``free`` ones among those may take any role or be left out.
    public = [column for column in columns if not heads_people(column.heading, plain)]
    public = [column for column in public if vocabulary.answer(column.heading) not in PARTY_COLUMNS]
    answers = {
        column.heading: name for column in public if (name := vocabulary.answer(column.heading)) is not None
    }
    unknown = [
        column for column in public if column.heading not in answers and not _is_known(column.heading, plain)
    ]
    named = _named_columns([column for column in public if column not in unknown], vocabulary)
    marked = [column for column in unknown if answers_below(column.heading, given.values, plain)]
    values = side_answers(marked, given, plain)
    free = [column for column in unknown if column not in marked and not _qualifies_amounts(column, plain)]
    row_signs = {
        sign for column in unknown if column.kind is ColumnKind.CURRENCIES for sign in column.texts.values()
    }
    dates = named["date"] or [column for column in free if column.kind is ColumnKind.DATES]
    possible_texts = _descriptions(free) or _descriptions(_remarks(public, vocabulary))
    texts: Sequence[FilledColumn | None] = named["lead"] or _names_last(possible_texts, schema)
    known = {role: named[role][0] for role in MONEY_ROLES if len(named[role]) == 1}
    numbers = [column for column in free if column.kind in (ColumnKind.NUMBERS, ColumnKind.EMPTY)]
    numbers += [column for role in MONEY_ROLES if role not in known for column in named[role]]
    numbers += [column for column in public if answers.get(column.heading) == SINGLE_AMOUNT]
    # An answer for one column of a side does not dispose of the column that is headed as that side.
    headed = [column for column in public if _role(column, plain) in plain.sides]
    undecided = [column for column in headed if column.heading not in answers]
    numbers += [column for column in undecided if column not in (*numbers, *known.values())]
    numbers = _in_own_currency(numbers, schema)
    numbers.sort(key=lambda column: not vocabulary.is_amount(column.heading))
    # An empty column stays unanswered, because a later file may have amounts in it.
    filled = [column for column in public if column.texts]
    unshown = [column for column in filled if column in free or _role(column, plain) in PROPOSED_ROLES]
    left_out = {column.heading: "" for column in unshown}
    headings = tuple(column.heading for column in columns)
    span = (period.start, period.end) if period else None
    choices = money_choices(numbers, known)
    # Only the first few mappings are tried, so references must not crowd out the amounts.
    choices.sort(key=lambda money: any(column.holds_references for column in money.values()))
    for day, text, money in product(dates, texts, choices):
        chosen = _field_names({"date": day, **({"lead": text} if text else {}), **money}, schema)
        needed = _without_known(left_out | answers | chosen, plain)
        decimals = DECIMAL_COMMA if any(column.has_decimal_comma for column in money.values()) else ""
        # The files that the importer writes have only known headings, and their payments are positive.
        is_negative = _has_negative_payments(money) and not all(map(plain.field_called, headings))
        payments = NEGATIVE_PAYMENTS if is_negative else ""
        currency = _other_currency(money, row_signs, schema, given.currency)
        optional = tuple(_lacking_cells(day, text, money))
        for order in possible_orders(day.texts.values(), span):
            mapping = ColumnMapping(
                needed,
                values,
                headings=headings,
                dates=order,
                decimals=decimals,
                payments=payments,
                currency=currency,
                optional=optional,
            )
            if not values and _lacks_direction(money):
                yield from _with_side_words(mapping, free, plain)
            if needed or mapping.notation:
                yield mapping


def side_answers(
    columns: Sequence[FilledColumn], given: ColumnMapping, vocabulary: Vocabulary
) -> dict[tuple[str, str], str]:
    """Return the side that ``given`` gives each word of ``columns``, by heading and word."""
    values: dict[tuple[str, str], str] = {}
    for column in columns:
        if _role(column, vocabulary) is None:
            values |= answers_below(column.heading, given.values, vocabulary)
    return values


def _lacks_direction(money: Roles) -> bool:
    """Return whether the only amount has neither signs nor a balance to show its direction."""
    return money.keys() == {"amount"} and min(money["amount"].figures.values(), default=0) >= 0


def _with_side_words(
    mapping: ColumnMapping, columns: Sequence[FilledColumn], vocabulary: Vocabulary
) -> Iterator[ColumnMapping]:
    """Yield both meanings of each column of types that has exactly two words, neither of them known."""
    for column in columns:
        heading = column.heading
        if mapping.columns.get(heading) or not vocabulary.states_side(vocabulary.in_chinese(heading)):
            continue
        words = list(dict.fromkeys(column.texts.values()))
        if len(words) != 2:
            continue
        labels = map(vocabulary.glossary.label, words)
        if any(mark_of(label) or side_in(label) for label in labels):
            continue
        others = {text: name for text, name in mapping.columns.items() if text != heading}
        for received, paid in permutations(words):
            values = {(heading, received): "income", (heading, paid): "expense"}
            yield replace(mapping, columns=others, values=values)


def may_hold_names(column: FilledColumn, schema: TableSchema) -> bool:
    """Return whether most cells of a column could be names. Only the clerk can tell Paint from Peter."""
    texts = set(column.texts.values())
    return 2 * sum(is_bare_label(text, schema) for text in texts) > len(texts)


def _names_last(texts: Sequence[FilledColumn], schema: TableSchema) -> list[FilledColumn | None]:
    """Return the choices of a description, of which the first publishes no names. None is no description."""
    phrases = [column for column in texts if not may_hold_names(column, schema)]
    described = max((len(column.texts) for column in phrases), default=0)
    names = [column for column in texts if len(column.texts) > described]
    return [*phrases, *names] if phrases else [None, *names]


def _lacking_cells(day: FilledColumn, text: FilledColumn | None, money: Roles) -> Iterator[str]:
    """Yield the cells that some entries lack, as a mapping's ``optional`` lists them."""
    if day.lacks_days:
        yield "date"
    amounts = (column for role, column in money.items() if role != "balance")
    entries = {row for column in amounts for row in column.figures if row in day.texts}
    if text is None or not entries.issubset(text.texts):
        yield "description"


def _other_currency(money: Roles, row_signs: set[str], schema: TableSchema, given: str) -> str:
    """Return the code that the clerk, the amounts or the rows state, unless that is the schema's currency."""
    unit = Vocabulary(schema).sides["income"].unit
    signs = {given} if given else row_signs.union(*(column.currencies for column in money.values()))
    if not unit or all(means_unit(sign, unit) for sign in signs):
        return ""
    codes = sorted(filter(None, map(currency_code, signs)))
    return next((code for code in codes if all(means_unit(sign, code) for sign in signs)), "")


def _in_own_currency(columns: list[FilledColumn], schema: TableSchema) -> list[FilledColumn]:
    """Drop the columns that repeat, in another currency, amounts that are stated in the schema's."""
    unit = Vocabulary(schema).sides["income"].unit
    foreign = [column for column in columns if not all(means_unit(sign, unit) for sign in column.currencies)]
    own_rows = {
        row for column in columns if column.currencies and column not in foreign for row in column.figures
    }
    return [column for column in columns if column not in foreign or not own_rows.issuperset(column.figures)]


def _has_negative_payments(money: Roles) -> bool:
    """Return whether several payments all have a minus or brackets, and no balance shows what that means."""
    if money.keys() != {"income", "expense"}:
        return False
    payments = [figure for figure in money["expense"].figures.values() if figure]
    return len(payments) > 1 and max(payments) < 0


def _without_known(answers: Mapping[str, str], vocabulary: Vocabulary) -> dict[str, str]:
    """Drop the answers that repeat a known heading, so that balances still decide what "debit" means."""
    fields = {text: vocabulary.field_called(text) for text in answers if _is_known(text, vocabulary)}
    known = {heading: field.name for heading, field in fields.items() if field}
    names = list(known.values())
    return {text: name for text, name in answers.items() if known.get(text) != name or names.count(name) > 1}


def _is_known(heading: str, vocabulary: Vocabulary) -> bool:
    return vocabulary.field_called(heading) is not None and not only_suggests_balance(heading, vocabulary)


def _role(column: FilledColumn, vocabulary: Vocabulary) -> str | None:
    field = vocabulary.field_called(column.heading)
    return field.role if field else None


def _named_columns(columns: Sequence[FilledColumn], vocabulary: Vocabulary) -> dict[str, list[FilledColumn]]:
    """Return the columns that the clerk, or else their headings, give each role."""
    named = {}
    for role in PROPOSED_ROLES:
        of_role = [column for column in columns if _role(column, vocabulary) == role]
        named[role] = [column for column in of_role if vocabulary.answer(column.heading)] or of_role
    return named


def _descriptions(columns: Sequence[FilledColumn]) -> list[FilledColumn]:
    """Return the columns of text that name no donors, those with the most varied text first."""
    texts = [column for column in columns if column.kind is ColumnKind.TEXTS]
    texts = [column for column in texts if not _DONOR.find(column.heading)]
    return sorted(texts, key=lambda column: -sum(map(str.isalpha, "".join(set(column.texts.values())))))


def _remarks(columns: Sequence[FilledColumn], vocabulary: Vocabulary) -> list[FilledColumn]:
    known = (column for column in columns if vocabulary.field_called(column.heading))
    return [column for column in known if _role(column, vocabulary) in (None, "", "category")]


def _qualifies_amounts(column: FilledColumn, vocabulary: Vocabulary) -> bool:
    """Return whether a column gives the side, unit or status of amounts, and so must not be left out."""
    if column.kind is not ColumnKind.TEXTS:
        return column.kind is ColumnKind.CURRENCIES
    if all(mark_of(vocabulary.glossary.label(text)) in vocabulary.sides for text in column.texts.values()):
        return True
    extra = Extra(vocabulary.in_chinese(column.heading), "", Place(""), list(column.texts.values()))
    names = [field.name for field in vocabulary.schema.fields]
    return any(finding.is_error for finding in extra_findings([extra], vocabulary.schema, names))


def _field_names(roles: Roles, schema: TableSchema) -> dict[str, str]:
    return {column.heading: schema.name_of(role) or SINGLE_AMOUNT for role, column in roles.items()}
