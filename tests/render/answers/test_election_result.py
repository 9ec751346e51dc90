"""Posters and custom templates get a vote in sentences."""

from __future__ import annotations

from generator.render.answers.elections.election_result import rounds_of
from tests.support.counties import sample_config
from tests.support.subjects.votes import recall, vote


def test_a_recall_states_its_result_its_counts_and_the_votes_that_it_needed():
    motion = recall("周甲", "委员", "2026-02-08", has_passed=False)
    election = vote("2026-02-08", type="罢免", recalls=[motion])

    [result] = rounds_of(election.resource, sample_config().law)

    _petition, turnout, ballots, effect = result.notes
    assert result.says == ("罢免委员周甲：罢免未通过",)
    assert "登记选民 600 人，参加投票 500 人" in turnout
    assert turnout.endswith("已经达到。")
    assert ballots == "同意罢免 200 票，反对 300 票，弃权 0 票，废票 0 张；通过至少要 251 票。"
    assert effect == "本人继续任职。"
