"""Red flags for an officer as the village's builder or tenant, or on its welfare list."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from generator.audit.flags.evidence.shown_payees import shown_payees
from generator.audit.flags.lists.list_entries import is_recovery
from generator.audit.flags.officers.officer_sums import largest_total
from generator.audit.flags.red_flag import RedFlag
from generator.audit.flags.works.projects import is_letting
from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.named_party import is_office
from generator.check.cross_checks.newest_rows import newest_rows
from generator.check.cross_checks.officers import OFFICER_ITEMS, Officer, officer_in, officers_of
from generator.check.cross_checks.parties import officer_behind, parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.check.phrases.household_names import head_of, kin_of
from generator.check.phrases.wording import are_apart, party_of
from generator.core.language import N_, _
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row

# What an official may receive in their own right: pay, lost-work allowance, gifts, dividends and interest.
_OWN_MONEY = ("干部报酬", "误工补贴", "福利慰问", "分红", "利息")


class _Job(NamedTuple):
    officer: Officer
    row: Row
    day: date
    amount: Decimal


class OfficerBuilder(RedFlag):
    """Works given or paid to an officer."""

    name = "officer-builder"
    kind = N_("Officials as builders")
    title = N_("A builder or payee has the same name as an official")
    question = N_(
        "Is the official actually the builder or payee? "
        "What was the money for, and was the arrangement declared and voted on beforehand?"
    )
    rule = N_(
        "A builder, winning bidder or payee has the same name as a serving official, and the amounts total "
        "at least ¥{least:,}. Less than ¥{passed_on:,} paid to the official for anything other than "
        "works is treated as a reimbursement. Pay, gifts, dividends, compensation and loans do not count."
    )
    example = N_("The builder of a ¥126,000 road has the same name as the village chair.")
    why = N_(
        "Officials award contracts, sign off the work and approve payment. "
        "If they are also the builder, no one negotiates on the village's behalf."
    )
    innocent = N_(
        "It is a different person with the same name; "
        "the interest was declared beforehand and approved by a meeting."
    )
    look_at = N_(
        "The contract's signature, the business licence, whose account was paid, and what the minutes say."
    )
    needs = ()
    also_reads = (LEDGER, "projects", "tenders", *OFFICER_ITEMS)
    names_persons = True

    least: Decimal = Decimal(1000)
    passed_on: Decimal = Decimal(5000)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield one flag for each official, or a gap if all payments may be reimbursements."""
        asked: dict[str, list[_Job]] = defaultdict(list)
        outlays: dict[str, list[_Job]] = defaultdict(list)
        for job in _awards(books):
            asked[job.officer.name].append(job)
        if officers_of(books):
            for job, is_asked in self._payments(books):
                (asked if is_asked else outlays)[job.officer.name].append(job)
        for name, jobs in (outlays | asked).items():
            rows = [job.row for job in jobs]
            total = largest_total((job.row, job.amount) for job in jobs)
            sentence = _(
                "A builder or payee has the same name as an official; ¥{amount} is involved."
            ).format(amount=money(total))
            if total >= self.least and name in asked:
                yield self.flag(rows, total, sentence, day=jobs[0].day, is_likely=True)
            elif total >= self.least:
                yield self.gap(rows, total, sentence)

    def _payments(self, books: Books) -> Iterator[tuple[_Job, bool]]:
        """Yield each payment to an official's name, and whether it is more than a reimbursement."""
        for entry in books.ledger.payments:
            if entry.category in _OWN_MONEY:
                continue
            shown = [
                (shown_payee, namesake)
                for shown_payee in books.once(shown_payees).get(entry, ())
                if (namesake := officer_in(books, shown_payee.name, entry.day))
            ]
            officer = shown[0][1] if shown else officer_behind(books, entry)
            if not officer:
                continue
            link = links_of(books)[entry]
            payee = parties_of(books, entry).payee
            items = {thing.item for thing in link.things}
            is_own = (entry.category or link.category) in _OWN_MONEY
            if link.nature or is_own or items & {"distribution", "land_compensation"}:
                continue
            is_seller = any(shown_payee.is_seller for shown_payee, _officer in shown)
            sells = is_seller or (officer.name in payee and is_office(payee))
            is_works = entry.category == "工程建设" or "projects" in items
            # A payment without a category may be the official's salary.
            is_described = bool(entry.category and (payee or shown))
            is_large = entry.amount >= self.passed_on and is_described
            is_asked = sells or is_works or is_large
            if is_asked or entry.amount >= self.least:
                yield _Job(officer, entry.row, entry.day, entry.amount), is_asked


def _awards(books: Books) -> Iterator[_Job]:
    tenders = (tender for tender in books.rows("tenders") if not is_letting(tender))
    for row in (*newest_rows(books, "projects"), *tenders):
        day = row.day("开标日") or row.day("开工日") or min(row.resource.period.end, books.as_of)
        if officer := officer_in(books, row.text("施工单位") or row.text("中选单位"), day):
            # The first that is stated of final price, contract price, winning bid, amount paid and budget.
            amounts = map(row.number, ("结算价", "合同价", "中选价", "已付", "预算"))
            yield _Job(officer, row, day, next(filter(None, amounts), ZERO))


class OfficerTenant(RedFlag):
    """A contract whose tenant is named like an officer, and which declares no relation."""

    name = "officer-tenant"
    kind = N_("Officials leasing to themselves")
    title = N_("A tenant has the same name as an official, and no relationship is declared")
    question = N_("Is the official actually the tenant? If so, why was this not declared?")
    rule = N_(
        "A tenant has the same name as an official who was in office when the contract was signed, "
        "but no relationship is declared. "
        "The rule also flags a tenant who is declared as a close relative but is actually the official. "
        "The flag's amount is the annual rent or, if none is given, the contract total."
    )
    example = N_("The serving chair rents a pond, and the contract declares no relationship.")
    why = N_(
        "Anyone who lets village property to themselves controls the price, "
        "the term and whether the rent is collected."
    )
    innocent = N_(
        "It is a different person with the same name; the contract dates from before the tenant took office."
    )
    look_at = N_(
        "The contract's signature, who really uses the property, and whether there was open bidding."
    )
    needs = ("contracts",)
    also_reads = OFFICER_ITEMS
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such contract; a gap if no record says who held office when it was signed."""
        for row in newest_rows(books, "contracts"):
            day = row.day("签订日") or row.day("开始日") or min(row.resource.period.end, books.as_of)
            tenant = row.text("承包方")
            relation = row.text("关系")
            if not (officer := officer_in(books, tenant, day, ahead=timedelta.max)):
                continue
            # No relationship is declared, or the official is declared to be only an official's close
            # relative.
            if relation in ("", "无") or (relation == "村干部近亲属" and party_of(tenant) == officer.name):
                rent = row.number("年租金") or row.number("合同总额")
                if officer.start > day:
                    sentence = _(
                        "The tenant has the same name as an official; "
                        "it is not known whether the official was in office when the contract was signed."
                    )
                    yield self.gap([row], rent, sentence)
                else:
                    sentence = _("The tenant has the same name as an official, and is not declared as one.")
                    yield self.flag([row], rent, sentence, day=day, is_likely=True)


class OfficerOnWelfare(RedFlag):
    """A head of household on a welfare list who is named like an officer."""

    name = "officer-on-welfare"
    kind = N_("Officials on welfare")
    title = N_("A head of household on a welfare list has the same name as an official")
    question = N_("Is this the official's household, and was it declared?")
    rule = N_(
        "A head of household on a welfare list has the same name as a serving official, "
        "or is described as an official's household or relative. A match with the leader of a different "
        "villagers' group is not flagged. The flag's amount is the household's total on all lists."
    )
    example = N_("The village chair's name appears on a welfare list, for a total of ¥1,200.")
    why = N_("The village draws up the list, so officials can easily put themselves on it.")
    innocent = N_(
        "It is a different person with the same name; "
        "the household is in genuine hardship and this was declared."
    )
    look_at = N_("The township's record of the declaration, and its means test.")
    needs = ("welfare_list",)
    also_reads = OFFICER_ITEMS
    names_persons = True

    def find(self, books: Books) -> Iterator[Flag]:
        """Yield one flag for each officer; the latest list comes first."""
        by_officer: dict[str, list[Row]] = defaultdict(list)
        for row in reversed(books.rows("welfare_list")):
            if is_recovery(row.resource):
                continue
            for name in dict.fromkeys((head_of(row.role("person")), *kin_of(row.role("person")))):
                posts = (officer.post for officer in officers_of(books) if officer.name == name)
                is_near = any(not are_apart(post, row.text("组")) for post in posts)
                if is_near and officer_in(books, name, row.resource.period.end):
                    by_officer[name].append(row)
        for rows in by_officer.values():
            total = sum((row.number("金额") or ZERO for row in rows), ZERO)
            sentence = _(
                "An official's name is listed as the head of a household that received ¥{amount}."
            ).format(amount=money(total))
            yield self.flag(rows, total, sentence, is_likely=True, known_by=rows[-1])
