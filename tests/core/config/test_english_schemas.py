"""The shipped schemas can be read in English, and stock Frictionless validates English records."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
import yaml
from frictionless import Resource, Schema
from jsonschema import Draft7Validator

from generator.admin.county.template_files import shipped_catalogue
from generator.core.values.english_names import choice_in_english, english_word
from generator.read.formats.cells.normalise_label import listed_word
from tests.generated_schemas import SUBJECTS, generated_files
from tests.support.counties import ROOT


def errors_in(table: str, item: str) -> list[list[str]]:
    schema = Schema.from_descriptor(yaml.safe_load((ROOT / f"schemas/en/{item}.yaml").read_bytes()))
    return Resource(table.encode(), format="csv", schema=schema).validate().flatten(["type", "fieldName"])


def test_the_generated_files_are_current():
    for name, text in generated_files().items():
        assert (ROOT / name).read_text("utf-8") == text, "run make catalogue"


def test_every_file_opens_with_an_english_comment():
    paths = Path(ROOT, "schemas").rglob("*.yaml")

    assert [path.name for path in paths if not re.match(rb"# [A-Z]", path.read_bytes())] == []


def test_every_field_has_its_english_title():
    catalogue = shipped_catalogue()

    for item in (*catalogue.latest(), catalogue.register):
        for field in item.all_fields:
            assert field.descriptor.get("title") == english_word(field.name), item.name


def test_the_readme_s_ledger_passes_until_a_date_is_wrong():
    (ledger,) = re.findall(r"(?ms)^date,description.*?(?=^END$)", (ROOT / "README.md").read_text("utf-8"))

    assert errors_in(ledger, "finance") == []
    assert errors_in(ledger.replace("2026-10-08", "2026-10-32"), "finance") == [["type-error", "date"]]


@pytest.mark.parametrize(
    ("item", "table"),
    [
        ("subsidy", "name,quantity,unit,rate,amount\nZhang Jia,5,mu,100,500\n"),
        ("subsidy_totals", "subsidy,households,amount\nRice subsidy,12,500\n"),
    ],
)
def test_a_subsidy_table_passes_until_a_figure_is_negative(item: str, table: str):
    assert errors_in(table, item) == []
    assert errors_in(table.replace("500", "-500"), item) == [["constraint-error", "amount"]]


def test_the_headings_in_the_ledger_s_comment_pass():
    (names,) = re.findall("needs only the columns (.*?);", (ROOT / "schemas/finance.yaml").read_text("utf-8"))
    header = re.sub(", | and ", ",", names)

    assert errors_in(f"{header}\n2026-10-08,Rent,800,\n", "finance") == []


@pytest.mark.parametrize(
    ("item", "table", "nonsense"),
    [
        (
            "election",
            "name,post,votes,result,turnout\nWu Yi,Chair,421,elected,702\n",
            "name,votes\nWu,many\n",
        ),
        ("village_rules", "number,title,text,status\n1.1,Dogs,Use a lead.,\n", "number,text\n1,\n"),
    ],
)
def test_a_document_s_table_passes_and_nonsense_fails(item: str, table: str, nonsense: str):
    assert errors_in(table, item) == []
    assert errors_in(nonsense, item) != []
    assert errors_in("colour,size\nred,9\n", item) != []


def is_valid_document(text: str, item: str) -> bool:
    schema = yaml.safe_load((ROOT / f"schemas/en/{item}.schema.yaml").read_bytes())
    # JSON has no dates, so validators read them as texts.
    document = json.loads(json.dumps(yaml.safe_load(text), default=str))
    return Draft7Validator(schema, format_checker=Draft7Validator.FORMAT_CHECKER).is_valid(document)


@pytest.mark.parametrize(
    ("item", "page", "mistakes"),
    [
        ("election", "elections", [("421", "many"), ("812", "-1"), ("candidates:", "colours:")]),
        ("village_rules", "rules", [("2026-09-25", "soon"), ("Do not dump rubbish.", "{size: 9}")]),
    ],
)
def test_the_manual_s_document_passes_until_it_has_a_mistake(item: str, page: str, mistakes):
    manual = (ROOT / f"docs/subjects/{page}.md").read_text("utf-8")
    document = re.findall(r"(?ms)\.yaml <<'END'\n(.*?)^END$", manual)[0]

    assert is_valid_document(document, item)
    assert not is_valid_document("colour: red\n", item)
    assert [mistake for mistake in mistakes if is_valid_document(document.replace(*mistake), item)] == []


def choices_in_comments(name: str) -> list[tuple[str, str]]:
    text = (ROOT / f"schemas/{name}.yaml").read_text("utf-8")
    return re.findall(r"(\w+) = (.+?)(?=, \S+ = |,?\n)", text) + re.findall(r"- (\w+) +# (.+)", text)


def test_every_english_choice_in_a_comment_is_accepted():
    choices = [
        (word, english, field)
        for item in shipped_catalogue().latest()
        for word, english in choices_in_comments(item.name)
        for field in item.all_fields
        if word in field.constraints.get("enum", ())
    ]

    refused = [
        (word, english)
        for word, english, field in choices
        if word not in (choice_in_english(english, field.words), listed_word(english, field))
    ]

    assert choices
    assert refused == []


@pytest.mark.parametrize("name", SUBJECTS)
def test_every_check_is_marked_as_an_error_or_a_warning(name: str):
    text = (ROOT / f"schemas/{name}.yaml").read_text("utf-8")

    marked = re.findall(r"# \[(?:error|warning)\] .*\n(?: +#.*\n)* +(\w+):", text)

    assert marked == list(yaml.safe_load(text)["disclosure"]["laws"])
