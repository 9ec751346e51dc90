"""The view of an election: who won, and each office's votes beside the number required.

A "vote" is one record of an election, and a "poll" is one of its rounds. A ``Team`` is the committee after
one or more votes, and a "holder" is one of its members.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from generator.check.elections.elected_body import may_elect_other_body, statutes_for
from generator.check.elections.quorum import share_words
from generator.core.config.catalogue.statutes import Statutes
from generator.core.language import _, as_sentence, join_clauses, ngettext, translate_term
from generator.core.values.resource import Resource
from generator.render.answers.elections.election_answers import (
    current_team,
    dated_kind,
    occasion_of,
    outcome_of,
    post_name,
    standing_of,
    states_day,
    team_answer,
)
from generator.render.answers.elections.election_result import (
    effect_of,
    petition_of,
)
from generator.render.answers.elections.public_elections import is_of_committee, public_election
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import capitalised, join_words
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.period.election_turnout import (
    Turnout,
    round_day,
    turnout_of,
    turnouts_of,
)
from generator.subjects.elections.committee import Holder, Team, winners_of
from generator.subjects.elections.election import Candidate, Election, Race, Round


class VoteSection(NamedTuple):
    """The tallies of one vote, with an anchor for each office. ``url`` is "" on the vote's own page."""

    title: str
    url: str
    offices: list[Office]
    anchors: list[str]

    @property
    def shared_rule(self) -> str:
        """Return the rule by which the first round of every office was decided; "" if the rules differ."""
        rules = {race.rule for _title, _seats, races, _note in self.offices for race in races[:1]}
        has_rules = all(race.rule for _title, _seats, races, _note in self.offices for race in races)
        return rules.pop() if len(rules) == 1 and has_rules else ""


class Seating(NamedTuple):
    """How a holder was elected: the anchor of the tally, a sentence, and a tag for a by-election."""

    anchor: str
    text: str = ""
    tag: str = ""


class TeamCard(NamedTuple):
    """The winners with which a page opens."""

    heading: str
    # Each winner's (post, name).
    holders: list[tuple[str, str]]
    # The vacant seats and the end of the term, which are also the last details of the page's answer.
    standing: list[str]
    # One for each of the ``holders``.
    seatings: tuple[Seating, ...] = ()
    # The tallies, newest first.
    votes: tuple[VoteSection, ...] = ()
    turnouts: tuple[Turnout, ...] = ()
    # Calls the holders the current committee; "" unless the records show that they are.
    title: str = ""


class RaceChart(NamedTuple):
    """One round for one office. ``bars`` are (name, votes, outcome, has won), drawn up to ``scale``.

    ``least`` is the number of votes required, or 0 if that is unknown; ``rule`` explains it.
    """

    title: str
    bars: list[tuple[str, int, str, bool]]
    scale: int
    least: int
    rule: str


# The title, the seats, the rounds and a note.
Office = tuple[str, int, list[RaceChart], str]


class ElectionView(NamedTuple):
    """The page of one vote."""

    team: TeamCard
    reason: str
    links: list[ListLink]
    offices: list[Office]


def current_card(village_data: VillageData, item_name: str) -> TeamCard | None:
    """Return the card of an item's page; None unless the item has public votes."""
    team = current_team(village_data, item_name)
    if team is None:
        return None
    # A recalled person is named as such only on the record's own page.
    votes = [vote for vote in reversed(team.votes) if vote.candidates]
    without_recalls = [replace(vote, recalls=()) for vote in votes]
    seatings = tuple(_seating(team, holder) for holders in team.offices.values() for holder in holders)
    sections = tuple(_section(village_data, team, vote) for vote in votes if vote.has_votes)
    return _card(village_data, team)._replace(
        seatings=seatings,
        votes=sections,
        turnouts=tuple(turnouts_of(village_data.config.law, without_recalls)),
        title=_("The current committee") if _is_serving(village_data, team) else "",
    )


def _is_serving(village_data: VillageData, team: Team) -> bool:
    first = team.votes[0]
    if not (team.holders and first.is_general and first.has_all_outcomes and is_of_committee(first)):
        return False
    if team.term_end is None or village_data.is_past(team.term_end):
        return False
    return not team_answer(village_data, team).remarks


def _posts(vote: Election) -> list[str]:
    return list(dict.fromkeys(candidate.post.name for candidate in vote.candidates_by_post))


def _anchor(vote: Election, post: str) -> str:
    """Return the anchor of an office's tally; "" for a notice without votes, which has no tallies."""
    if not vote.has_votes:
        return ""
    return f"votes-{vote.resource.stem}-{_posts(vote).index(post) + 1}"


def _seating(team: Team, holder: Holder) -> Seating:
    votes = holder.winner.counted
    wording = ngettext("{vote}: elected with {count} vote", "{vote}: elected with {count} votes", votes)
    if len(team.votes) == 1:
        wording = ngettext("Elected with {count} vote", "Elected with {count} votes", votes)
    if not holder.vote.has_votes:
        wording = "{vote}" if len(team.votes) > 1 else ""
    text = wording.format(vote=dated_kind(holder.vote), count=votes)
    if holder.predecessor:
        text = _("{text}, replacing {name}").format(text=text, name=holder.predecessor)
    tag = translate_term(holder.vote.kind or "") if holder.vote.is_by_election else ""
    return Seating(_anchor(holder.vote, holder.winner.post.name), text, tag)


def _section(village_data: VillageData, team: Team, vote: Election) -> VoteSection:
    law = statutes_for(vote.resource, village_data.config.law)
    serving = {holder.winner.name for holder in team.holders}
    left = [
        holder.winner for holder in team.former if holder.vote is vote and holder.winner.name not in serving
    ]
    return VoteSection(
        title=dated_kind(vote) if len(team.votes) > 1 else _("How the votes were cast"),
        url=village_data.resource_url(vote.resource),
        offices=list(_offices(law, vote, left)),
        anchors=[_anchor(vote, post) for post in _posts(vote)],
    )


def election_view(village_data: VillageData, resource: Resource) -> ElectionView | None:
    """Return the view of a public record of an election; None for any other."""
    vote = public_election(village_data, resource)
    law = statutes_for(resource, village_data.config.law)
    if vote is None:
        return None
    team = winners_of(vote)
    offices = [*_recalls(law, vote), *_offices(law, vote)]
    anchors = [f"recall-{index + 1}" for index in range(len(vote.recalls))]
    anchors += (_anchor(vote, post) for post in _posts(vote))
    turnout = turnout_of(village_data.config.law, vote)
    seatings = tuple(
        Seating(_anchor(vote, post)) for post, holders in team.offices.items() for _holder in holders
    )
    card = _card(village_data, team)._replace(
        heading=_subtitle(team),
        seatings=seatings,
        votes=(VoteSection(_("How the votes were cast"), "", offices, anchors),) if offices else (),
        turnouts=(turnout,) if turnout.rows else (),
    )
    return ElectionView(
        team=card,
        reason=vote.reason,
        links=list(_links(village_data, resource)),
        offices=offices,
    )


def _subtitle(team: Team) -> str:
    """Return the line below the title of one vote's page, which does not repeat a date in that title."""
    (vote,) = team.votes
    if not states_day(resource_title(vote.resource), vote):
        return occasion_of(team)
    if vote.kind and is_of_committee(vote) and not (vote.recalls or vote.is_runoff):
        return _("{vote} ({outcome})").format(vote=translate_term(vote.kind), outcome=outcome_of(vote))
    return capitalised(outcome_of(vote))


def _card(village_data: VillageData, team: Team) -> TeamCard:
    holders = [
        (post_name(post), holder.winner.name) for post, group in team.offices.items() for holder in group
    ]
    return TeamCard(occasion_of(team), holders, standing_of(village_data, team))


def _links(village_data: VillageData, resource: Resource) -> Iterator[ListLink]:
    team = current_team(village_data, resource.item.name)
    if team is None or not team.votes[0].may_be_general or may_elect_other_body(resource):
        return
    if len(team.votes) > 1:
        label = _("See the current committee") if team.is_certain else _("See the winners of every vote")
        yield ListLink(label, "", None, village_data.item_url(resource.item.name))
    if (general := team.votes[0].resource).path != resource.path:
        label = _("See the regular election results") if team.votes[0].kind else _("See the election result")
        yield ListLink(label, general.period.title, None, village_data.resource_url(general))


def _offices(law: Statutes, vote: Election, left: Sequence[Candidate] = ()) -> Iterator[Office]:
    for post in _posts(vote) if vote.has_votes else ():
        names = [candidate.name for candidate in left if candidate.post.name == post]
        note = _("No longer in office: {names}.").format(names=join_words(names)) if names else ""
        yield (
            post_name(post) or _("Votes"),
            vote.seats_by_post.get(post, 0),
            list(_races(law, vote, post)),
            note,
        )


def _races(law: Statutes, vote: Election, post: str) -> Iterator[RaceChart]:
    for_post = [candidate for candidate in vote.candidates if candidate.post.name == post]
    rounds = [
        poll
        for poll in vote.rounds_by_date
        if any(candidate.round_name == poll.name for candidate in for_post)
    ]
    for poll in rounds:
        candidates = [candidate for candidate in for_post if candidate.round_name == poll.name]
        title = _("{event}, {when}").format(when=round_day(vote, poll), event=translate_term(poll.name))
        if len(rounds) == 1 and (poll.is_first or len(vote.rounds) == 1):
            title = ""
        if group_races := Race(poll.name, for_post[0].post, None, tuple(candidates)).by_group:
            # The round's turnout is not that of one group, so the votes required are unknown.
            for group, race in group_races.items():
                scale = max(1, *(candidate.counted for candidate in race.candidates))
                yield RaceChart(f"{group} {title}".strip(), _bars(race.candidates), scale, 0, "")
            continue
        yield _chart(law, poll, _bars(candidates), _majority_rule(vote, poll))._replace(title=title)


def _bars(candidates: Sequence[Candidate]) -> list[tuple[str, int, str, bool]]:
    return [
        (candidate.name, candidate.counted, translate_term(candidate.outcome), candidate.has_won)
        for candidate in sorted(candidates, key=lambda candidate: -candidate.counted)
    ]


def _majority_rule(vote: Election, poll: Round) -> str:
    if poll.is_first and vote.rounds_by_date == [poll] and not vote.is_by_election:
        # The table of the turnout says how many voted.
        return _("To be elected, a candidate needs votes from {share} of those who voted.")
    if poll.is_first:
        return _("{whole} people voted. To be elected, a candidate needs votes from {share} of them.")
    if not poll.is_judged_by_ballots:
        return _(
            "{whole} people voted. "
            "The candidates with the most votes are elected, provided they receive {share}."
        )
    return _(
        "{whole} ballots were returned. "
        "The candidates with the most votes are elected, provided they receive {share}."
    )


def _chart(law: Statutes, poll: Round, bars: list[tuple[str, int, str, bool]], rule: str) -> RaceChart:
    demands = [
        (required.least, rule.format(whole=required.whole, share=share_words(required.article)))
        for required in poll.votes_required(law)
        if required.whole
    ]
    scale = max(poll.majority_base or 1, *(bar[1] for bar in bars))
    return RaceChart("", bars, scale, *max(demands, default=(0, "")))


def _recalls(law: Statutes, vote: Election) -> Iterator[Office]:
    rule = _("{whole} people voted. To pass, the motion needs votes from {share} of them.")
    for motion in vote.recalls:
        agreed = (_("For the recall"), motion.yes, "", motion.has_passed)
        opposed = (_("Against the recall"), motion.poll.counts["no"], "", False)
        outcome = join_clauses((translate_term(motion.outcome), effect_of(motion)))
        chart = _chart(law, motion.poll, [agreed, opposed], rule)._replace(title=outcome)
        title = _("Recall of {post} {name}").format(post=post_name(motion.post.name), name=motion.name)
        yield title, 0, [chart], as_sentence(petition_of(motion, law))
