"""Red flags on prices that rose from the bid to the contract, or from the contract to the settlement.

See ``projects`` for the columns of projects and tenders.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal

from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.projects import Project, is_letting, projects_of
from generator.check.cross_checks.meetings import MeetingDecision, Result, meetings_of
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.check.phrases.wording import names_matter
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row


class _RiseFlag(RedFlag):
    """A red flag on a price that rose by more than meetings decided."""

    def unless_decided(
        self, books: Books, project: Project, flag: Flag, *, first: Decimal, last: Decimal
    ) -> Iterator[Flag | NotCompared]:
        """Yield ``flag`` unless meetings approved a rise from ``first`` to ``last``, or a gap if unclear."""
        meetings = meetings_of(books)
        since = project.opened or date.min
        thing = things_of(books).of_row(project.row) if project.row.resource.item.name == "projects" else None
        later = [
            meeting
            for meeting in meetings.all
            if meeting.day >= since and meeting.passed and not meeting.revoked_by
        ]
        decisions = (
            decision for meeting in later for decision in meeting.decisions if thing in decision.things
        )
        allowed = _allowed_price(project, first, decisions)
        if allowed >= last:
            return
        named = meetings.of_thing(thing) if thing else ()
        for meeting in later:
            if meeting.decisions and all(decision.things for decision in meeting.decisions):
                # Every decision names its subject, so any that concern this project were counted above.
                continue
            sums = [*meeting.sums, *(decision.amount for decision in meeting.decisions if decision.amount)]
            is_enough = not sums or _highest_price(sums, first, allowed) >= last
            may_approve = is_enough and (meeting in named or names_matter(meeting.title, project.name))
            if flag.amount in sums or may_approve:
                sentence = _(
                    "The price of “{name}” rose, "
                    "and the increase could not be matched to an amount approved by the meeting of {day}."
                ).format(name=project.name, day=meeting.day)
                yield self.gap([project.row, meeting.row], flag.amount, sentence, subject=flag.subject)
                return
        yield flag


class SettlementAboveContract(_RiseFlag):
    """A project cost more than its contract says."""

    name = "settlement-above-contract"
    kind = N_("Overstated quantities")
    title = N_("The final price is above the contract price")
    question = N_("What was done for the extra money? Which meeting agreed to it?")
    rule = N_(
        "The final price (or the amount paid, if there is no final price yet) is higher than the contract "
        "price. If the project has no contract price, the one in the tender record is used. It is not "
        "flagged if meetings after the bid opening approved the increase; each increase is counted once."
    )
    example = N_(
        "A contract for ¥126,000 is settled at 150,000; the remark mentions a meeting that is not on record."
    )
    why = N_(
        "Overstating the amount of work inflates the final payment. "
        "If the contract price itself was padded, this can be detected only by measuring on site."
    )
    innocent = N_("An approved change.")
    look_at = N_("Measure length, width and depth on site against the change orders and the settlement.")
    needs = ("projects",)
    also_reads = ("tenders", "meeting")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project that is dearer than agreed."""
        for project in books.once(projects_of):
            row = project.row
            agreed = row.number("合同价") or ZERO
            lots = [] if agreed else project.lots
            if not agreed:
                agreed = sum((lot.number("合同价") or _offered([lot]) for lot in lots), ZERO)
            final = row.number("结算价") or row.number("已付") or ZERO
            if final > agreed > 0:
                if row.number("结算价"):
                    sentence = _(
                        "“{name}”: the contract price is ¥{agreed}, but the final price is ¥{final}."
                    )
                else:
                    sentence = _("“{name}”: the contract is for ¥{agreed}, and ¥{final} was paid.")
                sentence = sentence.format(name=project.name, agreed=money(agreed), final=money(final))
                is_likely = project.is_likely and bool(lots)
                flag = self.flag([row, *lots], final - agreed, sentence, is_dated=False, is_likely=is_likely)
                first = min(_offered(project.lots) or agreed, agreed)
                yield from self.unless_decided(books, project, flag, first=first, last=final)


class ContractAboveOffer(_RiseFlag):
    """A contract was signed for more than the offer that won."""

    name = "contract-above-offer"
    kind = N_("Overstated quantities")
    title = N_("The contract price is above the winning bid")
    question = N_("Why did the price rise at signing? Which meeting agreed to it?")
    rule = N_(
        "The contract price in the project table or tender record is higher than the winning bid. "
        "If there are several lots, they are added together. "
        "It is not flagged if meetings after the bid opening approved the increase."
    )
    example = N_(
        "The winning bid is ¥126,000, but the contract is signed for ¥131,000 without a meeting's approval."
    )
    why = N_("Winning with a low bid and raising the price at signing defeats the purpose of the tender.")
    innocent = N_("An approved change.")
    look_at = N_("Compare the contract with the winner's bid, item by item.")
    needs = ("tenders",)
    also_reads = ("projects", "meeting")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project whose price rose, and each tender by which it rose more."""
        projects = books.once(projects_of)
        owners = {tender: project for project in projects for tender in project.tenders}
        priced = [(project, project.row, project.lots) for project in projects]
        bought = (tender_row for tender_row in books.rows("tenders") if not is_letting(tender_row))
        priced += [(owners.get(purchase, Project(purchase)), purchase, [purchase]) for purchase in bought]
        asked: dict[Row, Decimal] = {}
        for project, row, lots in priced:
            offered = _offered(lots)
            agreed = row.number("合同价") or ZERO
            if offered and agreed - offered > asked.get(row, ZERO):
                asked |= dict.fromkeys(lots, agreed - offered)
                sentence = _(
                    "“{name}”: the winning bid is ¥{offered}, but the contract price is ¥{agreed}."
                ).format(name=project.name, offered=money(offered), agreed=money(agreed))
                day = lots[-1].day("合同签订日")
                flag = self.flag(
                    list(dict.fromkeys((row, *lots))),
                    agreed - offered,
                    sentence,
                    day=day,
                    is_dated=bool(day),
                    subject=f"tenders/{lots[-1].resource.stem}",
                    is_likely=project.is_likely and row is project.row,
                )
                yield from self.unless_decided(books, project, flag, first=offered, last=agreed)


def _offered(lots: Sequence[Row]) -> Decimal:
    return sum((lot.number("中选价") or ZERO for lot in lots), ZERO)


def _allowed_price(project: Project, first: Decimal, decisions: Iterable[MeetingDecision]) -> Decimal:
    """Return the price that the decisions on a project allow, starting from its ``first`` price."""
    allowed = first
    for decision in decisions:
        if decision.result == Result.ADDED:
            allowed += decision.amount or ZERO
        elif decision.result == Result.APPROVED and project.opened:
            allowed = max(allowed, decision.amount or ZERO)
        elif decision.result == Result.REVOKED:
            allowed = first
    return allowed


def _highest_price(sums: Sequence[Decimal], first: Decimal, allowed: Decimal) -> Decimal:
    """Return the highest price that one of the sums in a meeting's minutes could approve.

    A sum at least as large as the ``first`` price is a new price. A smaller one is added to ``allowed``.
    """
    return max(amount if amount >= first else allowed + amount for amount in sums)
