"""Finds the names of an election's parts in the checks of its schema."""

from __future__ import annotations

from generator.check.elections.ballots import Ballots
from generator.check.elections.candidates import Contest
from generator.check.elections.majorities import Majority
from generator.check.elections.recalls import Recall
from generator.core.values.item import DisclosureItem
from generator.core.values.per_village import per_village
from generator.subjects.elections.election_file import ElectionForm


@per_village
def form_of(item: DisclosureItem) -> ElectionForm:
    """Return the parts and words that an item's checks name; an empty form unless it counts ballots."""
    ballots = item.check(Ballots)
    if ballots is None:
        return ElectionForm()
    form = ElectionForm(ballots.rounds, ballots.seats, ballots.results, ballots.elected)
    if majority := item.check(Majority):
        form = form._replace(first=majority.first)
    if contest := item.check(Contest):
        form = form._replace(chairs=contest.single)
    if recall := item.check(Recall):
        form = form._replace(
            recalls=recall.part, representatives=recall.representatives, passed=recall.passed
        )
    return form
