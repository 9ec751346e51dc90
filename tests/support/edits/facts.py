"""A small village as plain facts, with the choices of how they are filed. All people are invented."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

SEPTEMBER, OCTOBER, NOVEMBER = "2025-09", "2025-10", "2025-11"
COLLECTIVE = "Village collective"
# The books whose ledgers name them in columns. The other two are named only by their files.
COLUMN_BOOKS = ("bank", "cash", "first group")
NAMED_BOOK, MAPPED_BOOK = "named group", "mapped group"
# The village's own category, which words.csv explains.
OWN_WORD = "Works"
# The standard categories and accounts that are neither income nor spending.
PASSING = ("Lent", "内部往来")
# The sub-account is cut from every page and report, and the scan refuses the phone number.
DEBTOR, OTHER_DEBTOR = "赵启铭", "钱慕云"
PHONE = "13805127364"
# This name disappears when the schema drops its column, or the table is withdrawn.
FEE_NOTE = "Read by Odile Fenwick"


@dataclass
class Book:
    """One owner's money in one account. It opens in ``month``."""

    owner: str
    account: str
    month: str
    opening: int


@dataclass
class Entry:
    """A row of a ledger, as it is written. Only the mapped ledger has the second text, ``job``."""

    book: str
    month: str
    day: int
    description: str
    category: str
    is_in: bool
    amount: int
    job: str = ""
    has_receipt: bool = False


@dataclass
class Filing:
    """How a month's ``COLUMN_BOOKS`` are stored: ``split`` is "", "owner" or "account".

    With "joined", all are in one file that has a slug.
    """

    split: str = ""
    suffix: str = "csv"
    # The first day of the second part, if each file is also split by date.
    second_part: int = 32
    # Whether each book that continues in the second part states its balance there.
    opens_second_part: bool = False

    def reopened_books(self, month: str, entries: Iterable[Entry]) -> set[str]:
        """Return the books that state a balance in the second part of ``month``."""
        if not self.opens_second_part:
            return set()
        later = (entry for entry in entries if entry.month == month and entry.day >= self.second_part)
        return {entry.book for entry in later if entry.book in COLUMN_BOOKS}


@dataclass
class Mapping:
    """The answers about the mapped ledger. Only the order of the keys has no meaning."""

    is_swapped: bool = False
    shows_job: bool = False
    is_reordered: bool = False


@dataclass
class Clause:
    """An article, at ``depth`` 0, or an item of a list that is nested in one."""

    text: str
    depth: int = 0
    is_bold: bool = False


@dataclass
class Candidate:
    post: str
    stations: list[int]
    is_elected: bool


@dataclass
class Election:
    is_general: bool
    candidates: dict[str, Candidate]
    outgoing: str = ""


@dataclass
class Batch:
    """One payment of a scheme. A private list has ``recipients``; public totals have ``households``."""

    scheme: str
    period: str
    kind: str = ""
    households: int = 0
    amount: int = 0
    recipients: dict[str, int] = field(default_factory=dict)

    @property
    def total(self) -> int:
        return self.amount + sum(self.recipients.values())


@dataclass
class Fee:
    """A row of the village's custom item, which has only a schema."""

    amount: int
    note: str


@dataclass
class Village:
    """Everything that the village has published. Each key identifies a fact across edits."""

    books: dict[str, Book]
    entries: dict[str, Entry]
    filings: dict[str, Filing]
    words: dict[str, str]
    mapping: Mapping
    editions: dict[int, dict[str, Clause]]
    elections: dict[str, Election]
    batches: dict[str, Batch]
    fees: dict[str, Fee]
    fee_suffix: str = "csv"
    shows_fee_notes: bool = True
    # The books and later months whose files state the balance brought forward. The clerk keeps these right.
    brought_forward: set[tuple[str, str]] = field(default_factory=set)
    # The months with a statement, which repeats the collective's books. September's also has ``sundries``.
    statements: tuple[str, ...] = ()
    sundries: int = 317
    # The county's threshold for large payments.
    large_expense: int = 5000

    def balance(self, book: str, month: str, day: int = 1) -> int:
        """Return the balance of a book before the entries of a day."""
        entries = (entry for entry in self.entries.values() if entry.book == book)
        earlier = (entry for entry in entries if (entry.month, entry.day) < (month, day))
        return self.books[book].opening + sum(
            entry.amount if entry.is_in else -entry.amount for entry in earlier
        )


def first_village() -> Village:
    """Return the village as it is first published. No two rows share an amount, a date or a text."""
    return Village(
        books={
            "bank": Book(COLLECTIVE, "Bank", SEPTEMBER, 152000),
            "cash": Book(COLLECTIVE, "Cash", SEPTEMBER, 24900),
            "first group": Book("Group 1", "Bank", SEPTEMBER, 41300),
            NAMED_BOOK: Book("Group 2", "", OCTOBER, 19000),
            MAPPED_BOOK: Book("Group 5", "", NOVEMBER, 33000),
        },
        entries=_entries(),
        filings={SEPTEMBER: Filing("owner"), OCTOBER: Filing(), NOVEMBER: Filing()},
        words={OWN_WORD: "Construction"},
        mapping=Mapping(),
        editions={2024: _edition("dusk"), 2025: _edition("midnight")},
        elections=_elections(),
        batches={
            "totals": Batch("elderly", "2025-07", households=37, amount=3770),
            "list": Batch("farmland", "2025-08", recipients=_recipients()),
        },
        fees={
            "Upper lane": Fee(1183, FEE_NOTE),
            "Mill road": Fee(614, "Pump shared"),
            "Riverbank": Fee(457, "Estimated"),
        },
    )


def carrying_village() -> Village:
    """Return the village with a split month, stated opening balances, idle books and statements."""
    village = first_village()
    village.filings[SEPTEMBER] = Filing("owner", second_part=5, opens_second_part=True)
    village.brought_forward = {(book, OCTOBER) for book in COLUMN_BOOKS}
    village.brought_forward |= {("bank", NOVEMBER), ("cash", NOVEMBER)}
    # No book may open in November. Its money could be that of an idle book, which the site then leaves out.
    village.books[MAPPED_BOOK].month = OCTOBER
    village.brought_forward.add((MAPPED_BOOK, NOVEMBER))
    village.statements = (SEPTEMBER, OCTOBER)
    return village


def _entries() -> dict[str, Entry]:
    entries = (
        Entry("bank", SEPTEMBER, 3, "Fish pond rent", "Rental income", True, 8130),
        Entry("bank", SEPTEMBER, 6, "Canal repair", "Repairs and upkeep", False, 3240),
        Entry("cash", SEPTEMBER, 9, "Brooms", "Office costs", False, 167),
        Entry("cash", SEPTEMBER, 12, "Stall fees", "Rental income", True, 438),
        Entry("first group", SEPTEMBER, 15, "Orchard lease", "Contract income", True, 2710),
        Entry("first group", SEPTEMBER, 18, "Culvert dug by Ansel Whitlock", "Construction", False, 1390),
        Entry("bank", OCTOBER, 2, "Wall building", OWN_WORD, False, 7820),
        Entry("bank", OCTOBER, 4, "Warehouse rent", "Rental income", True, 5460),
        Entry("bank", OCTOBER, 7, "Gate hung by Marlow Pruitt", "Repairs and upkeep", False, 930),
        Entry("bank", OCTOBER, 10, "Travel advance", f"内部往来-{DEBTOR}", False, 1570),
        Entry("cash", OCTOBER, 13, "Tea urn", "Meetings and study", False, 263),
        Entry("cash", OCTOBER, 16, "Toner cartridge", "Office costs", False, 194),
        Entry("first group", OCTOBER, 19, "Bamboo sold", "Operating income", True, 1845),
        Entry("first group", OCTOBER, 21, "Street lamps", "Public welfare", False, 726),
        Entry(NAMED_BOOK, OCTOBER, 22, "Gravel laid by Tobiah Renner", "Construction", False, 1115),
        Entry(NAMED_BOOK, OCTOBER, 24, "Meadow hire", "Rental income", True, 2385),
        Entry(MAPPED_BOOK, NOVEMBER, 7, "Hall hire", "", True, 1525, job="Lettings"),
        Entry(MAPPED_BOOK, NOVEMBER, 14, "Banquet for Corwin Ashby", "", False, 4065, job="Sundries"),
        Entry(MAPPED_BOOK, NOVEMBER, 19, "Roof tiles", "", False, 872, job="Materials"),
    )
    return {entry.description: entry for entry in entries}


def _edition(quiet_from: str) -> dict[str, Clause]:
    return {
        "rubbish": Clause("Do not dump rubbish."),
        "may": Clause("Members may:"),
        "firewood": Clause("gather firewood", 1),
        "goats": Clause("graze goats, but never:", 1),
        "straw": Clause("burn straw", 2),
        "trees": Clause("fell trees", 2),
        "noise": Clause(f"Keep quiet after {quiet_from}."),
    }


def _elections() -> dict[str, Election]:
    general = {
        "Zhou Jia": Candidate("Chair", [233, 188], True),
        "Wu Yi": Candidate("Chair", [140, 111], False),
        "Zheng Bing": Candidate("Member", [281, 234], True),
        "Feng Ding": Candidate("Member", [262, 216], True),
        "Chen Wu": Candidate("Member", [175, 149], False),
    }
    further = {"Sun Ji": Candidate("Member", [409], True), "Qian Geng": Candidate("Member", [217], False)}
    return {
        "2025-03-10": Election(True, general),
        "2025-08-20": Election(False, further, outgoing="Feng Ding"),
    }


def _recipients() -> dict[str, int]:
    return {"Ysolde Marchant": 540, "Barnaby Thorne": 355, "Linnea Foss": 1210}
