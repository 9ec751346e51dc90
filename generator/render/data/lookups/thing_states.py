"""What the state of a project or contract says about the days in its row."""

from __future__ import annotations

from generator.core.values.item import ThingRule
from generator.render.data.lookups.thing_finder import ThingMention

# For each state, the first step that has not been taken in it: "not started" lacks the start, "under
# construction" and "suspended" lack completion, and "terminated" lacks expiry.
_NEXT_STEP = {"未开工": "开工", "施工中": "完工", "停工": "完工", "已终止": "到期"}
# "Completed" and "accepted". Each is 已 ("already") followed by the name of a step.
_FINISHED = ("已完工", "已验收")


def untaken_steps(rule: ThingRule, entry: ThingMention) -> list[str]:
    """Return the steps that a row's state rules out: a day written for one of them is a plan."""
    steps = list(rule.steps.values())
    first = _NEXT_STEP.get(state_of(rule, entry))
    return steps[steps.index(first) :] if first is not None and first in steps else []


def is_finished(rule: ThingRule, entry: ThingMention) -> bool:
    """Return whether a row says that the work is done."""
    return state_of(rule, entry) in _FINISHED


def is_under_way(rule: ThingRule, entry: ThingMention) -> bool:
    """Return whether a row says that the work is under construction."""
    return state_of(rule, entry) == "施工中"


def closing_columns(rule: ThingRule) -> list[str]:
    """Return the columns of the steps that a finished project has taken last."""
    return [column for column, step in rule.steps.items() if f"已{step}" in _FINISHED]


def outcomes_of(rule: ThingRule, entry: ThingMention) -> list[str]:
    """Return what a row says came of its steps, such as the inspection, word for word."""
    outcomes = (entry.cell(column) for column in rule.now if column in rule.steps)
    return [text for text in outcomes if isinstance(text, str)]


def state_of(rule: ThingRule, entry: ThingMention) -> str:
    """Return the state that a row gives; "" if it gives none."""
    return str(entry.cell(rule.now[0]) or "") if rule.now else ""
