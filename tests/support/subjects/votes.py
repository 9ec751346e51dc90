"""Writes the record of a vote, and reads it as an ``Election``."""

from __future__ import annotations

import json
from collections.abc import Mapping

from generator.check.elections.election_form import form_of
from generator.subjects.elections.election import Election
from generator.subjects.elections.election_file import read_election
from tests.support.subjects.records import read_records

FIRST_ROUND = "首次投票"
ELECTED = "当选"
NOT_ELECTED = "未当选"

_KEYS = {
    "title": "名称",
    "type": "类型",
    "mode": "选举方式",
    "term_end": "任期止",
    "departed": "离任人",
    "total_seats": "应选总数",
    "rounds": "投票",
    "recalls": "罢免",
}

Cells = Mapping[str, object]


def candidate(
    name: str, post: str, outcome: str = ELECTED, votes: int = 60, poll: str = FIRST_ROUND
) -> Cells:
    """Return a candidate's result in the round ``poll``."""
    return {"轮次": poll, "职务": post, "姓名": name, "得票": votes, "结果": outcome}


def recall(name: str, post: str, day: str, *, has_passed: bool = True, by: str = "选民联名") -> Cells:
    """Return a motion that 600 people could sign and vote on, and that 500 voted on."""
    yes = 300 if has_passed else 200
    petition = {"职务": post, "姓名": name, "提出日": day, "联名": by, "联名人数": 200, "有权联名": 600}
    poll = {"投票日": day, "登记选民": 600, "参加投票": 500, "收回选票": 500}
    ballots = {"同意": yes, "反对": 500 - yes, "弃权": 0, "废票": 0}
    return {**petition, **poll, **ballots, "结果": "罢免通过" if has_passed else "罢免未通过"}


def vote(
    day: str,
    *candidates: Cells,
    seats: Mapping[str, int] | None = None,
    kind: str = "village",
    **head: object,
) -> Election:
    """Return the vote of ``day`` in a village of ``kind``. ``seats`` are those of its earliest round."""
    document: dict[str, object] = {"名称": "Vote", "选举日": day}
    if candidates:
        polls = list(dict.fromkeys(row["轮次"] for row in candidates))
        document["候选人"] = candidates
        document["投票"] = [{"轮次": poll, "投票日": day} for poll in polls]
        if seats:
            document["职数"] = [
                {"轮次": polls[0], "职务": post, "应选": count} for post, count in seats.items()
            ]
    document |= {_KEYS[key]: value for key, value in head.items()}
    [record] = read_records({f"election/{day}.yaml": json.dumps(document, ensure_ascii=False)}, kind=kind)
    return read_election(record, form_of(record.item))
