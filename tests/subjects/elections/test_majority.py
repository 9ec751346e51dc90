"""An election or a recall needs exactly the turnout and the votes that the statutes state."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

import pytest

from generator.subjects.elections.election import MEMBER, Round
from generator.subjects.elections.majority import (
    EVERYBODY,
    HOUSEHOLDS,
    RESIDENTS_REPRESENTATIVES,
    RUNOFF,
    VILLAGERS_REPRESENTATIVES,
    Threshold,
    is_lost,
    mode_of,
)
from tests.support.counties import sample_config
from tests.support.subjects.votes import FIRST_ROUND, candidate, recall, vote

COUNTS = {"登记选民": 600, "参加投票": 500, "收回选票": 450}


def least(thresholds: list[Threshold]) -> list[int]:
    return [threshold.least for threshold in thresholds]


def round_of(poll: str, day: str = "2026-04-18", counts: dict[str, int] = COUNTS, **head: str) -> Round:
    rounds = [{"轮次": poll, "投票日": day, **counts}]
    return vote(day, candidate("Ann", MEMBER, poll=poll), rounds=rounds, **head).rounds[0]


@pytest.mark.parametrize("share", ["1/2", "1/3", "2/3", "1/5", "1/10"])
@pytest.mark.parametrize("is_strict", [True, False])
def test_a_threshold_agrees_with_fractions_for_every_small_count(share: str, is_strict: bool):
    any_article = sample_config().law.articles["VC25-18-elected"]
    article = replace(any_article, share=share, numbers={"strict": int(is_strict)})
    for whole in range(31):
        threshold = Threshold(article, whole)
        exactly = Fraction(share) * whole
        enough = [count for count in range(32) if count > exactly or (count == exactly and not is_strict)]

        assert list(filter(threshold.is_met, range(32))) == enough
        assert threshold.least == enough[0]
        assert not threshold.is_met(None)


@pytest.mark.parametrize(
    ("kind", "mode", "day", "turnout"),
    [
        ("village", EVERYBODY, "2025-12-31", 301),
        ("village", EVERYBODY, "2026-01-01", 301),
        ("village", VILLAGERS_REPRESENTATIVES, "2025-12-31", 400),
        ("village", VILLAGERS_REPRESENTATIVES, "2026-01-01", 400),
        ("community", EVERYBODY, "2026-01-01", 301),
        ("community", HOUSEHOLDS, "2026-01-01", 301),
        ("community", RESIDENTS_REPRESENTATIVES, "2026-01-01", 401),
    ],
)
def test_a_winner_needs_more_than_half_and_in_a_runoff_a_third_of_the_ballots(kind, mode, day, turnout: int):
    law = sample_config().law
    first = round_of(FIRST_ROUND, day, kind=kind, mode=mode)
    runoff = round_of(RUNOFF, day, kind=kind, mode=mode)

    assert (least(first.turnout_required(law)), least(first.votes_required(law))) == ([turnout], [251])
    assert (least(runoff.turnout_required(law)), least(runoff.votes_required(law))) == ([], [150])


@pytest.mark.parametrize(
    ("kind", "day", "keys"),
    [
        ("village", "2025-12-31", ["VC18-15-elected"]),
        ("village", "2026-01-01", ["VC25-18-elected"]),
        ("community", "2025-12-31", []),
    ],
)
def test_the_law_is_that_of_the_day_of_the_vote(kind: str, day: str, keys: list[str]):
    thresholds = round_of(FIRST_ROUND, day, kind=kind).votes_required(sample_config().law)

    assert [threshold.article.key for threshold in thresholds] == keys


def test_a_runoff_without_a_count_of_ballots_needs_a_third_of_the_voters():
    runoff = round_of(RUNOFF, counts={"参加投票": 500})

    assert least(runoff.votes_required(sample_config().law)) == [167]


def test_nothing_is_required_without_the_number_of_voters():
    law = sample_config().law
    poll = round_of(FIRST_ROUND, counts={"登记选民": 600})

    assert poll.turnout_required(law) == poll.votes_required(law) == []


def test_a_method_that_a_village_cannot_use_counts_as_a_vote_of_all():
    assert mode_of("village", HOUSEHOLDS) == mode_of("village", None) == mode_of("village", EVERYBODY)
    assert mode_of("township", EVERYBODY) is None


@pytest.mark.parametrize(
    ("kind", "mode", "day", "by", "signatures", "turnout"),
    [
        ("village", EVERYBODY, "2025-12-31", "选民联名", 120, 301),
        ("village", EVERYBODY, "2025-12-31", "代表联名", 200, 301),
        ("village", EVERYBODY, "2026-01-01", "选民联名", 120, 301),
        ("village", EVERYBODY, "2026-01-01", "代表联名", 200, 301),
        ("community", EVERYBODY, "2026-01-01", "选民联名", 60, 301),
        ("community", HOUSEHOLDS, "2026-01-01", "户代表联名", 60, 301),
        ("community", RESIDENTS_REPRESENTATIVES, "2026-01-01", "代表联名", 200, 401),
    ],
)
def test_a_recall_needs_signatures_a_turnout_and_more_than_half(kind, mode, day, by, signatures, turnout):
    law = sample_config().law

    [motion] = vote(day, recalls=[recall("Ann", MEMBER, day, by=by)], kind=kind, mode=mode).recalls

    assert least(motion.signatures_required(law)) == [signatures]
    assert least(motion.poll.turnout_required(law)) == [turnout]
    assert least(motion.poll.votes_required(law)) == [251]


@pytest.mark.parametrize(
    ("yes", "no", "expected"),
    [(12, 11, False), (12, 12, True), (0, 0, True), (11, 12, True), (None, 12, False), (0, None, False)],
)
def test_a_tie_loses_a_motion(yes: int | None, no: int | None, expected: bool):
    assert is_lost(yes, no) is expected
