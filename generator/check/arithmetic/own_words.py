"""Maps a village's custom words, such as its own ledger categories, to the standard ones.

An "own word" is a custom value in an "open list": a column that lists standard values but accepts others. A
table's ``texts`` keep the village's word for readers, and its ``values`` get the standard one for checks. An
unmapped word is reported if the totals of income and expense may depend on its meaning.

A category is "set apart" if it counts as neither income nor expense, as transfers and loans do.
``item.ledger`` is set only for a financial statement, and is the ledger whose categories its rows use. The
"chart" is the statutory chart of accounts; see ``core.config.catalogue.chart``.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache, partial
from itertools import compress

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.stray_totals import entry_rows
from generator.core.config.catalogue.chart import (
    TRANSFER,
    is_chart_category,
    is_earmarked_receipt,
    read_title,
)
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.per_village import per_village
from generator.core.values.resource import Package, Resource, WordLine
from generator.core.values.table import Table
from generator.read.tables.standard_words import (
    formerly_unknown_english,
    mapped_account,
    standard_word,
    standard_words,
)


def with_standard_words(package: Package) -> Package:
    """Return a copy of ``package`` whose tables' ``values`` have standard words instead of custom ones.

    A custom word without a known standard word is kept.
    """
    resources = list(package.resources)
    for index, resource in enumerate(resources):
        table = _standardised(resource.table, resource.item, package.words)
        parts = {
            name: _standardised(part, resource.item, package.words) for name, part in resource.parts.items()
        }
        if table is not resource.table or parts != resource.parts:
            resources[index] = replace(resource, table=table, parts=parts)
    return replace(package, resources=tuple(resources))


def _standardised(table: Table, item: DisclosureItem, lines: Sequence[WordLine]) -> Table:
    if item.ledger:
        table = _with_standard_labels(table, item, item.ledger, lines)
    if table.written_accounts and lines:
        table = _with_mapped_accounts(table, item, lines)
    for name, field in table.schema.open_fields.items():
        if not table.has_own_words(name) and not _has_other_sides(table, item, name):
            continue
        cells = list(zip(table.written_words(name), row_sides(table), strict=True))
        meant = standard_words(item, field, cells, lines)
        english = formerly_unknown_english(item, field, table.texts[name], lines)
        digested = {**table.former.digested_words, name: {word: word for word in english}}
        table = replace(
            table,
            values={**table.values, name: list(map(meant.get, cells))},
            former=table.former._replace(digested_words=digested),
        )
    return table


def _with_standard_labels(
    table: Table, item: DisclosureItem, ledger: DisclosureItem, lines: Sequence[WordLine]
) -> Table:
    """Return a financial statement with the categories that decide whether a row counts at all.

    A row's label is more specific than a category, so it is replaced only if its money may be set apart.
    """
    name, field = category_column(item)
    if field is None:
        return table
    labels = list(table.column(name))
    apart = set_apart(ledger)
    for row, word, side in _own_categories(table, item):
        standard = standard_word(ledger, field, word, side, lines)
        meanings = {standard, proposal_for(ledger, word, side)}
        is_earmarked = any(is_earmarked_receipt(spelling, side) for spelling in (word, standard))
        labels[row] = standard if is_earmarked or apart & meanings else word
    return replace(table, values={**table.values, name: labels})


def _with_mapped_accounts(table: Table, item: DisclosureItem, lines: Sequence[WordLine]) -> Table:
    """Apply the lines of words.csv that name an account in full. Readers see the standard word instead."""
    name = category_column(item)[0]
    sides = row_sides(table)
    texts = list(table.texts[name])
    values = list(table.column(name))
    for row, account in table.written_accounts.items():
        if standard := mapped_account(item.ledger or item, account, sides[row], lines):
            texts[row] = standard
            values[row] = standard
    return replace(table, texts={**table.texts, name: texts}, values={**table.values, name: values})


def _has_other_sides(table: Table, item: DisclosureItem, name: str) -> bool:
    """Return whether an income or expense row has a category that the schema does not list for that side."""
    for side, categories in item.category_rules.suggested.items():
        amounts = table.values.get(table.schema.name_of(side) or "", ())
        used_categories = set(compress(table.texts.get(name, ()), amounts))
        if used_categories - categories.keys():
            return True
    return False


def row_sides(table: Table) -> list[str]:
    """Return for each row whether it is "income" or "expense"; "" if it is neither."""
    if kinds := table.schema.rows.statement:
        # ``kinds`` are a statement's words for opening, income, expense and closing.
        sides = dict(zip(kinds, ("", "income", "expense", ""), strict=True))
        columns = (table.column(table.schema.name_of(role) or "") for role in ("kind", "amount"))
        return [sides.get(kind, "") if amount else "" for kind, amount in zip(*columns, strict=True)]
    blank = [None] * len(table)
    incomes = table.values.get(table.schema.name_of("income") or "", blank)
    expenses = table.values.get(table.schema.name_of("expense") or "", blank)
    ledger_sides = [""] * len(table)
    for row, (income, expense) in enumerate(zip(incomes, expenses, strict=True)):
        if income:
            ledger_sides[row] = "income"
        elif expense:
            ledger_sides[row] = "expense"
    return ledger_sides


def set_apart(item: DisclosureItem) -> set[str]:
    """Return the categories that count as neither income nor expense, such as transfers and loans."""
    transfers = (item.check(RunningBalance) or RunningBalance()).transfers
    return {
        *item.schema.rows.openings,
        *item.category_rules.natures,
        *transfers.get(item.schema.name_of("category") or "", ()),
    }


def proposed_category(text: str, keywords: Mapping[str, Sequence[str]], first: Container[str]) -> str:
    """Guess a category from the keyword that ends last in ``text``: in Chinese, the main noun comes last.

    The categories in ``first`` take priority. For example, 代缴医保 (health insurance paid on villagers'
    behalf) is money passed on, and not welfare. 利息 (interest) has the same priority, so that a loan's
    interest is not taken for the loan.
    """
    by_first_char = _by_first_char(keywords)
    matches = [
        (category in first or category == "利息", text.rfind(word) + len(word), len(word), category)
        for char in by_first_char.keys() & {"", *text}
        for word, category in by_first_char[char]
        if word in text
    ]
    return max(matches, default=(False, 0, 0, ""))[-1]


@per_village
def _by_first_char(keywords: Mapping[str, Sequence[str]]) -> Mapping[str, Sequence[tuple[str, str]]]:
    """Return each keyword with its category. A text has few characters, and a schema has many keywords."""
    by_first_char: dict[str, list[tuple[str, str]]] = {}
    for category, words in keywords.items():
        for word in words:
            by_first_char.setdefault(word[:1], []).append((word, category))
    return by_first_char


def proposal_for(item: DisclosureItem, word: str, side: str) -> str:
    """Return the standard category that the schema's keywords suggest for a custom word, or ""."""
    return _proposer(item, side)(word.casefold())


@per_village
def _proposer(item: DisclosureItem, side: str) -> Callable[[str], str]:
    """Return ``proposed_category`` with a cache, because most entries repeat a few words."""
    propose = partial(proposed_category, keywords=_keywords(item, side), first=item.category_rules.natures)
    return lru_cache(maxsize=1_024)(propose)


@per_village
def _keywords(item: DisclosureItem, side: str) -> Mapping[str, Sequence[str]]:
    keywords: dict[str, Sequence[str]] = dict(item.category_rules.suggested.get(side, {}))
    openings = item.schema.rows.openings
    for category, words in item.category_rules.proposed.items():
        if category in keywords or category in openings:
            keywords[category] = (*keywords.get(category, ()), *words)
    return keywords


def category_column(item: DisclosureItem) -> tuple[str, Field | None]:
    """Return the name of the item's category column, and the field that lists the standard categories."""
    schema = (item.ledger or item).schema
    name = item.schema.name_of("lead" if item.ledger else "category") or ""
    return name, schema.open_fields.get(schema.name_of("category") or "")


def _own_categories(table: Table, item: DisclosureItem) -> list[tuple[int, str, str]]:
    """Return the row, the word, and "income" or "expense" for each entry that has a custom category."""
    name, field = category_column(item)
    if field is None or not any(map(field.is_own, set(table.texts.get(name, ())).difference(field.words))):
        return []
    words = table.texts[name]
    sides = row_sides(table)
    return [
        (row, words[row], sides[row])
        for row in entry_rows(item, table)
        if sides[row] and field.is_own(words[row])
    ]


def word_doubts(resource: Resource) -> Iterator[Finding]:
    """Yield a finding for each unmapped custom category whose meaning may change the published totals."""
    if resource.is_held_back:
        return
    item = resource.item.ledger or resource.item
    table = resource.table
    name, field = category_column(resource.item)
    asked = set()
    reported = set()
    for row, word, side in _own_categories(table, resource.item):
        written = _uncut_word(table, row, word)
        if (written, side) in asked or not (field and field.is_own(table.column(name)[row])):
            continue
        if item.schema.rows.has_chart and is_chart_category(table.column(name)[row], side):
            continue
        asked.add((written, side))
        likely = _doubtful_meaning(resource.item, written, side)
        line = table.lines[row]
        # A statement's line with both income and expense is read as two rows, whose findings read alike.
        if likely and (line, likely) not in reported:
            reported.add((line, likely))
            place = Place(resource.path, line, name)
            doubt = Finding.of("word-doubt", place, likely=likely, item=item.name, column=field.name)
            # Earlier releases published statements without this check, so a published one gets only a
            # warning.
            is_excused = resource.item.ledger and resource.was_shown
            yield replace(doubt, severity=Severity.WARNING) if is_excused else doubt


def _uncut_word(table: Table, row: int, word: str) -> str:
    """Return a custom category with its sub-accounts, which may be all that suggests its meaning."""
    account = table.written_accounts.get(row)
    return account.text if account and not read_title(word) else word


def _doubtful_meaning(item: DisclosureItem, word: str, side: str) -> str:
    """Return the category that ``word`` may mean, if that would take its row out of the totals; else ""."""
    if item.ledger:
        # A statement of sums calls its totals income and expense, so a loan does not belong in them.
        likely = proposal_for(item.ledger, word, side)
        return likely if likely in set_apart(item.ledger) else ""
    # A ledger's totals are money in and money out. They include loans, but not openings and transfers.
    likely = proposed_category(word.casefold(), _keywords(item, side), ())
    return likely if likely in set_apart(item).difference(item.category_rules.natures) else ""


def doubted_rows(resource: Resource, meanings: Container[str]) -> set[int]:
    """Return the rows whose custom category is unmapped, but seems to be one of ``meanings``."""
    name = category_column(resource.item)[0]
    return {
        row
        for row, word, side in _own_categories(resource.table, resource.item)
        if resource.table.column(name)[row] == word
        and _doubtful_meaning(resource.item, _uncut_word(resource.table, row, word), side) in meanings
    }


@per_village
def words_set_apart(resource: Resource) -> dict[int, tuple[str, str]]:
    """Return, by row, each custom category that counts as neither income nor expense, and what it maps to."""
    item, table = resource.item, resource.table
    rows_with_own_words = {row for row, _word, _side in _own_categories(table, item)}
    name = category_column(item)[0]
    if table.written_accounts:
        sides = row_sides(table)
        for row, account in table.written_accounts.items():
            # Cash or bank under 对方科目 states a transfer as plainly as the standard category does.
            if sides[row] and not (account.is_beside and table.column(name)[row] == TRANSFER):
                rows_with_own_words.add(row)
    if not rows_with_own_words:
        return {}
    words = table.texts[name]
    meant = table.column(name)
    apart = set_apart(item.ledger or item)
    return {row: (words[row], meant[row]) for row in sorted(rows_with_own_words) if meant[row] in apart}
