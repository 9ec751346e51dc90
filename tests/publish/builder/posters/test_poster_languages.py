"""Posters and group messages follow the site's main language, whoever asks for them."""

from __future__ import annotations

import json
from datetime import date

import pytest

from generator.core.config.translations import load_language
from generator.core.language.translate import user_reads
from generator.core.values.resource import Resource
from generator.desk.pages.board.group_message import group_message
from generator.publish.builder.posters.render_posters import Posters, open_posters
from tests.support.cli import chinese_in
from tests.support.english_county import EnglishCounty, county_with_records
from tests.support.languages import speak

pytestmark = pytest.mark.slow

AS_OF = date(2026, 11, 2)


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> EnglishCounty:
    county = county_with_records(tmp_path_factory.mktemp("posters"))
    county.run("register", "qingshi", "finance", "2026-10", "--posted-from", "2026-11-01")
    return county


def posters_in(county: EnglishCounty, *languages: str) -> Posters:
    speak(county.root, *languages)
    return open_posters(county.root, "qingshi", AS_OF)


def records(posters: Posters) -> list[Resource]:
    return list(posters.village_data.checked_village.package.resources)


def ledger(posters: Posters) -> Resource:
    return posters.village_data.items["finance"][0]


def test_the_posters_of_an_english_site_have_no_chinese(county: EnglishCounty):
    posters = posters_in(county, "en")
    sheets = [posters.html_of(resource) for resource in records(posters)]

    assert [chinese_in(sheet) for sheet in sheets] == [[]] * 5
    assert all('<html lang="en">' in sheet and "https://demo.example/qingshi/" in sheet for sheet in sheets)


def test_the_group_messages_of_an_english_site_have_no_chinese(county: EnglishCounty):
    posters = posters_in(county, "en")
    messages = [group_message(posters.village_data, resource, "") for resource in records(posters)]
    spoken = group_message(posters.village_data, ledger(posters), "").loudspeaker

    assert [chinese_in(f"{message.text} {json.loads(message.points)}") for message in messages] == [[]] * 5
    assert "the accounts hold ¥56,790." in spoken
    assert chinese_in(spoken) == []


def test_a_chinese_site_s_poster_and_message_are_the_same_for_an_english_user(county: EnglishCounty):
    def outputs() -> tuple[str, object]:
        posters = posters_in(county, "zh-Hans", "en")
        return posters.html_of(ledger(posters)), group_message(posters.village_data, ledger(posters), "")

    with user_reads(load_language(county.root, "en")):
        for_english_user = outputs()

    assert for_english_user == outputs()
    assert '<html lang="zh-CN">' in for_english_user[0]


@pytest.mark.parametrize(("languages", "folder"), [(("zh-Hans", "en"), "en/"), (("zh-Hans",), "")])
def test_an_english_poster_leads_to_the_english_page_if_there_is_one(
    county: EnglishCounty, languages: tuple[str, ...], folder: str
):
    posters = posters_in(county, *languages).in_language("en")
    sheet = posters.html_of(ledger(posters))

    assert f"https://demo.example/{folder}qingshi/finance/2026-10/" in sheet
    assert chinese_in(sheet) == []
