"""Checks that a recall had enough petitioners, and that its votes support its result.

Rows are keyed by the roles of their columns; ``asked`` is the day of the petition.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar

from generator._internal.checks.check_context import Rows, cited
from generator._internal.checks.elections.ballots import VoteCheck, by_role, head_of, role_names
from generator._internal.checks.elections.quorum import RESIDENTS_REPRESENTATIVES, reaches, share_words
from generator._internal.checks.options import Part, Text
from generator._internal.messages import N_
from generator._internal.model.finding import Finding, Place
from generator._internal.model.item import DisclosureItem

# The statute articles on recalling an official, by kind of village: how many voters or representatives must
# sign the petition, how many must vote, and how many must agree. An election method that requires a different
# turnout has its own key.
ARTICLES: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "village": {
        "voters": ("VC18-16-petition", "VC25-19-petition"),
        "representatives": ("VC18-16-petition-representatives", "VC25-19-petition-representatives"),
        "turnout": ("VC18-16-turnout", "VC25-19-turnout"),
        "passed": ("VC18-16-passed", "VC25-19-passed"),
    },
    "community": {
        "voters": ("RC25-20-petition",),
        "representatives": ("RC25-20-petition-representatives",),
        "turnout": ("RC25-20-turnout",),
        RESIDENTS_REPRESENTATIVES: ("RC25-20-turnout-representatives",),
        "passed": ("RC25-20-passed",),
    },
}


@dataclass(frozen=True)
class Recall(VoteCheck):
    """Enough voters requested a recall, took part in the vote, and voted for it.

    Example: {part: 罢免, representatives: 代表联名, passed: 罢免通过}
    """

    name = "recall"
    title = N_("Signatures, turnout and votes for the recall reach the legal majority")
    mistake = N_("Signatures or votes in favour do not reach the legal majority, yet the result says passed")
    part_roles: ClassVar = {
        "part": ("by", "asked", "signers", "eligible", "date", "registered", "voted", "yes", "outcome")
    }

    part: Part
    representatives: Text
    passed: Text

    def check(self, rows: Rows) -> Iterator[Finding]:
        """Yield warnings if a recall had too few signers or voters, or its result contradicts the votes."""
        resource, in_force = rows.resource, rows.context.statutes.in_force
        names = role_names(resource.parts[self.part])
        for row, line in by_role(resource.parts[self.part]):
            articles = self.articles_on(resource.village.kind, row["by"], head_of(resource).get("mode"))
            for article in in_force(articles["signed"], row["asked"]):
                if not reaches(article, row["signers"], row["eligible"]):
                    place = Place(resource.path, line, names["signers"])
                    message_args = {key: row[key] for key in ("by", "signers", "eligible")}
                    share = share_words(article)
                    basis = cited(article.citation)
                    yield Finding.of("petition-few", place, share=share, basis=basis, **message_args)
            is_valid = True
            for article in in_force(articles["turnout"], row["date"]):
                if not reaches(article, row["voted"], row["registered"]):
                    is_valid = False
                    place = Place(resource.path, line, names["voted"])
                    message_args = {
                        "voted": row["voted"],
                        "registered": row["registered"],
                        "round": self.part,
                    }
                    share = share_words(article)
                    basis = cited(article.citation)
                    yield Finding.of("majority-turnout", place, share=share, basis=basis, **message_args)
            for article in in_force(articles["passed"], row["date"]):
                agreed = reaches(article, row["yes"], row["voted"])
                is_carried = row["outcome"] == self.passed
                if is_carried != agreed and (is_carried or is_valid):
                    place = Place(resource.path, line, names["outcome"])
                    message_args = {key: row[key] for key in ("voted", "yes", "outcome")}
                    share = share_words(article)
                    basis = cited(article.citation)
                    yield Finding.of("recall-result", place, share=share, basis=basis, **message_args)

    def articles_on(self, kind: str, petitioners: str, mode: str | None = None) -> dict[str, tuple[str, ...]]:
        """Return the keys of the articles on a recall's petition, turnout and majority in such a village."""
        signed = "representatives" if petitioners == self.representatives else "voters"
        articles = ARTICLES.get(kind, {})
        turnout = mode if mode and mode in articles else "turnout"
        keys = {"signed": signed, "turnout": turnout, "passed": "passed"}
        return {name: articles.get(key, ()) for name, key in keys.items()}

    def builtin_articles(self, item: DisclosureItem) -> Sequence[str]:
        """Return the articles on recalls in the kinds of village that the item applies to."""
        return [key for kind in item.applies_to for keys in ARTICLES.get(kind, {}).values() for key in keys]
