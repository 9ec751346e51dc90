"""Raises a flag on each row that an auditor picked, so that its question is tracked like any other."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.flag_log import read_flag_log
from generator.audit.flags.red_flag import RedFlag, title_with_amount
from generator.check.cross_checks.village_books import Books
from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.row_lives import lives_by_row
from generator.core.language import N_, _
from generator.core.values.flag import Flag, id_of_subject, short_digest
from generator.core.values.resource import Resource, publishable
from generator.subjects.finance.rows import Row


class PickedRow(RedFlag):
    """A red flag that is not in the registry. A step in the village's flags.csv raises it."""

    name = "picked-row"
    title = N_("Spot check")
    question = N_("Can you explain this row?")
    rule = N_("A row that an auditor picked to ask about.")
    why = N_("A person can ask about things that no rule can detect.")
    innocent = N_("A routine check, or a villager has asked.")
    look_at = N_("The row's receipts and source documents.")
    needs = ()

    def find(self, books: Books) -> Iterator[Flag]:
        log = read_flag_log(books.village, books.config, books.as_of)
        rules = {step.rule for steps in log.steps.values() for step in steps}
        if self.name not in rules or not isinstance(books, CorrectedBooks):
            return
        commits = books.commits(
            edited for edited in books.package.resources if books.timeline.of(edited.path)[1:]
        )
        for resource in publishable(books.package.resources):
            for index, subject in enumerate(row_subjects(resource, commits.get(resource.path, ()))):
                if id_of_subject(self.name, books.village.slug, subject) in log.steps:
                    yield self.on(Row(resource, resource.table, index), subject)

    def on(self, row: Row, subject: str) -> Flag:
        """Return the flag that a question about ``row`` raises."""
        columns = (
            field for field in row.table.schema.fields if field.role in MONEY_ROLES and field.unit == "元"
        )
        amount = next(filter(None, (row.number(column.name) for column in columns)), None)
        message = _("The question is about {row}.").format(row=title_with_amount(row, amount))
        return self.flag([row], amount, message)._replace(subject=subject)


def row_subjects(resource: Resource, commits: Sequence[Correction]) -> Iterator[str]:
    """Yield each row's subject, from its key, date and lead as first committed, so it survives corrections.

    A list has no history. Its rows use the salted name, which cannot be guessed once the list is deleted.
    """
    table = resource.table
    schema = resource.table.schema
    seen = Counter[str]()
    lives = lives_by_row(commits, table) if commits[1:] else {}
    columns = [*schema.primary_key, schema.name_of("date"), schema.name_of("lead")]
    if resource.item.is_private or resource.item.is_document:
        columns = [schema.name_of("group"), schema.name_of("person")] if resource.private_list.salt else []
    for index, texts in enumerate(zip(*table.texts.values(), strict=True)):
        cells = lives[index].first if index in lives else dict(zip(table.texts, texts, strict=True))
        name = short_digest(
            resource.private_list.salt, *(cells.get(column, "") for column in columns if column)
        )
        seen[name] += 1
        yield f"{resource.item.name}/{resource.stem}/{name}/{seen[name]}"
