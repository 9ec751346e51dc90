"""Decides what a correction is about: money, an election, a rule or something else."""

from __future__ import annotations

from enum import StrEnum

from generator.compare.changes.decisions import Decision
from generator.compare.changes.meanings import AccountRenamed, EnteredOffice, LeftOffice
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind
from generator.compare.corrections.moved_money import moved_money
from generator.core.language import _, pgettext


class Topic(StrEnum):
    """What a correction is about. The values are the class names in corrections.css."""

    MONEY = "money"
    ELECTION = "election"
    RULE = "rule"
    # Only the name of a book changed. No other text is known to keep its meaning when it changes.
    NAME = "name"
    OTHER = "other"


def topic_of(correction: Correction) -> Topic:
    """Return the most important topic of a correction."""
    if decision := correction.decision:
        return Topic.RULE if decision is Decision.RULE else Topic.ELECTION
    if correction.is_update and not correction.adds_book:
        return Topic.OTHER
    if moved_money(correction):
        return Topic.MONEY
    meanings = correction.meanings
    is_renamed = bool(meanings) and all(isinstance(meaning, AccountRenamed) for meaning in meanings)
    has_edits = any(table.entered.by_line() for table in correction.changes.tables)
    return Topic.NAME if is_renamed and not has_edits else Topic.OTHER


def topic_label(correction: Correction) -> str:
    """Return a few words on what happened, such as "Money changed". They quote nothing from the record."""
    if correction.kind != CorrectionKind.CHANGED or correction.is_replaced:
        return correction.kind_title
    if any(isinstance(meaning, LeftOffice | EnteredOffice) for meaning in correction.meanings):
        return _("Office holders changed")
    if correction.decision is Decision.TALLY:
        return _("Election figures changed")
    labels = {
        Topic.MONEY: _("Money changed"),
        Topic.ELECTION: _("Election result changed"),
        Topic.RULE: _("Rule changed"),
        Topic.NAME: _("Name changed"),
    }
    return labels.get(topic_of(correction), correction.kind_title)


def counted_label(topic: Topic) -> str:
    """Return the words that follow a number of corrections: "about money"."""
    return {
        Topic.MONEY: pgettext("corrections", "about money"),
        Topic.ELECTION: pgettext("corrections", "about elections"),
        Topic.RULE: pgettext("corrections", "about rules"),
        Topic.NAME: pgettext("corrections", "about names of books"),
        Topic.OTHER: pgettext("corrections", "about other matters"),
    }[topic]
