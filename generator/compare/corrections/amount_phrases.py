"""Describes the amount of a correction for auditors, in their report and on their site."""

from __future__ import annotations

from decimal import Decimal

from generator.compare.changes.decisions import Decision
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.moved_money import has_uncounted, may_hide_money
from generator.core.language import _


def amount_text(correction: Correction, money: Decimal) -> str:
    """Return the ``money`` that a correction changed as text, or a label if there is no amount."""
    if not money and (decision := correction.decision):
        titles = {
            Decision.ELECTION: _("Election result changed"),
            Decision.TALLY: _("Election counts changed"),
            Decision.RULE: _("Rule changed"),
        }
        return titles[decision]
    if correction.is_progress and not correction.decision:
        return _("Update")
    if is_amount_unknown(correction, money):
        return _("amount unknown")
    if not money:
        return _("no money involved")
    amount = f"{money:,.2f}"
    if correction.has_successor:
        return _("Formerly {amount} yuan").format(amount=amount)
    if has_uncounted(correction):
        return _("{amount} yuan, plus an unknown amount").format(amount=amount)
    return _("¥{amount}").format(amount=amount)


def is_amount_unknown(correction: Correction, money: Decimal) -> bool:
    """Return whether a correction may have changed money although no amount can be computed."""
    return correction.changes.refusal is not None or (not money and may_hide_money(correction))
