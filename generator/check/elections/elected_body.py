"""Tells the election of a village committee from that of another body, such as a cooperative's board.

The statutes that the election schema cites govern only village and residents' committees.
"""

from __future__ import annotations

from generator.check.elections.ballots import Ballots
from generator.core.config.catalogue.statutes import Statutes
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.read.documents.elections.election_titles import names_committee, names_no_body
from generator.subjects.elections.role_rows import by_role, head_of

_NO_STATUTES = Statutes({})


def may_elect_other_body(resource: Resource) -> bool:
    """Return whether a record is an election that is not known to be the village committee's.

    An election is the committee's if it names the committee, or if it has the committee's posts and names no
    body at all. An unknown word may be the name of another body, so the pages then say less.
    """
    ballots = resource.item.check(Ballots) if resource.item.layout == "election" else None
    if ballots is None or not resource.item.schema.name_of("kind"):
        return False
    if resource.is_held_back:
        return True
    return _may_name_other_body(resource, ballots.results)


@per_village
def _may_name_other_body(resource: Resource, results: str) -> bool:
    # 选举事项 is the field that says what was elected.
    subjects = (head_of(resource).get("lead"), *resource.table.values.get("选举事项", ()))
    title = " ".join(filter(None, subjects))
    rows = [row for row, _line in by_role(resource.table_of(results))]
    posts = {row.get("post") or "" for row in rows} - {""}
    if rows and not posts and all(str(row.get("candidate")).endswith("）") for row in rows):
        # Every name is followed by a group. Groups that vote separately elect their own leaders or deputies.
        return True
    # The words before 关于 (about) name who issued the notice, which need not be the elected body.
    subject = title.rpartition("关于")[2]
    if any(names_committee(text) for text in (subject, *posts)):
        return False
    has_own_post = not posts or any(names_no_body(post, resource.village) for post in posts)
    return not (has_own_post and names_no_body(title, resource.village))


def statutes_for(resource: Resource, statutes: Statutes) -> Statutes:
    """Return the statutes that apply to a record. None apply to the election of another body."""
    return _NO_STATUTES if may_elect_other_body(resource) else statutes
