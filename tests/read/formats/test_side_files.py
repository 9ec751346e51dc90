"""The files without a schema are written in the county's language, and read in either language."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.audit.flags.flag_log import Step, StepKind, parse_flag_log, with_step
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.resource import WordLine
from generator.privacy.scan.listed_names import notes_in
from generator.read.formats.invoices.invoice import Invoice
from generator.read.formats.side_files import language_of_file, named_cells
from generator.read.registers.commitment_file import commitment_text, read_commitment, with_schema_names
from generator.read.registers.invoice_file import invoice_content, parse_invoices
from generator.read.registers.link_file import LinkedEntry, link_findings, read_links, with_line
from generator.read.registers.marks_file import Mark, marks_content, read_marks
from generator.read.registers.party_file import EntryKey, Parties, PartyLine, party_content, read_party_lines
from generator.read.registers.village_words import resolved_words, with_words

DAY = date(2026, 7, 2)


@pytest.mark.parametrize("heading", ["日期,对方", "date,other_party", "Date,Other party", "date,对方"])
def test_a_heading_is_read_in_either_language(heading):
    assert named_cells(f"{heading}\na,b\n".encode(), ["对方", "日期"]) == [(2, ["b", "a"])]


@pytest.mark.parametrize(
    ("content", "county", "language"),
    [(b"", "en", "en"), (None, "", ""), ("日期\n".encode(), "en", ""), (b"Title\ndate,amount\n", "", "en")],
)
def test_only_a_new_file_follows_the_county(content, county, language):
    assert language_of_file(content, "日期", county) == language


def test_english_invoices_are_read_back():
    invoices = {"a" * 64: (Invoice("1" * 20, DAY, Decimal("5.00"), seller="Shop"),)}

    content = invoice_content(invoices, "en")

    assert content.isascii()
    assert parse_invoices(content) == invoices


def test_english_links_are_read_back():
    entry = LinkedEntry("2", DAY, Decimal(30))

    content = with_line(b"", entry, {"link": "2026-01"}, by="Clerk", day=DAY, language="en")

    assert content.isascii()
    assert read_links(content) == {entry: {"link": "2026-01", "meeting": ""}}
    assert list(link_findings(content, "links.csv")) == []


def test_english_parties_are_read_back_with_their_former_names():
    key = EntryKey("002", DAY, "Toner", Decimal(30))
    line = PartyLine(key, Parties("Shop", "Ada", "Ben"), 2, Parties("Stall", "Cy", "Di"))

    content = party_content([line], b"", "en")

    assert content.isascii()
    assert read_party_lines(content, 2026) == [line]


@pytest.mark.parametrize("owner", ["集体", "Collective"])
def test_an_english_mark_keeps_its_owner(owner):
    mark = Mark("2026-07", owner, DAY, "abc", "", 0)

    content = marks_content([mark], b"", "en")

    assert content.isascii()
    assert read_marks(content) == {("2026-07", owner): mark}


def test_english_words_are_read_back():
    line = WordLine("finance", "类别", "Stalls", "租赁收入")

    content = with_words(None, [line], "en", shipped_catalogue())

    assert content == b"item,column,word,standard\nfinance,category,Stalls,Rental income\n"
    assert resolved_words(content, shipped_catalogue()) == (line,)


@pytest.mark.parametrize("names_others", [True, False, None])
def test_an_english_flag_log_is_read_back_and_stays_english(names_others):
    first = with_step(b"", Step("abc", StepKind.ASK, DAY, names_others=names_others), "en")

    content = with_step(first, Step("abc", StepKind.CLOSE, DAY, text="Refunded"), "")

    steps = parse_flag_log(content).steps["abc"]
    assert content.decode("utf-8-sig").isascii()
    assert [(step.kind, step.names_others) for step in steps] == [
        (StepKind.ASK, names_others),
        (StepKind.CLOSE, None),
    ]


def test_an_english_commitment_is_read_back():
    schema = shipped_catalogue().versions["subsidy"][-1].schema
    rates = {"人": (Decimal(1), Decimal(2))}
    commitment = ListCommitment(
        2, {"金额": Decimal(850)}, "a" * 64, standard={"亩": Decimal(100)}, rates=rates
    )

    text = commitment_text(commitment, "en", schema)

    read = with_schema_names(read_commitment(text.encode(), "list.sealed.yaml"), schema)
    assert text.isascii()
    assert (read, read.standard, read.rates) == (commitment, commitment.standard, rates)


def test_the_notes_of_an_english_register_are_compared_with_the_lists():
    assert notes_in(b"item,period,note\nsubsidy,2026Q3,Ada moved\n") == [(2, ["subsidy", "Ada moved"])]
