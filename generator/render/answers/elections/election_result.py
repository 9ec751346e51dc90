"""An election in sentences, for custom templates.

A "poll" is one round of voting, and a "race" is the contest for one post in a round.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import zip_longest
from typing import NamedTuple

from generator.check.elections.ballots import Ballots
from generator.check.elections.elected_body import statutes_for
from generator.check.elections.election_form import form_of
from generator.check.elections.quorum import share_words
from generator.core.config.catalogue.statutes import Statutes
from generator.core.language import (
    _,
    as_sentence,
    join_clauses,
    join_list,
    ngettext,
    pgettext,
    translate_message,
    translate_term,
)
from generator.core.values.resource import Resource
from generator.render.answers.elections.voters import (
    VOTERS,
    voters_name,
)
from generator.render.parts.charts import BarChart, bar_chart
from generator.render.parts.number_text import day, join_sentences
from generator.subjects.elections.election import Candidate, Election, Motion, Race, Round
from generator.subjects.elections.election_file import read_election
from generator.subjects.elections.majority import (
    BY_ELECTION,
    EVERYBODY,
    Threshold,
)

RECALL_COUNTS = ("yes", "no", "abstained", "invalid")


class ElectionRound(NamedTuple):
    """One round of an election, or one recall: its results (``says``), explanations and charts."""

    title: str
    says: tuple[str, ...]
    notes: tuple[str, ...]
    charts: tuple[BarChart, ...]


def rounds_of(resource: Resource, law: Statutes) -> tuple[ElectionRound, ...]:
    """Return the rounds of an election in the order recorded, and its recalls."""
    if not resource.item.has_check(Ballots):
        return ()
    election = described_election(resource)
    law = statutes_for(resource, law)
    with_seats = {"", *election.seats_by_post}
    knows_seats = bool(election.seats) and all(race.post.name in with_seats for race in election.races)
    rounds = []
    for poll, later in zip_longest(election.rounds, election.rounds[1:]):
        races = election.races_in(poll.name)
        notes = list(_by_election(election)) if poll.is_first else []
        notes += _votes_needed(poll, law)
        if turnout := _turnout(election, poll, law):
            notes.append(turnout)
        if knows_seats or not races:
            notes += _next_step(races, later)
        if races and not election.seats and not later:
            notes += _seats_in_all(election)
        charts = tuple(filter(None, map(_chart, races)))
        rounds.append(ElectionRound(poll.name, tuple(map(_result, races)), tuple(notes), charts))
    return (*rounds, *(_recall(motion, law) for motion in election.recalls))


def described_election(resource: Resource) -> Election:
    """Return the election for these sentences and the log, where a round is first only if the schema says."""
    form = form_of(resource.item)
    return read_election(resource, form._replace(first=form.first or ""))


def _by_election(election: Election) -> Iterator[str]:
    """Yield why there is a by-election, and until when its winner serves."""
    if election.kind == BY_ELECTION and election.reason:
        yield _("Reason for the by-election: {reason}.").format(reason=election.reason)
    if election.kind == BY_ELECTION and election.term_end:
        yield _("The person elected in the by-election serves until the current term ends on {end}.").format(
            end=day(election.term_end)
        )


def _title(race: Race) -> str:
    post = race.post.written
    return _("{post} ({seats} to elect)").format(post=post, seats=race.seats) if race.seats else post


def with_votes(candidate: Candidate) -> str:
    """Return a candidate's name, and the votes if the record states them."""
    if candidate.votes is None:
        return candidate.name
    wording = ngettext("{name} ({votes} vote)", "{name} ({votes} votes)", candidate.votes)
    return wording.format(name=candidate.name, votes=candidate.votes)


def _result(race: Race) -> str:
    winners = list(map(with_votes, race.winners))
    if winners:
        return _("{title}: {names} elected").format(title=_title(race), names=join_list(winners))
    if all(candidate.outcome for candidate in race.candidates):
        return _("{title}: nobody elected").format(title=_title(race))
    return _title(race)


def _chart(race: Race) -> BarChart | None:
    bars = [
        (candidate.name + (f"（{candidate.outcome}）" if candidate.outcome else ""), Decimal(candidate.votes))
        for candidate in race.ranking
        if candidate.votes is not None
    ]
    return bar_chart(_title(race), bars, decimals=0)


def _turnout(election: Election, poll: Round, law: Statutes) -> str:
    """Return who could vote, how many did, and whether that is enough where the law says how many."""
    word = election.mode or EVERYBODY
    how, usual = map(translate_message, VOTERS.get(word, VOTERS[EVERYBODY]))
    who = translate_message(voters_name(election.resource))
    if who != usual:
        how = pgettext("heading", "Turnout")
    if None in (poll.registered, poll.voted):
        registered = _("There were {count} {who}").format(who=who, count=poll.registered)
        return _stated(poll, {"registered": registered, "voted": _("{count} voted")})
    text = _("{how}: of {registered} {who}, {voted} voted").format(how=how, who=who, **poll.counts)
    if poll.registered:
        text += _(", a turnout of {percent}%").format(percent=poll.turnout_percent)
    for required in poll.turnout_required(law):
        text += _share_verdict(required, poll.voted)
    if proxies := poll.counts.get("proxies"):
        text += _(". Of these, {proxies} voted by proxy").format(proxies=proxies)
    return join_sentences(as_sentence(text), _stated(poll, {}))


def _stated(poll: Round, voters: Mapping[str, str]) -> str:
    """Return a sentence of those counts of ``voters`` and ballots that a round states, or ""."""
    ballots = {
        "returned": ngettext(
            "{count} ballot returned", "{count} ballots returned", poll.counts.get("returned", 0)
        ),
        "valid": ngettext("{count} valid ballot", "{count} valid ballots", poll.counts.get("valid", 0)),
        "invalid": ngettext("{count} spoilt ballot", "{count} spoilt ballots", poll.counts.get("invalid", 0)),
    }
    clauses = [
        text.format(count=poll.counts[role])
        for role, text in {**voters, **ballots}.items()
        if role in poll.counts
    ]
    return as_sentence(join_clauses(clauses)) if clauses else ""


def _seats_in_all(election: Election) -> Iterator[str]:
    if seats := election.total_seats:
        yield ngettext(
            "The election was for {seats} seat, with {winners} elected.",
            "The election was for {seats} seats in total, with {winners} elected.",
            seats,
        ).format(seats=seats, winners=len(election.winners))


def _share_verdict(required: Threshold, count: int | None) -> str:
    text = _("; the law requires {share}, and this requirement was met")
    if not required.is_met(count):
        text = _("; the law requires {share}, and the record does not show that this was met")
    return text.format(share=share_words(required.article))


def _votes_needed(poll: Round, law: Statutes) -> Iterator[str]:
    """Yield how many votes it took to be elected."""
    text = _(
        "A candidate needed at least {least} votes to be elected ({share} of the {whole} people who voted)."
    )
    if poll.is_judged_by_ballots:
        text = _(
            "A candidate needed at least {least} votes "
            "to be elected ({share} of the {whole} ballots returned)."
        )
    for required in poll.votes_required(law):
        yield text.format(least=required.least, whole=required.whole, share=share_words(required.article))


def _next_step(races: Sequence[Race], later: Round | None) -> Iterator[str]:
    missing = [(race.post.written, race.unfilled) for race in races if race.unfilled]
    if not missing:
        yield _("All seats have been filled.")
        return
    posts = join_list(
        pgettext("vacant seats", "{post}: {missing}").format(post=post, missing=number)
        for post, number in missing
    )
    if later is not None:
        text = _("Still to be filled: {posts}. Next: {round} on {when}.")
        yield text.format(posts=posts, when=day(later.stated_day), round=later.name)
    else:
        yield _("Still to be filled: {posts}. Next: a further election or a by-election.").format(posts=posts)


def petition_of(motion: Motion, law: Statutes) -> str:
    """Return how many asked for a recall, and whether they were enough."""
    text = _("{by}, {when}: signed by {signers} of the {eligible} people entitled to sign").format(
        when=day(motion.petition_day),
        by=translate_term(motion.petitioners),
        signers=motion.signers,
        eligible=motion.eligible,
    )
    for required in motion.signatures_required(law):
        text += _share_verdict(required, motion.signers)
    return text


def effect_of(motion: Motion) -> str:
    """Return what a recall means for the person."""
    if motion.has_passed:
        return _("The person's term has ended, and the vacant seat may be filled in a by-election")
    return _("The person remains in office")


def _recall(motion: Motion, law: Statutes) -> ElectionRound:
    poll = motion.poll
    turnout = _("Vote on {when}: of {registered} registered voters, {voted} voted").format(
        when=day(poll.day), registered=poll.registered, voted=poll.voted
    )
    for required in poll.turnout_required(law):
        turnout += _share_verdict(required, poll.voted)
    votes = _(
        "The ballots were {yes} for the recall, {no} against, {abstained} blank and {invalid} spoilt"
    ).format(**{role: poll.counts.get(role) for role in RECALL_COUNTS})
    for required in poll.votes_required(law):
        votes += _("; at least {least} votes were needed to pass").format(least=required.least)
    result = _("Recall of {candidate} ({post}): {outcome}").format(
        candidate=motion.name, post=motion.post.written, outcome=motion.outcome
    )
    clauses = (petition_of(motion, law), turnout, votes, effect_of(motion))
    notes = tuple(as_sentence(text) for text in clauses)
    return ElectionRound(_("Recall vote"), (result,), notes, ())
