"""The red flag for a payee, handler or approver that was replaced. No public correction shows these."""

from __future__ import annotations

from collections.abc import Iterator

from generator.audit.flags.payments.perks import is_caterer, is_hospitality
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.officers import OFFICER_ITEMS, officers_named, persons_in
from generator.check.cross_checks.parties import parties_of, party_files
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.read.registers.party_file import Parties
from generator.subjects.finance.rows import LedgerEntry


class PartyChanged(RedFlag):
    """A later sheet replaced a name that another red flag would ask about."""

    name = "party-changed"
    kind = N_("Changes after publication")
    title = N_("A recorded party, handler or approver was changed later")
    question = N_("Why was a different name recorded originally, and who signed the receipt?")
    rule = N_(
        "A month's ledger was resubmitted with different names. "
        "It is flagged if the original payee was a restaurant or had the same name as an official, "
        "and this is not true of the new payee. It is also flagged if the same person appears as both "
        "handler and approver across the versions. The rule cannot detect direct edits to the file."
    )
    example = N_(
        "A payment for excavator hire named the chair as payee; when resubmitted, it names someone else."
    )
    why = N_(
        "These columns are private, so changing them does not count as a correction, "
        "and any flags based on the old names disappear."
    )
    innocent = N_(
        "A name was copied to the wrong row; "
        "the official only collected the money, and the real payee was entered later."
    )
    look_at = N_("The signatures on the receipt, and the payee on the bank slip.")
    needs = (LEDGER,)
    also_reads = OFFICER_ITEMS
    parties_ahead = 0
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such row, and a gap for any other change, which shows nowhere else."""
        changed = {
            path: party_file.former
            for path, party_file in books.once(party_files).items()
            if party_file.former
        }
        if not changed:
            return
        for entry in (*books.ledger.entries, *books.ledger.transfers):
            if former := changed.get(entry.row.resource.path, {}).get(entry.row.index):
                if sentence := _trace_gone(books, entry, former):
                    yield self.flag([entry.row], abs(entry.amount), sentence, is_likely=True)
                else:
                    yield self.gap(
                        [entry.row],
                        abs(entry.amount),
                        _("The payee, handler or approver of this entry was changed."),
                    )


def _trace_gone(books: Books, entry: LedgerEntry, former: Parties) -> str:
    now = parties_of(books, entry)
    if set(officers_named(books, former.payee, None)) - set(officers_named(books, now.payee, None)):
        return _("This entry's payee had the same name as an official, and was changed.")
    if not entry.is_income and is_caterer(former.payee) and not is_hospitality(books, entry):
        return _("This entry's payee looked like a restaurant or liquor shop, and was changed.")
    cells = (former.handler, former.approver, now.handler, now.approver)
    handled, approved, handles, approves = (persons_in(books, cell, entry.day) for cell in cells)
    # Somebody has both parts across the versions, but does not have both now.
    if (handled | handles) & (approved | approves) - (handles & approves):
        return _(
            "The same name was previously recorded as both handler and approver, "
            "but this has since been changed."
        )
    return ""
