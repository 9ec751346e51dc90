"""Makes the commitment to a list of persons, with the doubts about its totals that must outlast its rows.

A summary never reads the rows of a sealed list, so that it is the same without the private folder. The
commitment therefore keeps the codes of the warnings that put its total in doubt.

A list is "sealed" once it has a commitment; see ``core.values.list_commitment``.
"""

from __future__ import annotations

from dataclasses import replace

from generator.check.arithmetic.stray_totals import doubts_about_totals
from generator.check.row_rules import Repeated
from generator.core.values.list_commitment import ListCommitment, commitment_of
from generator.core.values.resource import Resource
from generator.read.tables.row_doubts import UNSUMMED, with_title_doubt


def new_commitment(resource: Resource, salt: str) -> ListCommitment:
    """Return the commitment to a readable list. It has the kinds of warning, but not their rows."""
    warnings = doubts_about_totals(resource)
    if any(rule.warns_about(resource) for rule in resource.item.rules(Repeated)):
        warnings = ("repeated", *warnings)
    return replace(commitment_of(resource.table, salt), warnings=with_title_doubt(warnings, resource))


def is_outdated(commitment: ListCommitment, resource: Resource) -> bool:
    """Return whether a commitment that binds a list would give a false total once the list has expired."""
    # Version 0.1 counted a total row as a person.
    has_other_count = commitment.rows != len(resource.table)
    return has_other_count or (UNSUMMED in commitment.warnings) != resource.is_unsummed
