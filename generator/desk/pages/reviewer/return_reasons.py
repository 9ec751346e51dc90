"""The reasons that a reviewer can tick when she sends a submission back."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from werkzeug.datastructures import MultiDict

from generator.core.language import _, join_statements, with_label
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.pages.reviewer.table_review import TableReview
from generator.desk.pages.views.table_rows import RowCard
from generator.desk.web.form_input import TEXT_LIMIT, BadFormError, text_field

_MAX_ABOUT_ROWS = 4


@dataclass(frozen=True, slots=True)
class ReturnReason:
    """A request to the clerk, about one ``row`` or all of the submission."""

    request: str
    row: RowCard | None = None

    @property
    def text(self) -> str:
        """Return the reason as it is recorded. The record is permanent, so it quotes no contents of a row."""
        if self.row:
            return with_label(self.row.key, self.request)
        return self.request


def return_reasons(tables: Sequence[TableReview]) -> list[ReturnReason]:
    """Return the reasons that fit a submission: those about its unusual rows, then the general ones."""
    particular = dict.fromkeys(
        ReturnReason(remark.request, unusual.row)
        for table in tables
        for unusual in table.unusual
        for remark in unusual.remarks
        if remark.request
    )
    general = []
    for table in tables:
        if table.sums:
            general += [FixedReason.WRONG_ENTRY.text, FixedReason.PASSBOOK_DIFFERS.text]
        elif table.is_list:
            general += [FixedReason.WRONG_PERSON.text, FixedReason.WRONG_AMOUNT.text]
        elif not table.is_nil:
            general += [FixedReason.UNTRUE.text, FixedReason.UNCLEAR.text]
        else:
            general.append(FixedReason.NOT_NIL.text)
        if table.receipts:
            general.append(FixedReason.BAD_RECEIPT.text)
    return [*list(particular)[:_MAX_ABOUT_ROWS], *map(ReturnReason, dict.fromkeys(general))]


def reason_in(form: MultiDict[str, str]) -> str:
    """Return the ticked reasons and the written one as one line; raises BadFormError."""
    parts = (*form.getlist("ticked"), form.get("reason", ""))
    reason = join_statements(part.strip() for part in parts if part.strip())
    if not reason:
        raise BadFormError(_("To send it back, write the reason, so that the preparer knows what to fix."))
    if len(reason) > TEXT_LIMIT:
        text = _("The ticked and written reasons exceed {limit} characters. Tick fewer, or write less.")
        raise BadFormError(text.format(limit=TEXT_LIMIT))
    return text_field({"reason": reason}, "reason")
