"""A made-up village that is brought bank statements."""

from __future__ import annotations

from datetime import date

from generator.audit.bank.bank_change import explain_line
from generator.audit.bank.bank_files import Explanation
from generator.check.bank_marks.lines import Override
from generator.check.bank_marks.standing_marks import reconciled_pages
from generator.importer.bank.take_statement import BroughtFile, take_statement
from tests.support.bank import export, export_rows
from tests.support.flags.books import AS_OF, books_of, ledger

OPENING = 5_000_000


class Village:
    """A village with a ledger of January and February."""

    def __init__(self, root, *entries, end="2026-02"):
        self.root, self.files = root, ledger(*entries, end=end)

    def books(self, as_of=AS_OF):
        return books_of(self.root, self.files, private={".keep": ""}, as_of=as_of)

    def write(self, change):
        for path, content in change.files.items():
            path.parent.mkdir(parents=True, exist_ok=True)
            path.unlink() if content is None else path.write_bytes(content)
        return change.concerned

    def bring(self, content, *overrides, name="流水.csv", today=AS_OF, columns=()):
        file = BroughtFile(name, content, "", overrides, dict(columns))
        return self.write(take_statement(self.books(), file, today))

    def left(self, moves):
        result = self.bring(export(export_rows(OPENING, moves)), Override.WHOLE, today=date(2027, 1, 1))[-1]
        return sorted(item.line.amount for item in result.unmatched)

    def explain(self, reference, text="已核对银行回单"):
        return self.write(explain_line(self.books(), Explanation(reference, text, "审计", AS_OF)))

    def name(self, row):
        path = self.root / f"content_private/dong/xi/finance/{row[:7]}.parties.csv"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"日期,金额,对方\n{row}\n", encoding="utf-8")

    def marked(self):
        return [path[-11:-4] for path in reconciled_pages(self.books())]
