"""Red flags for a good offer that the village did not get: it lost, or the lease was signed for less.

A bid has a 单位 (bidder), a 报价 (price), a 结果 (result; 中选 if it won) and a 原因 (reason), and may be
不合格 (unqualified). See ``projects`` for the columns of a tender.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.auctions import auctions_of, whole_rent, yearly_rent
from generator.audit.flags.works.projects import is_letting, offers_of
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.check.phrases.tender_sides import said_to_let
from generator.check.phrases.wording import party_of
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO


class BetterOfferLost(RedFlag):
    """The lowest valid offer lost, or the highest where the village lets or sells."""

    name = "better-offer-lost"
    kind = N_("Sham tender")
    title = N_("A better valid bid was not chosen")
    question = N_("Another bid was valid and better for the village. Why was it not chosen?")
    rule = N_(
        "A qualified bid lost although it was lower than the winning bid (or higher, for a lease or sale). "
        "It is flagged only if price was the deciding criterion or no reason is given. "
        "The flag's amount is the difference between the two bids."
    )
    example = N_("The lowest price was supposed to win, yet ¥126,000 beat a qualified bid of 120,000.")
    why = N_(
        "The winner was chosen beforehand, so even a better bid cannot win, "
        "and the collective loses the difference."
    )
    innocent = N_(
        "Bids were scored or otherwise judged on more than price, "
        "or that bidder withdrew or could not do the work."
    )
    look_at = N_(
        "Check the method that was announced beforehand, the score sheets and the bids, "
        "and ask the bidder who lost."
    )
    needs = ("tenders",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each tender with a better offer; a gap if more than the price may have counted."""
        for tender in books.rows("tenders"):
            offers = offers_of(tender)
            price = tender.number("中选价") or ZERO
            sign = 1 if is_letting(tender) else -1
            winners = [offer for offer in offers if offer.text("结果") == "中选"]
            if not price:
                continue
            # The better valid offers, each with what the village would have gained.
            better = {}
            for offer in offers:
                offered = offer.number("报价")
                if not offered or offer in winners or offer.text("是否合格") == "不合格":
                    continue
                gain = (offered - price) * sign
                if gain > 0 and party_of(offer.text("单位")) != party_of(tender.text("中选单位")):
                    better[offer] = gain
            if better:
                rows = [tender, *winners, *better]
                most = max(better.values())
                sentence = _(
                    "“{name}” was won at ¥{price}; another qualified bidder offered ¥{offer}."
                ).format(name=tender.text("项目"), price=money(price), offer=money(price + sign * most))
                is_by_price = said_to_let("", tender.text("评选办法")) is not None
                if is_by_price or not all(offer.text("原因") for offer in better):
                    yield self.flag(rows, most, sentence, is_likely=not is_by_price)
                else:
                    yield self.gap(rows, most, sentence)


class LetBelowOffer(RedFlag):
    """A lease or a sale was signed for less than the offer that won."""

    name = "let-below-offer"
    kind = N_("Sham tender")
    title = N_("The contract price of a lease or sale is below the winning bid")
    question = N_("Why was the price lowered at signing? Which meeting agreed to it?")
    rule = N_(
        "The tender record for a lease or sale shows a contract price below the winning bid. "
        "The flag's amount is the difference."
    )
    example = N_("A pond is auctioned for ¥24,000, but the contract is signed for ¥15,200.")
    why = N_(
        "A bidder can drive off rivals with a high bid and then have the price lowered "
        "when the contract is signed. The collective bears the loss."
    )
    innocent = N_(
        "The bid is for the whole term and the contract price for a year; "
        "the area is smaller than announced; the winner withdrew and the next bidder took over."
    )
    look_at = N_("Compare the contract with the notice and the winner’s bid.")
    needs = ("tenders",)
    also_reads = ("contracts",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such tender, and a gap where only the table of contracts has less."""
        for tender, price, _opened, leases, _others in books.once(auctions_of):
            name = tender.text("项目")
            rent = yearly_rent(leases)
            if (agreed := tender.number("合同价")) and agreed < price:
                sentence = _(
                    "“{name}”: the winning bid is ¥{offered}, but the contract price is ¥{agreed}."
                ).format(name=name, offered=money(price), agreed=money(agreed))
                yield self.flag([tender], price - agreed, sentence)
            elif 0 < rent < price and abs(whole_rent(leases) - price) >= 1:
                sentence = _(
                    "“{name}”: the winning bid is ¥{offered}, "
                    "but the annual rent in the table of contracts is ¥{rent}."
                ).format(name=name, offered=money(price), rent=money(rent))
                yield self.gap([tender, *leases], price - rent, sentence)
