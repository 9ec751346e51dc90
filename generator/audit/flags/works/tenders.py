"""Red flags on tenders that decided nothing: there was no rival, work had begun, or another firm built.

See ``projects`` for the columns of projects and tenders. 不合格 marks an unqualified bid.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.projects import (
    Project,
    firm_name,
    is_letting,
    offers_of,
    projects_of,
)
from generator.check.cross_checks.links import links_of, matter_of
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.sameness import own_trades, same_party
from generator.check.cross_checks.things import things_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.phrases.wording import names_matter
from generator.core.language import N_, _, ngettext
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row


class SoleValidOffer(RedFlag):
    """A tender in which only the winner's offer could win."""

    name = "sole-valid-offer"
    kind = N_("Sham tender")
    title = N_("Only the winner's bid was valid")
    question = N_(
        "Why was only one bid valid? How were other firms notified, and why were their bids rejected?"
    )
    rule = N_(
        "A tender has only one bid, or all the other bids are unqualified or above the price ceiling. "
        "A firm and its branches count as one bidder. The price ceiling does not apply to leases and sales."
    )
    example = N_("Two firms bid, and the losing bidder is not qualified.")
    why = N_("A tender is only a formality if the rivals are bound to lose or no one else was told about it.")
    innocent = N_("Few local firms are qualified, and a meeting agreed to go ahead.")
    look_at = N_("Check the bid documents and where the notice was posted, and talk to the losing bidders.")
    needs = ("tenders",)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each tender without a rival."""
        for tender in books.rows("tenders"):
            offers = offers_of(tender)
            price = tender.number("中选价") or ZERO
            valid = [offer for offer in offers if offer.text("是否合格") != "不合格"]
            if (ceiling := tender.number("控制价")) and price <= ceiling and not is_letting(tender):
                valid = [offer for offer in valid if (offer.number("报价") or ZERO) <= ceiling]
            count = len(offers) or int(tender.number("报价家数") or 0)
            firms = len({firm_name(offer.text("单位")) for offer in valid}) if offers else count
            if count and firms < 2:
                sentence = ngettext(
                    "“{name}” received {count} bid; bidders with a valid bid: {valid}.",
                    "“{name}” received {count} bids; bidders with a valid bid: {valid}.",
                    count,
                ).format(name=tender.text("项目"), count=count, valid=firms)
                yield self.flag([tender, *offers], price, sentence)


class StartBeforeTender(RedFlag):
    """Work began, or the builder was signed or paid, before the offers were opened."""

    name = "start-before-tender"
    kind = N_("Work before the tender")
    title = N_("Work began, a contract was signed or a payment was made before the bids were opened")
    question = N_("Who chose the builder before the bids were opened?")
    rule = N_(
        "Work began, the contract was signed, or the builder was paid for it before bids were opened. "
        "The start date is ignored if the project is marked as not started."
    )
    example = N_(
        "Work began on 1 May and bids were opened on 3 June; the remark says that the work was urgent."
    )
    why = N_("If the work starts before the paperwork, the result of the tender was decided in advance.")
    innocent = N_("Flood repairs could not wait, and a meeting approved them beforehand or afterwards.")
    look_at = N_("Check the site diary, the earliest photographs and the delivery notes.")
    needs = ("projects",)
    also_reads = ("tenders", LEDGER)

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield a flag for each project that began too early."""
        for project in books.once(projects_of):
            days = [day for row in (project.row, *project.tenders[:1]) if (day := row.day("开标日"))]
            if days and (deed := next(_early_deeds(books, project, max(days)), None)):
                price = project.row.number("合同价") or project.row.number("预算")
                sentence = deed.sentence.format(name=project.name, start=deed.day, opened=deed.opened)
                is_likely = project.is_likely or deed.is_guessed
                yield self.flag(
                    [project.row, *deed.rows], price, sentence, day=deed.opened, is_likely=is_likely
                )


class _Deed(NamedTuple):
    """Something that happened on ``day``, before the bids were ``opened``."""

    sentence: str
    day: date
    opened: date
    rows: list[Row]
    is_guessed: bool = False


def _early_deeds(books: Books, project: Project, opened: date) -> Iterator[_Deed]:
    row = project.row
    first = project.tenders[:1]
    links = links_of(books)
    start = row.day("开工日") or row.day("完工日")
    if start and start < opened and row.text("进度") != "未开工":
        sentence = _("“{name}”: work had begun by {start}, and bids were opened only on {opened}.")
        yield _Deed(sentence, start, opened, first)
    for tender in project.tenders:
        signed = tender.day("合同签订日")
        opened_on = tender.day("开标日")
        if signed and opened_on and signed < opened_on:
            sentence = _(
                "“{name}”: the contract was signed on {start}, and bids were opened only on {opened}."
            )
            yield _Deed(sentence, signed, opened_on, [tender])
    paid = []
    for entry in links.entries_of(things_of(books).of_row(row)):
        if entry.day >= opened or entry.is_income or entry.amount <= 0:
            continue
        if not same_party(project.builder, parties_of(books, entry).payee):
            continue
        # A guessed link needs a matching description too, because the builder may have done another job.
        if "things" not in links[entry].guessed or names_matter(matter_of(entry), project.name):
            paid.append(entry)
    if paid:
        sentence = _("“{name}”: the builder was paid on {start}, and bids were opened only on {opened}.")
        rows = [*first, *(entry.row for entry in paid)]
        yield _Deed(sentence, paid[0].day, opened, rows, "things" in links[paid[0]].guessed)


class BuilderNotWinner(RedFlag):
    """A project's builder did not win its tender."""

    name = "builder-not-winner"
    kind = N_("Work done by someone other than the winning bidder")
    title = N_("The builder is not the winning bidder")
    question = N_("Why did the builder change? Who was paid?")
    rule = N_(
        "The builder in the project table did not win any of the project's tenders. "
        "Abbreviated names and branches count as the same firm. "
        "A tender without a project number is matched by its opening date, by its name, or by firm and price."
    )
    example = N_("One firm won the tender for a road, but the table of projects names another.")
    why = N_(
        "If a licence is borrowed or the job is subcontracted, the actual builder never competed for it."
    )
    innocent = N_("The winner withdrew or was renamed.")
    look_at = N_(
        "Check the contract's seal, the account that was paid, "
        "and the letter of withdrawal or the registration of the new name."
    )
    needs = ("projects", "tenders")

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each project whose builder won no tender, and a gap for each loose tender."""
        projects = books.once(projects_of)
        joined = {tender for project in projects for tender in project.tenders}
        for tender in books.rows("tenders"):
            if tender in joined or is_letting(tender):
                continue
            sentence = _("“{name}” is not linked to a row in the projects table.").format(
                name=tender.text("项目")
            )
            yield self.gap([tender], tender.number("中选价"), sentence)
        for project in projects:
            if not project.tenders or not project.builder:
                continue
            row = project.row
            builder = project.builder
            last = project.tenders[-1]
            winners = (tender.text("中选单位") for tender in project.tenders)
            if not any(
                own_trades(builder) == own_trades(winner) and same_party(builder, winner)
                for winner in winners
            ):
                sentence = _(
                    "The builder of “{name}” is not the winner of the tender opened on {day}. "
                ).format(name=project.name, day=last.day("开标日"))
                price = row.number("合同价") or last.number("中选价")
                day = row.day("开工日")
                yield self.flag(
                    [row, last], price, sentence, day=day, is_dated=bool(day), is_likely=project.is_likely
                )
