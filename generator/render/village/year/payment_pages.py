"""Every payment of a year, the largest first.

There is one listing. An anchor such as ``#k3fa9c2`` makes the style sheet hide the rows of all other kinds.
The style sheet cannot know the anchors, so it matches a kind with its rows by a numbered class.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import reduce
from typing import NamedTuple

from markupsafe import Markup

from generator.core.language import _, join_list, ngettext, npgettext, pgettext
from generator.core.values.site import Page
from generator.core.values.table import ZERO
from generator.render.answers.answer import kept_remarks
from generator.render.answers.ledger_payments import (
    LARGE,
    Payment,
    decision_on,
    listed_payments,
    refunds_among,
)
from generator.render.answers.passing_money import passing_remarks, passing_sums
from generator.render.answers.remarks.caveats import is_complete
from generator.render.data.village_data import VillageData
from generator.render.guides.question_panel import question_line
from generator.render.parts.number_text import join_sentences, ledger_figure, money_text
from generator.render.parts.pagination import part_url
from generator.render.renderer import Renderer
from generator.render.templating.escaping import escape_html
from generator.render.village.year.bill_parts import category_keys, category_name
from generator.render.village.year.ledger_year import (
    LedgerYear,
    category_sums,
    ledger_years,
    left_out,
    span_of,
    year_url,
)
from generator.subjects.finance.totals import SIDES

ROWS_PER_PAGE = 500
# The name of the answer on what was spent on hospitality. "Guests" means such spending throughout.
GUESTS = "guests"
# A ready-made search, whose hits are listed and never added up. No list of words is complete, so a
# search without hits proves nothing and is not mentioned.
_GUEST_WORDS = re.compile(
    "招待|接待|宴请|请客|餐|饭|烟|酒"
    r"|\b(?:hospitality|banquet|entertainment|restaurant|meal|lunch|dinner|liquor|wine|cigarette)(?:e?s)?\b"
)
# The style sheet has rules for this many kinds. The last one takes all further categories.
_MOST_KINDS = 16


@dataclass(frozen=True, slots=True)
class PaymentKind:
    """Payments that can be shown alone: their anchor, and the numbers of the pages that hold any."""

    anchor: str
    css_class: str
    title: str
    count: int
    total: str
    pages: tuple[int, ...]


class PaymentsPageView(NamedTuple):
    """One page of the listing, with the payments from number ``first`` to number ``last``."""

    title: str
    span: str
    sentence: str
    remarks: list[str]
    kinds: tuple[PaymentKind, ...]
    large: str
    guests: str
    guests_url: str
    first: int
    last: int
    rows: Markup


class YearPayments:
    """A year's ``payments``, the largest first, and their ``kinds`` by anchor."""

    def __init__(self, village_data: VillageData, year: LedgerYear) -> None:
        has_all = year.ledgers is None
        year = year.ledgers or year
        self._village_data = village_data
        self._year = year
        self.url = f"{year_url(village_data, year.year)}payments/"
        self.sums = year.sums
        self.payments = listed_payments(village_data, year.summaries)
        self._is_complete = has_all and is_complete(
            village_data, [summary.resource for summary in year.summaries]
        )
        sums = category_sums(year.summaries, is_income=False) if self.payments else []
        keys = category_keys([name for name, _sum in sums], _MOST_KINDS)
        self._anchors = {name: f"k{key}" for name, key in keys.items()}
        anchors = dict.fromkeys(self._anchors.values())
        self._classes = {anchor: f"k{rank}" for rank, anchor in enumerate(anchors)}
        self._guests = {
            row
            for row, payment in enumerate(self.payments)
            if _GUEST_WORDS.search(f"{payment.label} {payment.kind} {payment.note}".lower())
        }
        self.kinds = {kind.anchor: kind for kind in self._kinds()}

    def _kinds(self) -> Iterator[PaymentKind]:
        rows: dict[str, list[int]] = {anchor: [] for anchor in self._classes}
        for row, payment in enumerate(self.payments):
            rows[self._anchors[payment.kind]].append(row)
        rows[GUESTS] = sorted(self._guests)
        for anchor, kind_rows in rows.items():
            if not kind_rows:
                continue
            names = [category_name(name) for name, other in self._anchors.items() if other == anchor]
            # The hits of the search for hospitality have no category, and are never added up.
            total = money_text(sum((self.payments[row].amount for row in kind_rows), ZERO)) if names else ""
            pages = tuple(dict.fromkeys(row // ROWS_PER_PAGE + 1 for row in kind_rows))
            title = join_list(names) or _("Entries that mention hospitality")
            yield PaymentKind(anchor, self._classes.get(anchor, ""), title, len(kind_rows), total, pages)

    def kind_url(self, anchor: str) -> str:
        """Return the address that shows the largest payments of one kind; "" if it has none."""
        kind = self.kinds.get(anchor)
        return f"{part_url(self.url, kind.pages[0])}#{anchor}" if kind else ""

    def category_url(self, category: str) -> str:
        """Return the address that shows the payments of a category; "" if it has none."""
        return self.kind_url(self._anchors.get(category, ""))

    def large(self) -> list[Payment]:
        """Return the payments from 10,000 元 up that were not reversed."""
        return [payment for payment in self.payments if payment.amount >= LARGE and not payment.is_reversed]

    def large_title(self) -> str:
        """Return the heading of the large payments, which names hospitality only if a payment does."""
        if self._guests:
            return self.sums.choose(
                _("Large payments and hospitality"),
                pgettext("unclassified", "Large payments and hospitality"),
            )
        return self.sums.choose(_("Large payments"), pgettext("unclassified", "Large payments"))

    def large_sentence(self) -> str:
        """Return how many payments are large."""
        large = self.large()
        if not large and not self._is_complete:
            return self.sums.choose(
                _("The books may be incomplete, so it is not known whether any payment reached {size}."),
                pgettext(
                    "unclassified",
                    "The books may be incomplete, so it is not known whether any payment reached {size}.",
                ),
            ).format(size=_("¥10,000"))
        if not large:
            return self.sums.choose(
                _("There were no payments of ¥10,000 or more."),
                pgettext("unclassified", "There were no payments of ¥10,000 or more."),
            )
        wording = self.sums.choose(
            ngettext(
                "there was {count} payment of {size} or more, totalling {amount}.",
                "there were {count} payments of {size} or more, totalling {amount}.",
                len(large),
            ),
            npgettext(
                "unclassified",
                "there was {count} payment of {size} or more, totalling {amount}.",
                "there were {count} payments of {size} or more, totalling {amount}.",
                len(large),
            ),
        )
        text = wording.format(
            size=_("¥10,000"),
            count=len(large),
            amount=money_text(sum((payment.amount for payment in large), ZERO)),
        )
        return reduce(join_sentences, refunds_among(large), text)

    def guests_sentence(self) -> str:
        """Return the sentence that introduces the payments for hospitality; "" if there are none.

        The matched words are not quoted: 烟 alone reads as tobacco, even if it is from 烟花 (fireworks).
        """
        if not self._guests:
            return ""
        return _(
            "Hospitality spending is identified only by a keyword search. "
            "Read each matching entry to see what it was for."
        )

    def pages(self, renderer: Renderer) -> Iterator[Page]:
        """Yield the listing, in as many pages as it takes."""
        # Negating before and after the floor division rounds up.
        page_count = -(-len(self.payments) // ROWS_PER_PAGE)
        urls = [part_url(self.url, number) for number in range(1, page_count + 1)]
        for number, url in enumerate(urls, start=1):
            view = self.page_view(number)
            content = renderer.content(
                "payments.html.j2",
                url,
                number=number,
                urls=urls,
                year_url=self._year.url,
                neutral_view=view,
                questions=question_line(self._village_data),
            )
            questions = self.sums.choose(
                _("Was anything spent on hospitality? Did a meeting approve the large payments? "),
                pgettext(
                    "unclassified",
                    "Was anything spent on hospitality? Did a meeting approve the large payments? ",
                ),
            )
            description = view.sentence if number > 1 else questions + view.sentence
            description = reduce(join_sentences, view.remarks, description)
            yield Page(url, view.title, description, content, section=year_url(self._village_data))

    def page_view(self, number: int) -> PaymentsPageView:
        """Return the content of one page of the listing, counting from 1."""
        year = self._year
        total = len(self.payments)
        wording = self.sums.choose(
            ngettext(
                "{span}: {count} payment totalling {total}, excluding internal transfers.",
                "{span}: {count} payments totalling {total}, excluding internal transfers.",
                total,
            ),
            ngettext(
                "{span}: {count} payment totalling {total}.",
                "{span}: {count} payments totalling {total}.",
                total,
            ),
        )
        span = span_of(self._village_data, year)
        sentence = wording.format(span=span, count=total, total=money_text(self.sums.total("expense")))
        passing = passing_remarks(
            passing for passing in passing_sums(self.sums.summaries) if passing[0] == SIDES[1]
        )
        rows = range((number - 1) * ROWS_PER_PAGE, min(number * ROWS_PER_PAGE, total))
        title = self.sums.choose(
            _("All payments in {year}"), pgettext("unclassified", "All payments in {year}")
        ).format(year=year.year)
        if number > 1:
            title = _("{title} (page {number})").format(title=title, number=number)
        depth = part_url(self.url, number).removeprefix(self._village_data.url).count("/")
        return PaymentsPageView(
            title=title,
            span=span,
            sentence=sentence,
            remarks=list(kept_remarks((*left_out(self._village_data, year), *passing))),
            kinds=tuple(self.kinds.values()),
            large=self.large_sentence() if number == 1 else "",
            guests=self.guests_sentence() if number == 1 else "",
            guests_url=self.kind_url(GUESTS),
            first=rows.start + 1,
            last=rows.stop,
            rows=self._rows_html(rows, "../" * depth),
        )

    def _rows_html(self, rows: Sequence[int], home: str) -> Markup:
        names = {category: escape_html(category_name(category)) for category in self._anchors}
        lines = []
        for row in rows:
            payment = self.payments[row]
            is_guests = row in self._guests
            css_class = self._classes[self._anchors[payment.kind]]
            notes = self._notes(payment) if is_guests or payment.amount >= LARGE else ""
            if payment.is_reversed:
                notes += f"<br>{escape_html(_('This payment was later reversed in full'))}"
            elif payment.caution:
                notes += f"<br>{escape_html(payment.caution)}"
            lines.append(
                f'<a class="{css_class}{" g" * is_guests}" href="{home}{payment.url}">'
                f"{escape_html(payment.label)} <b>{ledger_figure(payment.amount)}</b> "
                f"<small>{payment.day_text} {names[payment.kind]}{notes}</small></a>"
            )
        return Markup("\n".join(lines))  # noqa: S704 (texts are escaped; addresses hold only keys and periods)

    def _notes(self, payment: Payment) -> str:
        return "".join(f"<br>{escape_html(note)}" for note in self.notes_on(payment) if note)

    def notes_on(self, payment: Payment) -> tuple[str, str]:
        """Return a payment's remark, and the meeting that decided it."""
        remark = _("Remark: {note}").format(note=payment.note) if payment.note else ""
        return remark, decision_on(self._village_data, payment)


def year_payments(village_data: VillageData, year: int) -> YearPayments:
    """Return the payments of one of the village's ``ledger_years``."""
    return village_data.once(_year_payments, year)


def _year_payments(village_data: VillageData, year: int) -> YearPayments:
    ledger_year = next(candidate for candidate in ledger_years(village_data) if candidate.year == year)
    return YearPayments(village_data, ledger_year)
