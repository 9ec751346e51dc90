"""Names those who could vote. The field 登记选民 (registered voters) may also count deputies."""

from __future__ import annotations

from generator.check.elections.ballots import Ballots
from generator.check.elections.elected_body import may_elect_other_body
from generator.check.elections.election_form import form_of
from generator.core.language import N_, _, translate_message
from generator.core.values.answer_rule import AnswerRule
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.render.parts.number_text import capitalised
from generator.render.parts.page_language import is_english_page
from generator.subjects.elections.election_file import ElectionForm, read_election
from generator.subjects.elections.majority import (
    EVERYBODY,
    HOUSEHOLDS,
    RESIDENTS_REPRESENTATIVES,
    VILLAGERS_REPRESENTATIVES,
)

# By the value of 选举方式: the opening phrase of a round, and the name for its voters.
VOTERS = {
    EVERYBODY: (N_("Vote by the whole electorate"), N_("registered voters")),
    HOUSEHOLDS: (N_("Vote by one representative from each household"), N_("household representatives")),
    RESIDENTS_REPRESENTATIVES: (
        N_("Vote by the residents' representatives"),
        N_("residents' representatives"),
    ),
    VILLAGERS_REPRESENTATIVES: (
        N_("Vote by the villagers' representatives' meeting"),
        N_("members of the representatives' meeting"),
    ),
}


def voters_name(resource: Resource) -> str:
    """Return the untranslated name for those who could vote in an election."""
    election = read_election(resource, ElectionForm())
    if not election.mode and (election.is_by_election or may_elect_other_body(resource)):
        # Such votes are often held among deputies or members, and the record does not say who voted. The
        # name must also be true if the whole village voted.
        return N_("electors")
    _how, name = VOTERS.get(election.mode or EVERYBODY, VOTERS[EVERYBODY])
    return name


def voters_heading(resource: Resource, schema: TableSchema) -> dict[str, str]:
    """Return the heading for a list's field of registered voters, by field name, if others voted instead."""
    field = schema.name_of("registered")
    if field is None or not resource.item.has_check(Ballots):
        return {}
    name = voters_name(resource)
    if name == VOTERS[EVERYBODY][1]:
        return {}
    # A heading is translated as a term of the schemas, and these names are messages.
    return {field: capitalised(translate_message(name)) if is_english_page() else name}


def with_voters_named(resource: Resource, rule: AnswerRule) -> AnswerRule:
    """Return the schema's answer on turnout with the right voters and round; any other answer as it is."""
    ballots = resource.item.check(Ballots) if rule.name == "turnout" else None
    if ballots is None:
        return rule
    schema = resource.item.parts[ballots.rounds]
    names_rounds = read_election(resource, form_of(resource.item)).names_rounds
    if names_rounds and not voters_heading(resource, schema):
        return rule
    placeholders = {role: f"{{{schema.name_of(role)}}}" for role in ("registered", "voted")}
    # As in a schema's sentence, the words in square brackets replace the unit of the number before them.
    wording = _("in the first ballot, there were {registered}[{voters}|{voters}], and {voted} voted.")
    if not names_rounds:
        wording = _("there were {registered}[{voters}|{voters}], and {voted} voted.")
        rule = rule._replace(heading=_("Voted"))
    first, *further = rule.sentences
    first = first._replace(
        say=wording.format(voters=translate_message(voters_name(resource)), **placeholders)
    )
    return rule._replace(sentences=(first, *further))
