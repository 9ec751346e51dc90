"""The main figures of a record that has no balance: a list, an election, rules, or any other."""

from __future__ import annotations

from generator.check.arithmetic.stray_totals import entry_rows
from generator.core.language import NP_, _, as_sentence, join_texts, ngettext, npgettext
from generator.core.values.resource import Resource
from generator.render.answers.amendment_answer import amendment_sentence
from generator.render.answers.editions import edition_facts, edition_of
from generator.render.answers.elections.election_answers import outcome_of, post_name
from generator.render.answers.elections.election_result import with_votes
from generator.render.answers.elections.public_elections import public_election
from generator.render.answers.plain_answers import ROWS, entry_count
from generator.render.answers.village_answers import page_lead
from generator.render.data.public_table import totals_of_closed
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, in_unit, join_sentences, plain_amount
from generator.subjects.elections.election import Election
from generator.subjects.rules.amendment import read_amendment

_MOST_DETAILS = 2


def main_figures(village: VillageData, resource: Resource) -> str:
    """Return the figures by which the author of a record can tell whether it was read correctly."""
    if resource.item.is_private:
        return _list_totals(resource)
    if vote := public_election(village, resource):
        return vote_figures(vote)
    if edition := edition_of(village, resource):
        return edition_facts(village, edition)
    if amendment := read_amendment(resource):
        return amendment_sentence(village, amendment)
    lead = page_lead(village, resource)
    if lead is None:
        return _("shown as written")
    if lead.name == ROWS:
        # The answer's own sentence would repeat the title that precedes a reading.
        count = entry_count(village, resource)
        return as_sentence(ngettext("{count} entry", "{count} entries", count).format(count=count))
    # A longer series of details is a list, of which the first few would mislead.
    details = lead.details if len(lead.details) <= _MOST_DETAILS else ()
    sentence = lead.brief or lead.sentence
    # The title that precedes a reading already names the record's period.
    if sentence == lead.sentence and lead.variants.undated and lead.span == resource.period.title:
        sentence = lead.variants.undated
    return join_sentences(sentence, *details, _households_in_totals(resource))


def vote_figures(vote: Election) -> str:
    """Return the outcome and the winners' votes; everybody's votes if the record names no winners."""
    persons = []
    for candidate in vote.winners if vote.is_decided else vote.candidates_by_post:
        post = post_name(candidate.post.name) if candidate.has_won else ""
        person = with_votes(candidate)
        persons.append(post + " " + person if post else person)
    return join_texts(NP_("clauses", ", "), (outcome_of(vote), *persons))


def _list_totals(resource: Resource) -> str:
    """Return only the totals that stay public when the names of a list are no longer shown."""
    totals = totals_of_closed(resource)
    if _has_one_row_per_household(resource):
        count = npgettext("total", "{count} household", "{count} households", totals.rows).format(
            count=totals.rows
        )
    else:
        count = npgettext("in a list", "{count} entry", "{count} entries", totals.rows).format(
            count=totals.rows
        )
    column = resource.item.schema.name_of("amount")
    if column is None or not totals.sums.get(column):
        return count
    unit = resource.item.schema.field_named(column).unit or YUAN
    return _("{rows}, {total} in total").format(
        rows=count, total=in_unit(plain_amount(totals.sums[column]), unit)
    )


def _has_one_row_per_household(resource: Resource) -> bool:
    """Return whether a list names each head of household once. Some subsidies are paid per person."""
    table = resource.table
    group, person, measure = map(table.schema.name_of, ("group", "person", "measure"))
    if resource.private_list.is_forgotten or person is None or measure is None:
        return False
    heads = set(table.keys((group, person) if group else (person,)))
    # A subsidy that is paid for each 亩 (mu of land) or 户 (household) goes to households, not to persons.
    return len(heads) == len(table) and set(table.column(measure)) <= {"亩", "户", None}


def _households_in_totals(resource: Resource) -> str:
    """Return the number of households in a table of subsidy totals, if every row states one."""
    table = resource.table
    column = next((field.name for field in table.schema.fields if field.unit == "户"), None)
    if resource.item.name != "subsidy_totals" or column is None:
        return ""
    rows = list(entry_rows(resource.item, table))
    counts = [table.column(column)[row] for row in rows]
    paid_to = table.keys([name for name in map(table.schema.name_of, ("lead", "group")) if name])
    # The rounds of one subsidy may have paid the same households.
    has_rounds = len({paid_to[row] for row in rows}) < len(rows)
    if not counts or None in counts or has_rounds:
        return ""
    total = sum(counts)
    # A household may receive several subsidies, and is then counted once for each.
    wording = (
        npgettext("total", "{count} household", "{count} households", total)
        if len(counts) == 1
        else ngettext(
            "{count} household, counted once per subsidy",
            "{count} households, counted once per subsidy",
            total,
        )
    )
    return as_sentence(wording.format(count=total))
