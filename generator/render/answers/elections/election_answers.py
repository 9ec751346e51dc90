"""What the votes say in one sentence: on the home page, as a page's lead, and in search.

A "vote" is one record of an election, a by-election or a recall, and a "poll" is one of its rounds. A
``Team`` is the committee after one or more votes. The "roster" is the separate item that lists the village's
officers.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import groupby

from generator.core.language import (
    _,
    as_sentence,
    join_clauses,
    join_list,
    join_statements,
    ngettext,
    pgettext,
    translate_message,
    translate_term,
)
from generator.core.values.item import STATUTORY_POSTS
from generator.read.formats.cells.title_dates import find_dates
from generator.render.answers.answer import Answer, Doubt, SentenceVariants
from generator.render.answers.elections.public_elections import is_of_committee, public_elections
from generator.render.answers.later_votes import later_votes
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.time_spans import source_of
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day, join_phrases, join_words, qualified
from generator.subjects.elections.committee import Holder, Team, team_after, winners_of
from generator.subjects.elections.election import Election, Round

ELECTED = "elected"
# The Chinese questions that search matches, by the name of their answer. Older schemas declare answers of
# these names, which know of one record only.
ASKED = {
    ELECTED: (
        "谁当选了",
        "选举结果",
        "谁选上了",
        "换届结果",
        "新班子都有谁",
        "选出来的是哪几个",
        "村委会成员有谁",
    ),
    "votes": ("得了多少票", "各人得了几票", "谁的票最多"),
    # The brackets ("according to the election result") rank these behind the roster's answer.
    "head": ("主任是谁（据选举结果）", "主任叫什么名字（据选举结果）", "谁当选主任"),
    "term": (
        "下次选举是哪天",
        "什么时候换届",
        "这一届干到什么时候",
        "任期几年",
        "什么时候再选村主任",
        "下回什么时候选",
    ),
    "day": ("上次选举是哪天", "什么时候选的", "选举哪天投的票"),
    "lost": ("谁落选了",),
    "rate": ("投票率多高",),
    "invalid": ("废票有几张", "选举有多少废票"),
    "by_election": ("补选结果", "补选选上了谁", "补选的是谁"),
    "recall": ("罢免结果", "罢免成了没有", "罢免成功了吗", "有人被罢免吗"),
}
_LONGEST_LEAD = 60
# The largest committee that the statute allows.
_MOST_NAMED = 7


def election_statement(village_data: VillageData) -> Answer | None:
    """Return who holds office after all votes, with its short form; None if no election is public."""
    team = current_team(village_data, "election")
    if team is None:
        return None
    headline, dateline = _short_form(village_data, team)
    answer = team_answer(village_data, team)._replace(headline=headline, dateline=dateline)
    if team.chair is None or not is_of_committee(team.votes[-1]):
        return answer
    # This statement names only the chair, so it is not doubted for what happened to the other offices.
    remarks = _remarks(village_data, team, is_certain=team.is_certain or team.chair.is_current)
    own_posts = ("", team.chair.winner.post.name)
    chair = answer._replace(sentence=_stop(headline), details=(), remarks=())
    return chair.noting(
        remark for remark in remarks if not isinstance(remark, Doubt) or remark.post in own_posts
    )


def _short_form(village_data: VillageData, team: Team) -> tuple[str, str]:
    """Return the chair or else the last vote's outcome, and the term or the date of that vote."""
    vote = team.votes[-1]
    names = _all_winners(vote)
    fact = _("{names} elected").format(names=names) if names else outcome_of(vote)
    if not is_of_committee(vote):
        # On the home page, a post without the name of its body would be taken for the village committee's.
        return fact, dated_kind(vote)
    if team.chair or (len(team.holders) == 1 and len(team.votes) == 1):
        first = team.holders[0]
        vote = first.vote
        fact = _("{name} elected {post}").format(
            name=first.winner.name, post=post_name(first.winner.post.name)
        )
    term = _term(village_data, team) if team.chair and team.chair.is_current else ""
    return fact, term or _dated_turnout(vote) or dated_kind(vote)


def _dated_turnout(vote: Election) -> str:
    """Return how many voted and when; "" unless the vote had one round and no kind that must be named."""
    if vote.kind or vote.recalls or not vote.is_dated or len(vote.rounds_by_date) != 1:
        return ""
    (poll,) = vote.rounds_by_date
    if not (poll.voted and poll.registered):
        return ""
    wording = _("{voted} of {registered} voted on {day}")
    return wording.format(voted=poll.voted, registered=poll.registered, day=day(vote.day))


def _all_winners(vote: Election) -> str:
    """Return the names of a vote's winners; "" if they are too many, or are not the whole result."""
    names = [winner.name for winner in vote.winners]
    is_whole = vote.is_decided and vote.has_all_outcomes and not vote.recalls
    return join_words(names) if is_whole and len(set(names)) == len(names) <= _MOST_NAMED else ""


def current_team(village_data: VillageData, item_name: str) -> Team | None:
    """Return who is in office; if no vote seated anybody, the result of the last one."""
    votes = village_data.once(public_elections, item_name)
    if not votes:
        return None
    team = village_data.once(_team_after_all, item_name)
    return team if team.holders or team.votes[0].may_be_general else winners_of(votes[-1])


def post_name(post: str) -> str:
    """Return a post in the page's language; no schema lists those of the statute."""
    return translate_message(post) if post in STATUTORY_POSTS else post


def _before_name(post: str) -> str:
    """Return a post for use before a name. Chinese sentences have no space, so an English post adds one."""
    return f"{post} " if post and post.isascii() else post_name(post)


def outcome_of(vote: Election) -> str:
    """Return how a vote ended. It names nobody, because search and group chats would keep a recalled name."""
    clauses = []
    for recall in vote.recalls:
        if recall.has_passed:
            wording = _("the motion to recall the {post} passed")
        else:
            wording = _("the motion to recall the {post} failed")
        clauses.append(wording.format(post=post_name(recall.post.name)))
    if not vote.is_decided:
        clauses.append(_("votes published"))
    elif vote.candidates:
        clauses.append(_counted_winners(vote))
    # A record without a list of candidates may still give the votes or the winners in its notes.
    return join_clauses(clauses) or _("see the record for details")


def _counted_winners(vote: Election) -> str:
    names = [winner.name for winner in vote.winners]
    if not names:
        return _("nobody elected")
    if len(set(names)) < len(names):
        # One name under two posts may be one person or two.
        return _("winners announced")
    wording = _("{count} elected") if vote.has_all_outcomes else _("{count} marked as elected")
    return wording.format(count=len(names))


def occasion_of(team: Team) -> str:
    """Return the words that date a team."""
    last = team.votes[-1]
    if len(team.votes) > 1 and team.holders:
        if team.is_certain and last.is_dated:
            return _("In office as of {day}").format(day=day(last.day))
        return _("Elected in successive votes")
    return _("{vote} ({outcome})").format(vote=dated_kind(last), outcome=outcome_of(last))


def _office_text(post: str, holders: list[str]) -> str:
    """Return the names of those who hold a post, with the post if it is known."""
    names = join_words(holders)
    if not post:
        return names
    return _("{names} ({post_name})").format(post=_before_name(post), post_name=post_name(post), names=names)


def _team_after_all(village_data: VillageData, item_name: str) -> Team:
    return team_after(village_data.once(public_elections, item_name))


def team_answer(village_data: VillageData, team: Team) -> Answer:
    """Return the lead, which names everybody by office; what is too long for it goes into its details."""
    first, last = team.votes[0].resource, team.votes[-1].resource
    # Names without a post come first, so that they do not seem to share the post before them.
    posts = sorted(team.offices.items(), key=lambda office: bool(office[0]))
    offices = [_office_text(post, [holder.winner.name for holder in holders]) for post, holders in posts]
    others = {holder.winner.name for _post, holders in posts[1:] for holder in holders}
    wording = _("{occasion}: {offices}.")
    occasion = occasion_of(team)
    rest = []
    sentence = wording.format(occasion=occasion, offices=join_phrases(offices))
    if not offices:
        sentence = _stop(occasion)
    elif len(sentence) > _LONGEST_LEAD and len(others) > 1:
        sentence = _("{occasion}: {offices} and others.").format(occasion=occasion, offices=offices[0])
        rest = [_("Also elected: {office}.").format(office=offices[1]), *map(_stop, offices[2:])]
    return Answer(
        item=last.item.name,
        name=ELECTED,
        asked=(_("Who was elected?"), *ASKED[ELECTED]),
        sentence=sentence,
        details=(*rest, *_earlier_winners(team), *map(_stop, standing_of(village_data, team))),
        # Several votes have no date in common, so each of their facts states its own.
        span=last.period.title if first is last else "",
        start=first.period.start,
        end=last.period.end,
        source=join_statements(source_of(village_data, vote.resource) for vote in team.votes),
        url=village_data.resource_url(last) if first is last else village_data.item_url(last.item.name),
        variants=SentenceVariants(nameless=_stop(occasion)),
    ).noting(_remarks(village_data, team, is_certain=team.is_certain))


def _earlier_winners(team: Team) -> Iterator[str]:
    """Yield the date and the winners of each vote whose winners may have been replaced since."""
    earlier = [holder for holder in team.holders if not holder.is_current]
    for vote in team.votes:
        names = [holder.winner.name for holder in earlier if holder.vote is vote]
        if names:
            yield _("{vote}: elected {names}.").format(vote=dated_kind(vote), names=join_words(names))


def standing_of(village_data: VillageData, team: Team) -> list[str]:
    """Return which seats are empty, and when the term ends."""
    first = team.votes[0]
    offices = team.offices
    term = [_term(village_data, team)] if team.holders and team.term_end else []
    if not team.is_certain or not all(vote.is_decided for vote in team.votes):
        return term
    lacking = {post: count - len(offices.get(post, ())) for post, count in first.seats_by_post.items()}
    if sum(lacking.values()) != team.size - len(team.holders):
        lacking = {"": team.size - len(team.holders)}
    # A candidate without a result may have filled a seat, or may be waiting for another vote.
    undecided = {candidate.post.name for candidate in first.candidates if not candidate.outcome}
    known = {candidate.post.name for candidate in first.candidates} - undecided - {""}
    if not undecided:
        known.add("")
    vacancies = [
        _vacancy(post, count)
        for post, count in lacking.items()
        if count > 0 and post in known and first.candidates
    ]
    return vacancies + term


def _vacancy(post: str, count: int) -> str:
    """Return how many seats of a post are vacant; ``post`` is "" if the record does not say which."""
    if not post:
        return ngettext("{count} vacant seat", "{count} vacant seats", count).format(count=count)
    wording = ngettext("{post}: {count} vacant seat", "{post}: {count} vacant seats", count)
    return wording.format(post=post_name(post), count=count).strip()


def current_answers(village_data: VillageData, item_name: str) -> Iterator[Answer]:
    """Yield what holds after all votes of an item, the lead first; nothing for an item without votes."""
    team = current_team(village_data, item_name)
    if team is None:
        return
    team_lead = team_answer(village_data, team)
    if is_of_committee(team.votes[-1]):
        phrasings = (_("Who is on the committee?"), _("Who holds each post?"))
        team_lead = team_lead._replace(asked=(*team_lead.asked, *phrasings))
    yield team_lead
    votes = village_data.once(public_elections, item_name)
    item = village_data.latest_item(item_name)

    def answer(name: str, question: str, about: Team, *sentences: str) -> Answer:
        phrasings = (way for rule in item.answers if rule.name == name for way in rule.asked)
        asked = tuple(dict.fromkeys((question, *ASKED[name], *phrasings)))
        lead = team_lead if about is team else team_answer(village_data, about)
        lead = lead._replace(name=name, asked=asked)
        if not sentences:
            return lead
        return lead._replace(sentence=_stop(sentences[0]), details=tuple(map(_stop, sentences[1:])))

    counted = team._replace(holders=[holder for holder in team.holders if holder.vote.has_votes])
    if counted.holders:
        yield answer("votes", _("How many votes did the winners get?"), team, *_tallies(counted))
    for post, holders in counted.offices.items():
        question = _("{post}: how many votes?").format(post=post_name(post))
        votes_answer = answer("votes", question, team, *_tallies(team._replace(holders=holders)))
        yield votes_answer._replace(name=f"votes/{post}", asked=(question,))
    whole = village_data.once(_team_after_all, item_name)
    term = [_term(village_data, whole)] if whole.term_end else []
    if term:
        yield answer("term", _("When does this term end?"), whole, *term, *_rounds(whole.votes[0]))
    if (chair := whole.chair) and is_of_committee(chair.vote):
        won = _("{name} elected {post}").format(
            name=chair.winner.name, post=post_name(chair.winner.post.name)
        )
        won = join_clauses((dated_kind(chair.vote), won))
        yield answer("head", _("Who was elected chair?"), whole, won, *(term if chair.is_current else ()))
    yield from _post_answers(village_data, whole)
    last = winners_of(votes[-1])
    days = _rounds(votes[-1])
    yield answer(
        "day",
        _("When was the last vote?"),
        last,
        join_clauses(days) if days[1:] else occasion_of(last),
    )
    for vote in [election for election in votes if election.candidates][-1:]:
        for name, question, sentences in _counts(vote):
            if sentences:
                details = _votes_of_losers(vote) if name == "lost" else ()
                yield answer(name, question, winners_of(vote), join_statements(sentences), *details)
    for vote in [election for election in votes if election.is_by_election][-1:]:
        yield answer("by_election", _("Who won the by-election?"), winners_of(vote))
    for vote in [election for election in votes if election.recalls][-1:]:
        yield answer("recall", _("Did the recall pass?"), winners_of(vote))


def _post_answers(village_data: VillageData, team: Team) -> Iterator[Answer]:
    """Yield who holds each post but the committee's chair, who has an answer of their own."""
    lead = team_answer(village_data, team)
    for post, holders in team.offices.items():
        # Without its post or its body, a name is explained only by the whole result.
        if post and is_of_committee(holders[0].vote) and holders[0] is not team.chair:
            first, *others = _won_by_vote(holders)
            question = _("Who was elected {post}?").format(post=post_name(post))
            yield lead._replace(
                name=f"holders/{post}", asked=(question,), sentence=first, details=tuple(others)
            )


def _won_by_vote(holders: list[Holder]) -> Iterator[str]:
    """Yield for each vote whom it elected to the one post of ``holders``."""
    for occasion, seated in groupby(holders, lambda holder: dated_kind(holder.vote)):
        won = _("{name} elected {post}").format(
            name=join_words([holder.winner.name for holder in seated]),
            post=post_name(holders[0].winner.post.name),
        )
        yield _stop(join_clauses((occasion, won)))


def _counts(vote: Election) -> Iterator[tuple[str, str, list[str]]]:
    """Yield name, question and clauses of the answers on who won no round, turnout and spoilt ballots."""
    won = {winner.name for winner in vote.winners}
    is_complete = all(candidate.outcome or candidate.name in won for candidate in vote.candidates)
    names = dict.fromkeys(candidate.name for candidate in vote.candidates_by_post)
    lost = join_list(name for name in names if name not in won)
    sentence = _("{vote}: the voters did not elect {names}").format(vote=dated_kind(vote), names=lost)
    yield "lost", _("Who was not elected?"), [sentence] if lost and is_complete else []
    rates = []
    spoilt = []
    for poll in vote.rounds_by_date:
        if poll.voted and poll.registered:
            rates.append(
                _("{vote}: turnout {rate}%").format(vote=_round(vote, poll), rate=poll.turnout_percent)
            )
        if (count := poll.counts.get("invalid")) is not None:
            wording = ngettext("{vote}: {count} spoilt ballot", "{vote}: {count} spoilt ballots", count)
            spoilt.append(wording.format(vote=_round(vote, poll), count=count))
    yield "rate", _("What was the turnout?"), rates
    yield "invalid", _("How many ballots were spoilt?"), spoilt


def _rounds(vote: Election) -> list[str]:
    return [_round(vote, poll) for poll in vote.rounds_by_date]


def _round(vote: Election, poll: Round) -> str:
    return _on(day(poll.stated_day), poll.name) if vote.names_rounds else dated_kind(vote)


def round_title(vote: Election, poll: Round) -> str:
    """Return the name of a round, or neutral words if the record may not have stated one."""
    return translate_term(poll.name) if vote.names_rounds else _("This vote")


def _votes_of_losers(vote: Election) -> Iterator[str]:
    """Yield the votes, round by round, of the candidates who won no seat."""
    won = {winner.name for winner in vote.winners}
    for candidate in vote.candidates_by_post:
        if candidate.name not in won and candidate.votes is not None:
            wording = ngettext(
                "{candidate} received {votes} vote", "{candidate} received {votes} votes", candidate.votes
            )
            text = wording.format(candidate=candidate.name, votes=candidate.votes)
            poll = translate_term(candidate.round_name) if vote.names_rounds else ""
            yield qualified(text, list(filter(None, (post_name(candidate.post.name), poll))))


def _tallies(team: Team) -> Iterator[str]:
    for holder in team.holders:
        winner = holder.winner
        vote = holder.vote
        wording = ngettext(
            "{post} {candidate} received {votes} vote",
            "{post} {candidate} received {votes} votes",
            winner.counted,
        )
        text = wording.format(post=_before_name(winner.post.name), candidate=winner.name, votes=winner.votes)
        later = (
            [translate_term(winner.round_name)] if winner.round_name != vote.rounds_by_date[0].name else []
        )
        is_only_vote = len(team.votes) == 1 and holder.is_current and vote.may_be_general
        yield qualified(text, later if is_only_vote and is_of_committee(vote) else [dated_kind(vote)])


def _remarks(village_data: VillageData, team: Team, *, is_certain: bool) -> Iterator[str]:
    first, last = team.votes[0].resource, team.votes[-1].resource
    for resource in village_data.items[last.item.name]:
        if resource.is_held_back and resource.period >= first.period:
            yield _("The record of the vote on {day} is awaiting correction.").format(
                day=resource.period.title
            )
    if team.holders:
        yield from later_votes(village_data, last)
    if not is_certain:
        yield _("The tallies do not show which of the earlier winners are still in office.")
    yield from remarks_on(village_data, [vote.resource for vote in team.votes])


def _term(village_data: VillageData, team: Team) -> str:
    if (end := team.term_end) is None:
        return ""
    wording = _("The term ended on {day}") if village_data.is_past(end) else _("The term ends on {day}")
    return wording.format(day=day(end))


def dated_kind(vote: Election) -> str:
    """Return when a vote was, and of which kind; rounds on several days have no day in common."""
    is_one_day = vote.is_dated and len({voting.day for voting in vote.rounds_by_date}) < 2
    when = (
        day(vote.day)
        if is_one_day
        else pgettext("date", "{year}").format(year=vote.resource.period.start.year)
    )
    kind = None if vote.recalls else vote.kind
    if vote.is_runoff:
        kind = vote.rounds_by_date[0].name
    if not is_of_committee(vote):
        kind = vote.title
        if states_day(vote.title, vote):
            return vote.title
    if not is_one_day and not kind:
        first_round = vote.rounds_by_date[0]
        if first_round.stated_day or vote.resource.period.kind == "day":
            return _("Voting from {day}").format(day=day(first_round.day))
    return _on(when, kind) if kind else _("Vote of {day}").format(day=when)


def states_day(title: str, vote: Election) -> bool:
    """Return whether a title has the date of a vote, in figures or in the page's words in any order."""
    if not vote.is_dated:
        return False
    if (vote.day, vote.day) in find_dates(title).spans:
        return True
    return _words_of(day(vote.day)) <= _words_of(title)


def _words_of(text: str) -> set[str]:
    return set(re.findall(r"\w+", text.casefold()))


def _on(when: str, event: str) -> str:
    return _("{event}, {when}").format(when=when, event=translate_term(event))


def _stop(text: str) -> str:
    return as_sentence(text)
