"""Each person reads the desk in their own language, and what is stored is the same for all."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
from jinja2 import Environment

from generator.core.config.settings import load_settings
from generator.core.config.translations import load_language
from generator.core.language import _, translate_term
from generator.core.language.stored_notes import translatable_note
from generator.core.language.translate import for_user, reader_reads
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.period import Period
from generator.desk.pages.board.public_links import readers_link, villagers_link
from generator.desk.pages.views.diff_view import change_counts
from generator.desk.pages.views.template_wording import add_wording
from generator.importer.staging.table_csv import difference
from tests.support.counties import sample_config
from tests.support.desk.accounts import ADDRESS, Desk, Person
from tests.support.desk.clerks import (
    Page,
    git,
    ledger,
)
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow


def in_english(person: Person) -> Person:
    person.get("/language/en")
    return person


def chinese_words(page: Page) -> set[str]:
    """Return the Chinese of a page, but for the link to that language."""
    return set(re.findall("[一-鿿]+", page.text)) - {"中文"}


def configure(county: Path, line: str) -> None:
    settings = county / "site_config/county.yaml"
    settings.write_text(f"{settings.read_text('utf-8')}\n{line}\n", "utf-8")
    git(county, "commit", "--all", "--message=Set the language")


def test_the_county_gives_the_default_and_a_person_may_choose_before_signing_in(county, tmp_path):
    configure(county, "language: en")
    browser = Desk(county, tmp_path / "home").browser()
    form = browser.get("/").onward

    assert chinese_words(browser.get(form)) == set()
    chosen = browser.client.get(f"{ADDRESS}/language/zh-Hans", headers={"Referer": ADDRESS + form})
    assert chosen.location == form
    assert "登录名" in browser.get(form).text
    assert browser.get("/language/en?next=//other.invalid/").onward == "/"
    assert browser.get("/language/fr").status == 404


def test_a_language_without_a_translation_is_refused_in_the_settings(county):
    configure(county, "language: english")

    with pytest.raises(SetupError, match="language"):
        load_settings(county)


def test_a_choice_is_shown_in_the_reader_s_language_and_sent_as_it_is_stored():
    environment = Environment(autoescape=True)
    add_wording(environment)
    template = environment.from_string('{{ option("当选", true) }}{{ option("<typed>") }}')

    with reader_reads(load_language(ROOT, "en")):
        english = template.render()

    assert english == '<option selected value="当选">Elected</option><option>&lt;typed&gt;</option>'
    assert template.render().startswith("<option selected>当选</option>")


def test_a_template_translates_only_messages():
    environment = Environment(autoescape=True)
    add_wording(environment)
    template = environment.from_string(
        '{{ month }}|{{ month ~ "<" }}|{{ [month, typed] | join("+") }}|<input value="{{ month }}">'
    )

    with reader_reads(load_language(ROOT, "en")):
        html = template.render(month=Period.parse("2026-03").title, typed="登录")

    assert html == 'March 2026|March 2026&lt;|March 2026+登录|<input value="2026年3月">'


@pytest.mark.parametrize(
    ("note", "is_translated"),
    [
        ("改了原表的「支出」一栏：第 4 行、第 7 行", True),
        ("原表写的是「秋收以后」，编制的人说这一期只有这一次", False),
    ],
)
def test_a_stored_note_is_translated_whole_or_not_at_all(note, is_translated):
    with reader_reads(load_language(ROOT, "en")):
        lazy = translatable_note(note)
        shown = for_user(lazy)

    assert lazy == note
    assert ("原表" not in shown) is is_translated
    assert re.findall(r"\d", shown) == re.findall(r"\d", note)


def test_a_stored_list_of_rows_is_translated_as_a_list():
    with reader_reads(load_language(ROOT, "en")):
        shown = for_user(translatable_note("改了原表的「支出」一栏：第 5 行、第 6 行、第 7 行"))

    assert shown.endswith(": Row 5, Row 6, Row 7")


def test_one_added_row_is_counted_in_the_singular():
    schema = sample_config().catalogue.versions["finance"][-1].schema
    row = ("1",) * len(schema.fields)

    with reader_reads(load_language(ROOT, "en")):
        counts = [for_user(text) for text in change_counts(difference(schema, [], [row]))]

    assert counts == ["1 row added"]


def test_joined_sentences_are_spaced_in_english_and_not_in_chinese():
    with reader_reads(load_language(ROOT, "en")):
        joined = _("None yet.") + "" + _("The others are still here.") + _("Sign in") + _(". ") + _("Copy")
        english = for_user(joined)

    assert english == "None yet. The others are still here. Sign in. Copy"
    assert " " not in joined


def test_a_template_spaces_the_sentences_that_it_is_given():
    environment = Environment(autoescape=True)
    add_wording(environment)
    template = environment.from_string("{{ one }}{{ one }}|{{ one ~ one }}|{{ [one, one] | join }}")

    with reader_reads(load_language(ROOT, "en")):
        html = template.render(one=_("None yet."))

    assert [part.strip() for part in html.split("|")] == ["None yet. None yet."] * 3


def test_a_column_is_named_as_a_term_although_a_message_has_the_same_chinese():
    with reader_reads(load_language(ROOT, "en")):
        names = [for_user(translate_term(name)) for name in ("日期", "收入")]

    assert names == ["Date", "Income"]


def test_a_sheet_s_headings_are_translated_as_columns(clerk):
    page = in_english(clerk).put_in("账.csv", ledger())

    assert (
        "Number Date Voucher number Description Entity Account Category Income Expense Balance"
        in (page.text.partition("Read as A B")[2][:200])
    )


@pytest.mark.parametrize(("cells", "words"), [(1, "has 1 cell,"), (12, "has 12 cells,")])
def test_a_finding_chooses_the_plural_by_its_count(cells, words):
    with reader_reads(load_language(ROOT, "en")):
        finding = Finding.of("row-cells", Place("2026-02.csv"), cells=cells, columns=11)

        assert words in for_user(finding.message)


@pytest.mark.parametrize(
    ("languages", "reader", "prefix"),
    [
        (("zh-Hans", "en"), "en", "en/"),
        (("zh-Hans", "en"), None, ""),
        (("en", "zh-Hans"), "en", ""),
        (("en", "zh-Hans"), None, "zh-Hans/"),
        ((), "en", ""),
    ],
)
def test_a_link_opens_the_site_in_the_reader_s_language_if_the_site_has_it(languages, reader, prefix):
    settings = replace(sample_config().settings, site_url="https://site.invalid/", languages=languages)

    with reader_reads(reader and load_language(ROOT, reader)):
        assert readers_link(settings, "willow/") == f"https://site.invalid/{prefix}willow/"
        assert villagers_link(settings, "willow/") == "https://site.invalid/willow/"


def test_a_template_chooses_the_plural_by_the_number():
    environment = Environment(autoescape=True)
    add_wording(environment)
    template = environment.from_string(
        '{# messages: English -#}{{ ngettext("{rows} row", "{rows} rows", rows).format(rows=rows) }}'
    )

    with reader_reads(load_language(ROOT, "en")):
        assert [template.render(rows=rows) for rows in (1, 3)] == ["1 row", "3 rows"]
