"""Asks the clerk before a submission replaces a closing balance that the clerk has not typed."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass

from generator.check.figures import money
from generator.core.language import _, as_aside, join_texts, translate_term
from generator.desk.stores.import_cache import ImportedUpload


@dataclass(frozen=True, slots=True)
class ReplacedClosings:
    """A line for each table whose written closing balance a submission replaces."""

    lines: tuple[str, ...]

    @property
    def digest(self) -> str:
        """Return the value of the checkbox. Consent is to these figures, and lapses if one changes."""
        return hashlib.sha256("\n".join(self.lines).encode()).hexdigest()[:16]

    def problem(self, form: Mapping[str, str]) -> str:
        """Return why the submission must wait; "" if nothing is replaced, or the ``form`` consents."""
        if not self.lines or form.get("closings") == self.digest:
            return ""
        return _(
            "This replaces closing balances that are on record. "
            "Compare them with the passbook, and confirm that on the preview page."
        )


def replaced_closings(imported: ImportedUpload) -> ReplacedClosings:
    """Return the closing balances that an upload replaces, in its own tables and in those that follow."""
    following = {table.target.display_path for table in imported.following}
    lines = []
    for table in imported.tables:
        title = join_texts(" ", (table.draft.period.title, translate_term(table.draft.item.title)))
        for was, now in table.replaced_closings:
            change = _("closing {before} → {after}").format(before=money(was), after=money(now))
            lines.append(title + as_aside(change))
        for later in table.later:
            if later.closing is not None and later.resource.path in following:
                lines.append(later.titled_text)
    return ReplacedClosings(tuple(lines))
