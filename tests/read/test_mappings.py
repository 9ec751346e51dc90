"""A mapping is proposed from a ledger's contents, and then serves every file with the same headings."""

from __future__ import annotations

from decimal import Decimal
from random import Random
from string import ascii_lowercase

import pytest
from click.testing import CliRunner

from generator.commands.clerk.import_sheets import import_sheets
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.permissions import load_rules
from generator.read.registers.mapping_file import mappings_text
from generator.read.tables.mapping_questions import proposals_for
from tests.support.desk.clerks import git_county
from tests.support.readers.stored_ledgers import VILLAGE, errors, ledgers, read, totals

PAYMENTS = (
    "date,description,amount\n2026-10-02,Paint,300\n2026-10-05,Brooms,45\n2026-10-09,Returned paint,-60\n"
)
SAVED = "finance:\n  - headings: [date, description, amount]\n    columns: {amount: expense}\n"


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(git_county(tmp_path_factory.mktemp("mappings") / "county"))


def random_months(random: Random) -> tuple[list[str], list[tuple[Decimal, ...]]]:
    """Return two months with random headings and shuffled columns, and their true totals."""
    amounts = random.choice([["in", "out"], ["signed"], ["unsigned"]])
    columns = ["date", "text", "balance", "reference", *amounts]
    random.shuffle(columns)
    letters = random.choice([ascii_lowercase, "山水云风花鸟竹石松梅"])
    header = ["".join(random.sample(letters, 6)) for _column in columns]
    form = random.choice(["2026-{month}-{day:02}", "{day}/{month}/2026", "{month}/{day}/2026"])
    separator = random.choice(",\t")
    balance = Decimal(90_000)
    texts = []
    truths = []
    for month in (10, 11):
        signs = [1, -1, *random.choices([1, -1], k=random.randrange(6))]
        flows = [sign * Decimal(random.randrange(100, 500_000)) / 100 for sign in signs]
        rows = [{"date": form.format(month=month, day=1), "text": "Opening balance", "balance": balance}]
        for day, flow in enumerate(flows, 2):
            balance += flow
            row = {
                "date": form.format(month=month, day=day),
                "text": f"Work on plot {day}",
                "balance": balance,
            }
            row |= {"in" if flow > 0 else "out": abs(flow), "signed": flow, "unsigned": abs(flow)}
            rows.append(row | {"reference": random.randrange(1000)})
        lines = [header, *([str(row.get(name, "")) for name in columns] for row in rows)]
        texts.append("".join(separator.join(line) + "\n" for line in lines))
        truths.append(
            tuple(sum((abs(flow) for flow in flows if flow * sign > 0), Decimal(0)) for sign in (1, -1))
        )
    return texts, truths


@pytest.mark.parametrize("seed", range(4))
def test_one_accepted_proposal_gives_the_true_totals_of_two_months(config: CountyConfig, seed: int):
    months, truths = random_months(Random(seed))
    (refused,) = ledgers(config, months[0])
    assert "mapping-proposed" in errors(refused)
    assert "plot" not in refused.findings[-1].hint

    (proposal,) = proposals_for(refused, {})
    saved = mappings_text({"finance": [proposal.mapping]}, config.catalogue.versions)

    assert proposal.totals == truths[0]
    assert list(map(totals, ledgers(config, *months, saved=saved))) == truths


def test_without_a_balance_the_clerk_chooses_between_in_and_out(config: CountyConfig):
    text = "when,what,sum,way\n2026-10-02,Paint,10,DR\n2026-10-05,Rent,7,CR\n"
    proposals = [
        proposal for proposal in proposals_for(ledgers(config, text)[0], {}) if not proposal.mapping.optional
    ]
    files = [
        mappings_text({"finance": [proposal.mapping]}, config.catalogue.versions) for proposal in proposals
    ]

    assert sorted(totals(ledgers(config, text, saved=saved)[0]) for saved in files) == [(7, 10), (10, 7)]


def listing(header: str, *figures: str) -> str:
    """Return a ledger whose columns after the date and the description have ``figures``."""
    rows = (f"2026-10-{day:02},Work on plot {day},{cells}\n" for day, cells in enumerate(figures, 1))
    return f"date,description,{header}\n" + "".join(rows)


def test_a_reading_that_is_mostly_refunds_comes_last(config: CountyConfig):
    (ledger,) = ledgers(config, listing("aa", "8000", "-420", "-2650"))

    assert [proposal.totals for proposal in proposals_for(ledger, {})] == [(8000, 3070), (0, 4930)]


def test_a_balance_that_no_amounts_explain_is_proposed_as_the_amount(config: CountyConfig):
    text = listing("Net", "960", "-1340", "-398")
    first = proposals_for(ledgers(config, text)[0], {})[0]
    saved = mappings_text({"finance": [first.mapping]}, config.catalogue.versions)

    assert totals(ledgers(config, text, saved=saved)[0]) == (960, 1738)


def test_a_balance_that_the_amounts_explain_is_never_proposed_as_the_amount(config: CountyConfig):
    (ledger,) = ledgers(config, listing("aa,Net", "960,1960", "-1340,620", "-398,222"))

    assert [proposal.totals for proposal in proposals_for(ledger, {})] == [(960, 1738)]


def test_an_opening_balance_settles_the_signs_for_later_months_too(config: CountyConfig):
    october = PAYMENTS.replace("Paint", "Opening balance")

    assert totals(ledgers(config, october, PAYMENTS.replace("-10-", "-11-"))[1]) == (345, 60)


def test_a_mapping_serves_no_other_headings(config: CountyConfig):
    (ledger,) = ledgers(config, PAYMENTS.replace("description", "摘要"), saved=SAVED)

    assert errors(ledger) == ["mapping-proposed"]


def test_a_column_of_people_is_unshown_whatever_it_is_mapped_to(config: CountyConfig):
    column = "note"
    header = "date,description,income,expense,payee"
    saved = f"finance:\n  - headings: [{header}]\n    columns: {{payee: {column}}}\n"

    (ledger,) = ledgers(config, f"{header}\n2026-10-02,Paint,,300,Somebody\n", saved=saved)

    assert [finding.code for finding in ledger.findings] == ["extra-unshown"]
    assert "Somebody" not in str(ledger.table.texts)


@pytest.mark.parametrize(
    "saved",
    [
        SAVED.replace("finance", "nothing"),
        SAVED.replace("expense", "nothing"),
        SAVED.replace("{amount", "{nothing"),
        SAVED + "    currency: money\n",
        SAVED + "    currency: EUR\n  - {headings: [a, b], currency: USD}\n",
    ],
)
def test_a_bad_mapping_is_one_finding(config: CountyConfig, saved: str):
    assert [finding.code for finding in read(config, saved=saved).findings] == ["mapping-invalid"]


def test_a_stored_ledger_is_accepted_by_the_number_that_import_listed(config: CountyConfig):
    number = 2
    # Only the month in the file's name shows that these days come before their months.
    (ledger,) = ledgers(config, "when,description,aa\n02/10/2026,Paint,300\n05/10/2026,Brooms,45\n")
    arguments = [str(config.root / ledger.path), "--root", str(config.root), "--as-of", "2026-11-01"]

    listed = CliRunner().invoke(import_sheets, arguments).output
    accepted = CliRunner().invoke(import_sheets, [*arguments, "--accept", str(number)]).output

    sums = accepted.splitlines()[0].rpartition("：")[2]
    line = next(line for line in listed.splitlines() if sums in line)
    assert line.strip()[1] == str(number)


def test_the_push_rules_give_the_mappings_to_their_village(config: CountyConfig):
    assert load_rules(config.root).place_of(f"{VILLAGE}/mappings.yaml") == "qingxi/qingshi"


def test_a_balance_under_other_headings_does_not_settle_the_signs(config: CountyConfig):
    october = "date,description,income,expense,balance\n2026-10-01,Opening balance,,,900\n"

    assert errors(ledgers(config, october, PAYMENTS.replace("-10-", "-11-"))[1]) == ["mapping-proposed"]


def test_a_column_that_may_name_people_is_not_offered_as_the_description(config: CountyConfig):
    heading = "Name"
    (ledger,) = ledgers(config, f"date,{heading},wording,income,expense\n2026-10-02,Somebody,A gift,300,\n")

    (proposal,) = proposals_for(ledger, {})
    assert {text: name for text, name in proposal.mapping.columns.items() if name} == {"wording": "摘要"}


@pytest.mark.parametrize("name", ["Some Body", "张某某"])
def test_the_first_proposal_publishes_no_names_whatever_their_heading(config: CountyConfig, name: str):
    (ledger,) = ledgers(config, f"date,aa,income,expense\n2026-10-02,{name},300,\n")

    choices = [
        (proposal.mapping.columns["aa"], proposal.may_publish_names) for proposal in proposals_for(ledger, {})
    ]
    assert choices == [("", False), ("摘要", True)]


def test_accepting_for_one_stored_ledger_does_not_reverse_another(config: CountyConfig):
    later = ledgers(config, PAYMENTS, PAYMENTS.replace("-10-", "-11-"), saved=SAVED)[1]

    result = CliRunner().invoke(
        import_sheets, [str(config.root / later.path), "--root", str(config.root), "--accept", "2"]
    )

    assert "2026-10.csv" in result.output
    assert (config.root / VILLAGE / "mappings.yaml").read_text("utf-8") == SAVED


def test_committed_receipts_do_not_take_the_direction_of_payments(config: CountyConfig):
    receipts = "date,description,amount\n2026-11-02,收鱼塘承包费,300\n"

    assert errors(ledgers(config, PAYMENTS, receipts, saved=SAVED)[1]) == ["amount-direction"]


def test_a_doubtful_row_of_a_mapped_table_is_confirmed_as_the_question_says(config):
    mapping = "  - headings: [aa, bb, cc{}]\n    columns: {{aa: date, bb: description, cc: income}}\n"
    saved = "finance:\n" + mapping.format("")
    rows = "2026-10-02,Stall,700{0}\n2026-10-05,Paint,-45{0}\n2026-10-09,Hall,655{1}\n2026-10-20,Sand,-9{0}\n"
    (asked,) = ledgers(config, "aa,bb,cc\n" + rows.format("", ""), saved=saved)

    text = "aa,bb,cc,remarks\n" + rows.format(",", ",[separate entry]")
    (answered,) = ledgers(config, text, saved=saved + mapping.format(", remarks"))

    assert ["mappings.yaml" in finding.hint for finding in asked.findings if finding.code == "row-doubt"] == [
        True
    ]
    assert totals(answered) == (1355, 54)
