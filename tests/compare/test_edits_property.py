"""After one to three edits, every report gives the account that an independent model predicts.

The model is in ``tests/support/edits/``. A failure lists each report that disagrees with it.
``EDITS_SEEDS=1000:1300`` replaces the usual seeds by that range, without its end.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import pairwise

import pytest

from tests.support.edits import reports
from tests.support.edits.county import (
    CarryingCounty,
    CountyWithoutLog,
    EditedCounty,
    make_carrying_county,
    make_county_without_log,
    make_edited_county,
)
from tests.support.edits.edits import EDITS, EDITS_WITHOUT_LOG, Commit, commits_of, mixture
from tests.support.edits.facts import Village, carrying_village, first_village
from tests.support.edits.files import ledger_stem
from tests.support.edits.prediction import Change, Prediction, adds_private_name, predict, predict_by_commit
from tests.support.edits.reports import JsonReport, Report
from tests.support.once import as_first_made
from tests.support.soak import with_soak

pytestmark = pytest.mark.slow

SEEDS = range(*map(int, os.environ.get("EDITS_SEEDS", "0:30").split(":")))
# Each kind of county, with the function that writes it and its village. The seeds take them in turn.
COUNTIES = {
    "plain": (EditedCounty, make_edited_county, first_village),
    "carrying": (CarryingCounty, make_carrying_county, carrying_village),
    "without a log": (CountyWithoutLog, make_county_without_log, carrying_village),
}
# The default threshold of the flag for large corrections.
LARGE = 1000
# Mixtures that the seeds might miss. Each inner list is one commit.
MIXTURES = {
    "a typo hides a loan": [["change_description", "call_spending_a_loan"]],
    "a name is removed during a split": [["change_description", "split_by_account"]],
    "a name is removed before a join": [["change_description"], ["join_files"]],
    "a row is deleted during a split": [["split_by_account", "delete_row"]],
    "an amount changes during a split by date": [["split_by_date", "change_amount"]],
    "a row is added before a split": [["add_row"], ["split_by_account"]],
    "an amount changes before a split and a conversion": [
        ["change_amount"],
        ["split_by_owner"],
        ["convert_ledger"],
    ],
    "a book is converted before it is joined": [["convert_ledger"], ["split_by_account"]],
    "three rearrangements": [["join_files", "reorder_mapping"], ["convert_ledger"]],
    "a renamed account has a new amount": [["rename_account"], ["change_amount"]],
    "a new sub-account names somebody": [["change_sub_account", "change_amount"]],
    "a leak is removed during a split": [["with_phone_number", "split_by_account"]],
    "a dropped column has a new fee": [["drop_column_from_schema", "change_fee"]],
    "redated totals have a new amount": [["change_batch_total", "redate_totals"]],
    "a redated list has another recipient": [["redate_list", "replace_recipient"]],
    "a redated list has a new amount": [["redate_list", "change_listed_amount"]],
    "a list has a new amount after it was redated": [["redate_list"], ["change_listed_amount"]],
    "a stored sub-account moves in a split": [["move_to_other_account", "split_by_date", "change_amount"]],
    "a book with a new owner has a new amount": [["rename_owners_file", "change_amount_in_named_file"]],
    "a group's file goes after another's came": [["split_by_owner"], ["withdraw_ledger"]],
    "a group's file goes as another's comes": [["split_by_owner", "withdraw_ledger"]],
    "a group's file is renamed as another's comes": [["split_by_owner", "rename_owners_file"]],
}
CARRIED_MIXTURES = {
    "an entry moves to another month": [["move_to_other_month"]],
    "a statement repeats one mistake and has another": [["change_opening_balance", "change_statement"]],
    "an idle book is restated with a new amount": [["restate_idle_book", "change_amount"]],
    "a book is restated for its new owner": [["restate_idle_book"], ["rename_owners_file"]],
    "a receipt is attached to a month that follows": [["attach_receipt", "change_opening_balance"]],
    "an opening balance changes during a join": [["change_opening_balance", "join_owners_files"]],
    "a book has a new amount and then a new owner": [["change_amount_in_named_file"], ["rename_owners_file"]],
    "a corrected entry moves to a second part": [["move_to_other_account"], ["split_by_date"]],
    "a group's file is made and then joined again": [["split_by_owner"], ["split_by_account"]],
    "a row is deleted after its file was joined": [["join_owners_files"], ["delete_row"]],
    "joined files are converted": [["join_owners_files"], ["convert_ledger"]],
    "joined files are split again by account": [["join_owners_files"], ["split_by_account"]],
}


def kind_of(seed: int) -> str:
    return list(COUNTIES)[seed % len(COUNTIES)]


def groups_of(seed: int) -> list[list[str]]:
    return mixture(seed, [EDITS_WITHOUT_LOG]) if kind_of(seed) == "without a log" else mixture(seed)


def edits_that_no_seed_takes() -> list[str]:
    taken = {edit for seed in SEEDS for group in groups_of(seed) for edit in group}
    return [edit for edit in EDITS if edit not in taken]


@pytest.mark.parametrize("seed", with_soak(SEEDS, *SEEDS[1:]))
def test_every_report_gives_the_predicted_account_of_mixed_edits(tmp_path_factory, seed: int):
    assert_agreement(tmp_path_factory, kind_of(seed), groups_of(seed), seed)


@pytest.mark.soak
@pytest.mark.parametrize("edit", edits_that_no_seed_takes())
def test_every_report_gives_the_predicted_account_of_one_edit(tmp_path_factory, edit: str):
    assert_agreement(tmp_path_factory, "carrying", [[edit]], seed=0)


@pytest.mark.soak
@pytest.mark.parametrize("name", MIXTURES)
def test_every_report_gives_the_predicted_account_of_a_known_mixture(tmp_path_factory, name: str):
    # This seed prefers a September row that names somebody, in a file that a split or a join removes.
    assert_agreement(tmp_path_factory, "plain", MIXTURES[name], seed=3)


@pytest.mark.soak
@pytest.mark.parametrize("kind", ["carrying", "without a log"])
@pytest.mark.parametrize("name", CARRIED_MIXTURES)
def test_every_report_counts_only_the_mistakes_of_a_known_mixture(tmp_path_factory, name: str, kind: str):
    assert_agreement(tmp_path_factory, kind, CARRIED_MIXTURES[name], seed=3)


def test_an_entry_that_is_deleted_after_a_split_has_the_reason_of_the_deletion(tmp_path_factory):
    # This seed deletes an entry that the split has moved to the second part.
    assert_agreement(tmp_path_factory, "carrying", [["split_by_date"], ["delete_row"]], seed=92)


def assert_agreement(factory: pytest.TempPathFactory, kind: str, groups, seed: int) -> None:
    county_class, make_county, make_village = COUNTIES[kind]
    county = county_class(as_first_made(factory, make_county))
    village = make_village()
    problems = list(Trial(county, village, commits_of(groups, seed, village)).problems())
    assert not problems, "\n".join([f"In the county {kind!r}, after {groups}:", *problems])


class Trial:
    """Commits and publishes edits. Each check yields a line for every disagreement with the model."""

    def __init__(self, county: EditedCounty, village: Village, commits: Sequence[Commit]) -> None:
        self._county = county
        self._commits = commits
        self._states = [village, *(commit.village for commit in commits)]
        # The diff and the comment compare two states. Without a log, the other reports count each commit.
        self._whole = predict(village, self._states[-1])
        self._expected = self._whole if county.has_log else predict_by_commit(self._states)
        self._steps = [predict(before, after) for before, after in pairwise(self._states)]
        self._gone_before = [_left_their_files(self._states[0], state) for state in self._states]
        self._has_leak = any(commit.has_leak for commit in commits)

    def problems(self) -> Iterator[str]:
        yield from self._commit()
        comment = reports.comment(self._county)
        self._county.publish()
        report = reports.corrections_json(self._county)
        amount = Decimal(report.values["money"])
        diff = reports.diff_json(self._county)
        difference = Decimal(diff.values["summary"]["amount"])
        if (self._county.has_log or len(self._commits) == 1) and difference != amount:
            yield f"diff JSON: the amount is {difference}, not the report's {amount}"
        yield from self._check_comment(comment, difference)
        yield from self._check_counts(report.values["corrections"])
        yield from self._check_report(report, amount)
        yield from self._check_diff(diff, difference)
        yield from self._check_pages()
        yield from self._check_log()
        yield from self._check_flags(amount)
        yield from self._check_private_diff()

    def _commit(self) -> Iterator[str]:
        """Make each commit, and check the hook's reminder before it."""
        county = self._county
        steps = zip(self._states, self._commits, self._steps, self._gone_before, strict=False)
        for before, commit, step, gone in steps:
            county.stage(before, commit.village)
            reminder = reports.reminder(county)
            county.commit(commit.reason)
            yield from self._secrets_in(reminder)
            if commit.has_leak:
                yield from self._secrets_in(reports.diff_text(county, "HEAD~1"))
                yield from self._secrets_in(reports.diff_json(county, "HEAD~1"))
            so_far = predict(self._states[0], commit.village)
            is_reminded = reports.asks_for_reason(reminder)
            # The hook knows only from the log what is published.
            if county.has_log and _shares_a_correction(_visible(step, gone), so_far) and not is_reminded:
                yield "reminder: missing for a correction"
            if is_reminded and not step.corrections and not so_far.corrections:
                yield "reminder: given, although nothing is corrected"

    def _check_comment(self, comment: Report, amount: Decimal) -> Iterator[str]:
        corrections = self._whole.corrections
        yield from self._secrets_in(comment)
        yield from (f"comment: reveals {text!r}" for text in self._expected.withheld if comment.states(text))
        # A request with personal data in any commit is refused without a word about its changes.
        if self._has_leak or any(adds_private_name(*step) for step in pairwise(self._states)):
            if not reports.is_refused(comment):
                yield "comment: does not refuse the personal data"
            return
        if any(correction.needs_reason for correction in corrections) and not reports.lists_a_record(comment):
            yield "comment: lists no record"
        yield from _missing(comment, (replace(correction, texts=()) for correction in corrections))
        yield from self._untouched_in(comment)
        # A comment on several records also states their total, which no single amount exceeds.
        if (stated := max(reports.amounts_involved(comment), default=0)) != amount:
            yield f"comment: the amount is {stated}, not the diff's {amount}"

    def _check_counts(self, entries: Sequence[dict]) -> Iterator[str]:
        """Check that all counts agree, and that no ledger or statement is listed without a mistake."""
        county = self._county
        counts = {
            "corrections page": reports.listed_corrections(county),
            "search": reports.searched_corrections(county),
            "audit site": reports.audited_corrections(county),
        }
        for name, count in counts.items():
            if count != len(entries):
                yield f"{name}: has {count} corrections, not the report's {len(entries)}"
        records = {record for change in self._expected.corrections for record in change.listed_under}
        for entry in entries:
            record = entry["file"].split("/qingshi/")[-1]
            if record.startswith("finance") and not record.startswith(tuple(records)):
                yield f"report JSON: lists {record}, which has no mistake"
        # The name of a book is corrected in each of its files. Any other mistake is in one.
        changes = self._expected.corrections
        if all(len(change.listed_under) < 2 for change in changes) and len(entries) > len(changes):
            yield f"report JSON: has {len(entries)} corrections for {len(changes)} mistakes"

    def _check_report(self, report: JsonReport, amount: Decimal) -> Iterator[str]:
        expected = self._expected
        text = reports.corrections_text(self._county)
        entries = report.values["corrections"]
        if amount not in expected.amounts:
            yield f"report JSON: the amount is {amount}, not {_either(expected.amounts)}"
        if amount != sum(Decimal(entry["money"]) for entry in entries):
            yield f"report JSON: the corrections do not add up to {amount}"
        if (exported := reports.corrections_csv_amount(self._county)) != amount:
            yield f"report CSV: the corrections add up to {exported}, not {amount}"
        if amount and not text.states(amount):
            yield f"report text: lacks the amount {amount}"
        if bool(entries) != bool(expected.corrections):
            yield f"report JSON: has {len(entries)} corrections for {len(expected.corrections)} changes"
        yield from _wrong_decisions(entries, expected.corrections)
        for output in (report, text):
            yield from _missing(output, expected.corrections, for_auditor=True)
            yield from self._missing_reasons(output)
            yield from self._untouched_in(output)
            yield from self._secrets_in(output)

    def _check_diff(self, diff: JsonReport, amount: Decimal) -> Iterator[str]:
        expected = self._whole
        summary = diff.values["summary"]
        if expected.amounts == {0} and reports.has_money(diff):
            yield "diff JSON: counts money, although none changed"
        if not expected.changes and (summary["added"] > reports.registered_rows(diff) or summary["changed"]):
            yield "diff JSON: counts added or changed rows, although nothing changed"
        # A line of the village's answers, or a reworded clause, may count as removed and added.
        answers = ("words.csv", "mappings.yaml", ".md") if expected.changes else ("words.csv",)
        removed = reports.removed_rows(diff, except_in=answers)
        if removed and not any(change.is_removal for change in expected.changes):
            yield f"diff JSON: counts {removed} removed rows, although none was removed"
        if amount not in expected.amounts:
            yield f"diff JSON: the amount is {amount}, not {_either(expected.amounts)}"
        if Decimal(summary["amount"]) != sum(Decimal(file.get("amount", 0)) for file in diff.values["files"]):
            yield f"diff JSON: the files do not add up to {summary['amount']}"
        text = reports.diff_text(self._county)
        if set(reports.amounts_involved(text)) - {amount} or (amount and not text.states(amount)):
            yield f"diff text: does not state the amount {amount}"
        for output in (diff, text):
            yield from _missing(output, expected.changes, for_auditor=True)
            yield from self._untouched_in(output)
            yield from self._secrets_in(output)

    def _check_pages(self) -> Iterator[str]:
        county, expected = self._county, self._expected
        page = reports.corrections_page(county)
        count = reports.listed_corrections(county)
        if bool(count) != bool(expected.corrections):
            yield f"corrections page: has {count} corrections for {len(expected.corrections)} changes"
        yield from _missing(page, expected.corrections)
        yield from self._missing_reasons(page)
        yield from self._untouched_in(page)
        for change in expected.corrections:
            if change.page:
                yield from _missing(reports.record_page(county, change.page), [change])
        if not expected.corrections:
            yield from (f"page {address}: marks a correction" for address in reports.marked_pages(county))
        for text, file in reports.public_files_with(county, (*expected.withheld, *expected.secrets)):
            yield f"site: {file} reveals {text!r}"

    def _check_log(self) -> Iterator[str]:
        """Check the log, which follows the commits and not the publications."""
        log = reports.row_log(self._county)
        yield from self._secrets_in(log)
        if self._has_leak:
            return
        changes = [change for step in self._steps for change in step.changes]
        yield from _missing(log, (change for change in changes if change.is_of_row), for_auditor=True)
        rows = log.values["rows"]
        if rows and not changes:
            yield f"log: lists {len(rows)} rows, although nothing changed"
        if any(row["is_deleted"] for row in rows) and not any(change.is_removal for change in changes):
            yield "log: calls a row deleted, although none was removed"

    def _check_flags(self, amount: Decimal) -> Iterator[str]:
        corrections = self._expected.corrections
        flags = reports.flags(self._county)
        amounts = [Decimal(flag["amount"]) for flag in flags.values if flag["amount"] is not None]
        yield from self._secrets_in(flags)
        if flags.values and not corrections:
            yield "flags: raised, although nothing is corrected"
        if any(single_amount > amount for single_amount in amounts):
            yield f"flags: {max(amounts)} is more than the report's {amount}"
        if len(corrections) == 1 and amount >= LARGE and amount not in amounts:
            yield f"flags: none has the report's {amount}"

    def _check_private_diff(self) -> Iterator[str]:
        before, after = (state.batches["list"].recipients for state in (self._states[0], self._states[-1]))
        names = sorted({name for name, _amount in before.items() ^ after.items()})
        if names:
            diff = reports.private_diff(self._county)
            yield from (f"private diff: lacks {name!r}" for name in names if not diff.states(name))

    def _missing_reasons(self, report: Report) -> Iterator[str]:
        """Require the reason of the last commit that touched each corrected fact."""
        reasons = {}
        before = self._states[0]
        # A leak is undone by the next commit, which has the same reason, so together they are one step.
        for commit in (commit for commit in self._commits if not commit.has_leak):
            step = predict(before, commit.village)
            if self._county.has_log:
                step = _visible(step, _left_their_files(self._states[0], before))
            reasons |= {change.key: commit.reason for change in step.corrections}
            before = commit.village
        explained = (
            correction
            for correction in self._expected.corrections
            if correction.needs_reason and correction.key in reasons
        )
        for reason in dict.fromkeys(reasons[change.key] for change in explained):
            if not report.states(reason):
                yield f"{report.name}: lacks the reason {reason!r}"

    def _untouched_in(self, report: Report) -> Iterator[str]:
        if listed := [text for text in self._expected.untouched if report.states(text)]:
            yield f"{report.name}: lists the unchanged rows {listed}"

    def _secrets_in(self, report: Report) -> Iterator[str]:
        return (f"{report.name}: reveals {text!r}" for text in self._expected.secrets if report.states(text))


def _missing(report: Report, changes: Iterable[Change], *, for_auditor: bool = False) -> Iterator[str]:
    for change in changes:
        facts = [*change.facts, *change.texts]
        if for_auditor:
            facts += change.audit_facts
        if absent := [fact for fact in dict.fromkeys(facts) if not report.states(fact)]:
            yield f"{report.name}: lacks {absent} about {change.key!r}"


def _wrong_decisions(entries: Sequence[dict], corrections: Sequence[Change]) -> Iterator[str]:
    """Check that changes to elections and rules are called so, and come before all amounts."""
    decisions = [entry["decision"] for entry in entries]
    decided = set(filter(None, decisions))
    expected = {change.decision for change in corrections if change.decision}
    # One correction of a tally may change both a count and the outcome.
    optional = {"tally"} if "election" in expected else set()
    if decided - optional != expected - optional:
        yield f"report JSON: the decisions are {sorted(decided)}, not {sorted(expected)}"
    if decisions != sorted(decisions, key=lambda decision: not decision):
        yield "report JSON: an amount comes before a decision"


def _left_their_files(published: Village, state: Village) -> set[str]:
    """Return the entries that have moved to another book, and thereby to another file, since publication."""
    moved = set()
    for key in published.entries.keys() & state.entries.keys():
        old, new = published.entries[key], state.entries[key]
        if ledger_stem(state, old.book, old.month) != ledger_stem(state, new.book, new.month):
            moved.add(key)
    return moved


def _visible(step: Prediction, gone: set[str]) -> Prediction:
    """Return a step without the deletion of an entry that is ``gone`` from its published file already."""
    changes = [change for change in step.changes if not (change.is_removal and change.key in gone)]
    return replace(step, changes=tuple(changes))


def _shares_a_correction(step: Prediction, whole: Prediction) -> bool:
    """Return whether a commit corrects something that is still corrected in the ``whole`` of the edits."""
    keys = {correction.key for correction in step.corrections if correction.needs_reason}
    return not keys.isdisjoint(correction.key for correction in whole.corrections)


def _either(amounts: set[int]) -> str:
    return " or ".join(map(str, sorted(amounts)))
