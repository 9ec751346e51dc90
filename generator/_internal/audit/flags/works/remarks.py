"""Finds the projects whose remark tells of another builder or an earlier start than their cells do."""

from __future__ import annotations

from datetime import date

from generator._internal.audit.flags.works.projects import Project, firm_name
from generator._internal.checks.books.minutes.meetings import days_named
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.wording import plain

_PASSED_ON = affirmed("[转分]包|转给|挂靠|借用.*资质")
_BUILT_BY = affirmed("(?:由|交给).+(?:施工|承[建做]|做|完成)|实际施工[方人队单:：]")
_HANDED_TO = affirmed("^(?:[已后现]?转(?![账帐])|实为)|代为?(?:施工|建|做)")
_BEGUN = affirmed("[开动施完]工|[进到入]场|开挖|动土")
_AHEAD = affirmed("(?:先行?|提前|标前已?)(?:[开动施]工|进场|建)|补办?(?:招标|比选|手续)")


def tells_of_other_builder(project: Project) -> bool:
    """Return whether the remark says that the work was passed on, or done by somebody else."""
    return any(
        _PASSED_ON.search(one) or (_BUILT_BY.search(one) and firm_name(project.builder) not in plain(one))
        for one in clauses_of(project.row.text("备注"))
    )


def is_passed_on(project: Project) -> bool:
    """Return whether the builder's own cell says in brackets that somebody else does the work."""
    name, _bracket, aside = plain(project.builder).partition("(")
    says = (_PASSED_ON, _BUILT_BY, _HANDED_TO)
    return any(words.search(aside) for words in says) and firm_name(name) not in aside


def tells_of_start_before(project: Project, opened: date) -> bool:
    """Return whether the remark says that work began before the day ``opened``."""
    return any(
        _AHEAD.search(one)
        or (_BEGUN.search(one) and any(end < opened for _start, end in days_named(plain(one), opened)))
        for one in clauses_of(project.row.text("备注"))
    )
