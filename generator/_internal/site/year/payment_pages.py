"""Every payment of a year, the largest first.

There is one listing. An anchor such as ``#k3`` makes the style sheet hide the rows of all other kinds.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import reduce

from markupsafe import Markup

from generator._internal.messages import _, ngettext
from generator._internal.model.site import Page
from generator._internal.model.table import ZERO
from generator._internal.site.answers.ledger_payments import (
    LARGE,
    Payment,
    decision_on,
    listed_payments,
    questioned_sentence,
)
from generator._internal.site.answers.remarks.caveats import is_complete
from generator._internal.site.parts.number_text import join_sentences
from generator._internal.site.parts.pagination import part_url
from generator._internal.site.renderer import Renderer
from generator._internal.site.templating.escaping import escape_html
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.bill_parts import category_name, yuan
from generator._internal.site.year.entry_remarks import payment_remarks
from generator._internal.site.year.ledger_words import HOSPITALITY, HOSPITALITY_WORDS, MEETING, MEETING_HELD
from generator._internal.site.year.ledger_year import LedgerYear, category_sums, left_out, span_of, year_url

ROWS_PER_PAGE = 500
# The name of the answer on what was spent on hospitality.
GUESTS = "guests"
# The style sheet has a rule for each of so many kinds; the last takes all further categories.
_MOST_KINDS = 16


@dataclass(frozen=True, slots=True)
class PaymentKind:
    """Payments that can be shown alone: their anchor, and the numbers of the pages that hold any."""

    anchor: str
    title: str
    count: int
    total: str
    pages: tuple[int, ...]


def _with_questioned(text: str, payments: Sequence[Payment]) -> str:
    count = sum(payment.is_questioned for payment in payments)
    return join_sentences(text, questioned_sentence(count)) if count else text


class YearPayments:
    """A year's ``payments``, the largest first, and their ``kinds`` by anchor."""

    def __init__(self, village_data: VillageData, year: LedgerYear) -> None:
        self._village_data, self._year = village_data, year
        self.url = f"{year_url(village_data, year.year)}payments/"
        self.payments = listed_payments(village_data, year.summaries)
        self._is_complete = is_complete(village_data, [summary.resource for summary in year.summaries])
        sums = category_sums(village_data, year.summaries, is_income=False) if self.payments else []
        self._anchors = {name: f"k{min(n, _MOST_KINDS - 1)}" for n, (name, _sum) in enumerate(sums)}
        self._guests = {
            row
            for row, payment in enumerate(self.payments)
            if HOSPITALITY.search(f"{payment.label} {payment.kind} {payment.note}")
        }
        self.kinds = {kind.anchor: kind for kind in self._kinds()}

    def _kinds(self) -> Iterator[PaymentKind]:
        rows: dict[str, list[int]] = {anchor: [] for anchor in self._anchors.values()}
        for row, payment in enumerate(self.payments):
            rows[self._anchors[payment.kind]].append(row)
        rows[GUESTS] = sorted(self._guests)
        for anchor, own in rows.items():
            names = [category_name(name) for name, other in self._anchors.items() if other == anchor]
            if own:
                yield PaymentKind(
                    anchor,
                    _("、").join(names) or _("写着招待、吃喝的"),
                    len(own),
                    yuan(sum((self.payments[row].amount for row in own), ZERO)),
                    tuple(dict.fromkeys(row // ROWS_PER_PAGE + 1 for row in own)),
                )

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

    def large_sentence(self) -> str:
        """Return how many payments are large, and of how many the remark mentions a meeting."""
        large = self.large()
        if not large and not self._is_complete:
            return _("有没有 {size}以上的支出，账不全，还说不准。").format(size=_("1 万元"))
        if not large:
            return _("没有满 1 万元的支出。")
        met = sum(MEETING_HELD.search(payment.note) is not None for payment in large)
        wording = _("满 1 万元的支出有 {count} 笔，{met} 笔的备注提到了会议。没有写，不等于没有开会。")
        if met == len(large):
            wording = ngettext("满 1 万元的支出有 {count} 笔，备注里都提到了会议。", met)
        sentence = wording.format(count=len(large), met=met)
        if denied := sum(MEETING.search(payment.note) is not None for payment in large) - met:
            other = _("另有 {count} 笔的备注像是说会没有开，或者没有通过。").format(count=denied)
            sentence = join_sentences(sentence, other)
        return _with_questioned(sentence, large)

    def guests_sentence(self) -> str:
        """Return what the search for words of hospitality found, and that it is no more than that."""
        words, kind = _("、").join(HOSPITALITY_WORDS), self.kinds.get(GUESTS)
        if kind is None and not self._is_complete:
            return _("已公开的账里没有查到「{words}」这些字；账不全，还说不准。").format(words=words)
        if kind is None:
            return _("没有哪一笔支出写着「{words}」这些字。这里只查了账上的字。").format(words=words)
        guests = [self.payments[row] for row in self._guests]
        paid = [payment.amount for payment in guests if payment.amount > 0]
        text = _("写着「{words}」这些字的支出有 {count} 笔，共 {total}；是不是招待，要看每一笔。").format(
            words=words, count=len(paid), total=yuan(sum(paid, ZERO))
        )
        text = _with_questioned(text, guests)
        if count := sum(payment.amount > 0 and payment.is_reversed for payment in guests):
            text = join_sentences(
                text, ngettext("其中 {count} 笔后来全部冲销了。", count).format(count=count)
            )
        if back := sum((one.amount for one in guests if one.amount < 0 and not one.is_reversed), ZERO):
            text = join_sentences(text, _("另有冲销或退回 {amount}，没有减去。").format(amount=yuan(-back)))
        return text

    def pages(self, renderer: Renderer) -> Iterator[Page]:
        """Yield the listing, in as many pages as it takes."""
        year, total = self._year, len(self.payments)
        urls = [part_url(self.url, number) for number in range(1, -(-total // ROWS_PER_PAGE) + 1)]
        sentence = ngettext("{span}共支出 {count} 笔，合计 {total}，不含内部转账。", total).format(
            span=span_of(self._village_data, year), count=total, total=yuan(year.expense)
        )
        remarks = list(left_out(self._village_data, year))
        ledgers, places = [one.resource for one in year.summaries], {one.place for one in self.payments}
        remarks += payment_remarks(self._village_data, ledgers, places)
        if negative := sum(payment.amount < 0 for payment in self.payments):
            wording = ngettext("其中 {count} 笔是负数（冲销或退回），排在最后，已从合计里减去。", negative)
            remarks.append(wording.format(count=negative))
        for number, url in enumerate(urls, start=1):
            rows = range((number - 1) * ROWS_PER_PAGE, min(number * ROWS_PER_PAGE, total))
            title = _("{year} 年的每一笔支出").format(year=year.year)
            if number > 1:
                title = _("{title}（第 {number} 页）").format(title=title, number=number)
            content = renderer.content(
                "payments.html.j2",
                url,
                title=title,
                sentence=sentence,
                remarks=remarks,
                kinds=tuple(self.kinds.values()),
                large=self.large_sentence() if number == 1 else "",
                guests=self.guests_sentence() if number == 1 else "",
                number=number,
                urls=urls,
                first=rows.start + 1,
                last=rows.stop,
                rows=self._rows_html(rows, "../" * url.removeprefix(self._village_data.url).count("/")),
                year_url=year.url,
                guests_url=self.kind_url(GUESTS),
            )
            description = sentence if number > 1 else _("有没有招待费？过万的支出开过会吗？") + sentence
            description = reduce(join_sentences, remarks, description)
            yield Page(url, title, description, content, section=year_url(self._village_data))

    def _rows_html(self, rows: Sequence[int], home: str) -> Markup:
        names = {category: escape_html(category_name(category)) for category in self._anchors}
        lines = []
        for row in rows:
            payment, is_guests = self.payments[row], row in self._guests
            notes = self._notes(payment, is_guests) if payment.note or payment.amount >= LARGE else ""
            if payment.is_reversed:
                notes += f"<br>{escape_html(_('这一笔后来全部冲销了'))}"
            elif payment.caution:
                notes += f"<br>{escape_html(payment.caution)}"
            lines.append(
                f'<a class="{self._anchors[payment.kind]}{" g" * is_guests}" href="{home}{payment.url}">'
                f"{escape_html(payment.label)} <b>{payment.amount:,.2f}</b> "
                f"<small>{payment.day_text} {names[payment.kind]}{notes}</small></a>"
            )
        return Markup("\n".join(lines))  # noqa: S704 (texts are escaped; addresses hold only keys and periods)

    def _notes(self, payment: Payment, is_guests: bool) -> str:
        """Return the remark of a payment that is large or names a meeting; others are one tap away."""
        if payment.amount < LARGE and not is_guests and not MEETING.search(payment.note):
            return ""
        return "".join(f"<br>{escape_html(note)}" for note in self.notes_on(payment) if note)

    def notes_on(self, payment: Payment) -> tuple[str, str]:
        """Return a payment's remark, or that it has none, and what its project's table says of a meeting."""
        remark = _("备注：{note}").format(note=payment.note) if payment.note else _("没有备注")
        return remark, decision_on(self._village_data, payment)
