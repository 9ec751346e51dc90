"""An election in sentences, for counties' own templates; the publication log digests their figures."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from generator._internal.checks.elections.ballots import Ballots, by_role, dated_rows, head_of
from generator._internal.checks.elections.elected_body import statutes_for
from generator._internal.checks.elections.majorities import Majority
from generator._internal.checks.elections.quorum import (
    BY_ELECTION,
    EVERYBODY,
    mode_of,
    reaches,
    share_words,
)
from generator._internal.checks.elections.recalls import Recall
from generator._internal.config.catalogue.statutes import Article, Statutes
from generator._internal.messages import _, ngettext, pgettext, translate_message, translate_term
from generator._internal.model.frozen import frozen
from generator._internal.model.resource import Resource
from generator._internal.site.answers.elections.voters import (
    VOTERS,
    voters_name,
)
from generator._internal.site.parts.charts import BarChart, bar_chart
from generator._internal.site.parts.number_text import day, join_sentences

Row = Mapping[str, Any]


@frozen
class ElectionRound:
    """One round of an election, or one recall: its results (``says``), explanations and charts."""

    title: str
    says: tuple[str, ...]
    notes: tuple[str, ...]
    charts: tuple[BarChart, ...]


def rounds_of(resource: Resource, law: Statutes) -> tuple[ElectionRound, ...]:
    """Return the rounds of an election in the order recorded, and its recalls."""
    check = resource.item.check(Ballots)
    majority = resource.item.check(Majority)
    if check is None:
        return ()
    law = statutes_for(resource, law)
    counts = [row for row, _line in dated_rows(resource, check.rounds)]
    results = [row | {"post": row["post"] or ""} for row, _line in by_role(resource.parts[check.results])]
    seats = {(row["round"], row["post"]): row["seats"] for row, _line in by_role(resource.parts[check.seats])}
    rounds = []
    for index, count in enumerate(counts):
        later = counts[index + 1] if index + 1 < len(counts) else None
        races = _races(count, results, seats, check.elected)
        is_first = majority is not None and count["round"] == majority.first
        notes = (
            *(_by_election(resource) if is_first else ()),
            *_votes_needed(resource, law, count, is_first=is_first),
            *filter(None, [_turnout(resource, law, count, is_first=is_first)]),
            *(_next_step(races, later) if seats or not races else ()),
            *(_seats_in_all(resource, results, check.elected) if races and not seats and not later else ()),
        )
        result_lines = tuple(race.result for race in races)
        charts = tuple(race.chart for race in races if race.chart is not None)
        rounds.append(ElectionRound(count["round"], result_lines, notes, charts))
    return (*rounds, *_recalls(resource, law))


def _by_election(resource: Resource) -> Iterator[str]:
    """Yield why there is a by-election, and until when its winner serves."""
    header = head_of(resource)
    if header.get("kind") == BY_ELECTION and header.get("reason"):
        yield _("Reason for the by-election: {reason}.").format(reason=header["reason"])
    if header.get("kind") == BY_ELECTION and header.get("term_end"):
        yield _("The person elected in the by-election serves until the current term ends on {end}.").format(
            end=day(header["term_end"])
        )


class _Race(NamedTuple):
    result: str
    chart: BarChart | None
    post: str
    missing: int


def _races(
    count: Row, results: Sequence[Row], seats: Mapping[tuple[str, str], int], elected: str
) -> tuple[_Race, ...]:
    posts = dict.fromkeys(row["post"] for row in results if row["round"] == count["round"])
    races = []
    for post in posts:
        rows = [row for row in results if (row["round"], row["post"]) == (count["round"], post)]
        rows.sort(key=lambda row: -row["votes"])
        winners = [
            ngettext("{name} ({votes} vote)", "{name} ({votes} votes)", row["votes"]).format(
                name=row["candidate"], votes=row["votes"]
            )
            for row in rows
            if row["outcome"] == elected
        ]
        entries = [
            (row["candidate"] + (f"（{row['outcome']}）" if row["outcome"] else ""), Decimal(row["votes"]))
            for row in rows
        ]
        number = seats.get((count["round"], post))
        title = _("{post} ({seats} to elect)").format(post=post, seats=number) if number else post
        result = (
            _("{title}: nobody elected").format(title=title) if all(row["outcome"] for row in rows) else title
        )
        if winners:
            result = _("{title}: {names} elected").format(title=title, names="、".join(winners))
        missing = max(0, (number or 0) - len(winners))
        races.append(_Race(result, bar_chart(title, entries, decimals=0), post, missing))
    return tuple(races)


def _turnout(resource: Resource, statutes: Statutes, count: Row, *, is_first: bool) -> str:
    """Return who could vote, how many did, and whether that is enough where the law says how many."""
    word = head_of(resource).get("mode") or EVERYBODY
    how, usual = map(translate_message, VOTERS.get(word, VOTERS[EVERYBODY]))
    who = translate_message(voters_name(resource))
    if who != usual:
        how = pgettext("heading", "Turnout")
    if None in (count["registered"], count["voted"]):
        registered = _("There were {count} {who}").format(who=who, count=count["registered"])
        return _stated(count, {"registered": registered, "voted": _("{count} voted")})
    text = _("{how}: of {registered} {who}, {voted} voted").format(how=how, who=who, **count)
    if count["registered"]:
        text += _(", a turnout of {percent}%").format(percent=percent(count["voted"], count["registered"]))
    mode = mode_of(resource.village.kind, word)
    if is_first and mode is not None:
        for article in statutes.in_force(mode.turnout, count["date"]):
            text += _share_verdict(article, count["voted"], count["registered"])
    if count.get("proxies"):
        text += _(". Of these, {proxies} voted by proxy").format(proxies=count["proxies"])
    return join_sentences(_("{text}.").format(text=text), _stated(count, {}))


def _stated(count: Row, voters: Mapping[str, str]) -> str:
    """Return a sentence of those counts of ``voters`` and ballots that a round states, or ""."""
    ballots = {
        "returned": ngettext("{count} ballot returned", "{count} ballots returned", count["returned"] or 0),
        "valid": ngettext("{count} valid ballot", "{count} valid ballots", count["valid"] or 0),
        "invalid": ngettext("{count} spoilt ballot", "{count} spoilt ballots", count["invalid"] or 0),
    }
    said = [
        text.format(count=count[role])
        for role, text in {**voters, **ballots}.items()
        if count[role] is not None
    ]
    return _("{text}.").format(text=pgettext("clauses", ", ").join(said)) if said else ""


def _seats_in_all(resource: Resource, results: Sequence[Row], elected: str) -> Iterator[str]:
    if seats := head_of(resource).get("seats"):
        winners = sum(row["outcome"] == elected for row in results)
        yield ngettext(
            "The election was for {seats} seat, with {winners} elected.",
            "The election was for {seats} seats in total, with {winners} elected.",
            seats,
        ).format(seats=seats, winners=winners)


def percent(number: int, total: int) -> str:
    """Return a percentage with two decimals, rounded half up."""
    hundredths = (20_000 * number + total) // (2 * total)
    return f"{hundredths // 100}.{hundredths % 100:02}"


def _share_verdict(article: Article, number: int, total: int) -> str:
    text = _("; the law requires {share}, and this requirement was met")
    if not reaches(article, number, total):
        text = _("; the law requires {share}, and the record does not show that this was met")
    return text.format(share=share_words(article))


def _votes_needed(resource: Resource, statutes: Statutes, count: Row, *, is_first: bool) -> Iterator[str]:
    """Yield how many votes it took to be elected."""
    mode = mode_of(resource.village.kind, head_of(resource).get("mode"))
    if mode is None:
        return
    keys, total = (mode.elected, count["voted"]) if is_first else (mode.again, count["returned"])
    if total is None:
        return
    text = _(
        "A candidate needed at least {least} votes to be elected ({share} of the {whole} people who voted)."
    )
    if not is_first:
        text = _(
            "A candidate needed at least {least} votes "
            "to be elected ({share} of the {whole} ballots returned)."
        )
    for article in statutes.in_force(keys, count["date"]):
        yield text.format(least=votes_required(article, total), whole=total, share=share_words(article))


def votes_required(article: Article, total: int) -> int:
    """Return the smallest number that is the share of ``total`` that ``article`` requires."""
    numerator, denominator = map(int, article.share.split("/"))
    least = numerator * total // denominator
    return least if reaches(article, least, total) else least + 1


def _next_step(races: Sequence[_Race], later: Row | None) -> Iterator[str]:
    missing = [(race.post, race.missing) for race in races if race.missing]
    if not missing:
        yield _("All seats have been filled.")
        return
    posts = "、".join(
        pgettext("vacant seats", "{post}: {missing}").format(post=post, missing=number)
        for post, number in missing
    )
    if later is not None:
        text = _("Still to be filled: {posts}. Next: {round} on {when}.")
        yield text.format(posts=posts, when=day(later["day"]) if later["day"] else "", round=later["round"])
    else:
        yield _("Still to be filled: {posts}. Next: a further election or a by-election.").format(posts=posts)


def petition_of(resource: Resource, statutes: Statutes, row: Row) -> str:
    """Return how many asked for a recall, and whether they were enough."""
    check = resource.item.check(Recall)
    keys = check.articles_on(resource.village.kind, row["by"])["signed"] if check else ()
    text = _("{by}, {when}: signed by {signers} of the {eligible} people entitled to sign").format(
        when=day(row["asked"]), by=translate_term(row["by"]), signers=row["signers"], eligible=row["eligible"]
    )
    for article in statutes.in_force(keys, row["asked"]):
        text += _share_verdict(article, row["signers"], row["eligible"])
    return text


def _recalls(resource: Resource, statutes: Statutes) -> Iterator[ElectionRound]:
    check = resource.item.check(Recall)
    if check is None:
        return
    for row, _line in by_role(resource.parts[check.part]):
        articles = check.articles_on(resource.village.kind, row["by"], head_of(resource).get("mode"))
        petition = petition_of(resource, statutes, row)
        vote = _("Vote on {when}: of {registered} registered voters, {voted} voted").format(
            when=day(row["date"]), registered=row["registered"], voted=row["voted"]
        )
        for article in statutes.in_force(articles["turnout"], row["date"]):
            vote += _share_verdict(article, row["voted"], row["registered"])
        votes = _(
            "The ballots were {yes} for the recall, {no} against, {abstained} blank and {invalid} spoilt"
        ).format(**row)
        for article in statutes.in_force(articles["passed"], row["date"]):
            votes += _("; at least {least} votes were needed to pass").format(
                least=votes_required(article, row["voted"])
            )
        has_passed = row["outcome"] == check.passed
        after = (
            _("The person's term has ended, and the vacant seat may be filled in a by-election")
            if has_passed
            else _("The person remains in office")
        )
        result = _("Recall of {candidate} ({post}): {outcome}").format(**row)
        notes = tuple(_("{text}.").format(text=text) for text in (petition, vote, votes, after))
        yield ElectionRound(_("Recall vote"), (result,), notes, ())
