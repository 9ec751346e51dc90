"""The words in which the page of an expired list states the numbers of its commitment.

A commitment is the public file that remains of a list of persons: its totals, and a hash of its rows.
"""

from __future__ import annotations

from generator.core.language import N_, _, ngettext, translate_message, translate_term
from generator.core.values.english_names import words_in_english
from generator.core.values.list_commitment import COUNTED_UNITS, ListCommitment
from generator.render.parts.number_text import amount, in_unit

# The unit of a sum over rows that may repeat a person or a household.
TIMES_COUNTED = dict(
    zip(COUNTED_UNITS, (N_("people (counting repeats)"), N_("households (counting repeats)")), strict=True)
)


def commitment_values(commitment: ListCommitment) -> tuple[tuple[str, ...], ...]:
    """Return for each number of a list commitment all wordings that the list's page may use.

    A commitment does not record which of its columns are money, nor whether a zero is of an empty column.
    """
    # The second is on pages that earlier versions built.
    wordings = (
        ngettext("{title} has {count} entry", "{title} has {count} entries", commitment.rows),
        ngettext(
            "{title}: {count} household (person)", "{title}: {count} households (persons)", commitment.rows
        ),
    )
    rows = tuple(wording.format(title="", count=commitment.rows).strip() for wording in wordings)
    # Version 0.4.0 wrote the number of rows as "entries: 3" on English pages.
    rows += (f"entries: {commitment.rows}",)
    # These messages are identical in Chinese. Earlier versions used the second one on English pages.
    sum_wordings = (_("“{heading}” totals {total}"), _("{name}: {total} in total"))
    sums = []
    for name, total in commitment.totals.items():
        if not total:
            continue
        # An English county's commitment has a column's English name, whereas pages translate its own.
        headings = [translate_term(column) for column in (name, *words_in_english(name))]
        figures = (
            amount(total),
            f"{total:,}",
            in_unit(amount(total), "元"),
            # Earlier versions wrote ¥1,200.00 on English pages.
            _("¥{figure}").format(figure=amount(total)),
            *(in_unit(f"{total:,}", unit) for unit in COUNTED_UNITS),
            *(in_unit(f"{total:,}", translate_message(unit)) for unit in TIMES_COUNTED.values()),
        )
        texts = (
            wording.format(heading=heading, name=heading, total=figure)
            for wording in sum_wordings
            for heading in headings
            for figure in figures
        )
        sums.append(tuple(texts))
    return (rows, *sums)
