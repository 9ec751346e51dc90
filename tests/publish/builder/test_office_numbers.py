"""Office numbers stand on every page: they are passed over, and hide nothing that stands beside them."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.site import File
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.read.folders.find_files import walk_county
from tests.support.chinese_sample import chinese_sample

OFFICE = "000-10010001"
LINK = '<a href="tel:00010010001">打电话<small> 000-10010001</small></a>'


@pytest.fixture(scope="module")
def leaks():
    config = load_config(chinese_sample())
    county = walk_county(config)
    guard = PrivacyGate(config, county.townships, date(2026, 10, 20))
    village = county.village_named("qingshi")
    return lambda text: guard.leaks_of_files(village, [File("qingshi/index.html", text.encode("utf-8"))])


def test_the_number_of_an_office_may_stand_on_a_page(leaks):
    assert leaks(f"<p>{LINK}</p>") == []
    assert leaks(f"<p>{OFFICE}</p>") == []


@pytest.mark.parametrize(
    "form",
    [
        "<p>{link}{phone}</p>",
        "<p>{phone}{link}</p>",
        "{link}<b>{phone}</b>{link}",
        "<span>{office}</span><p>{phone}</p>",
        "<span>{office}</span><p>{phone}</p><span>{office}</span>",
        "<span title={phone}>{office}<a></a></span>",
    ],
)
def test_a_number_of_somebody_beside_it_is_found(leaks, form: str):
    phone = "139" + "12345678"

    assert len(leaks(form.format(link=LINK, office=OFFICE, phone=phone))) == 1


def test_an_identity_number_within_such_a_link_is_found(leaks):
    digits = "50010119800101001"
    weights = (7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2)
    number = digits + "10X98765432"[sum(int(d) * w for d, w in zip(digits, weights, strict=True)) % 11]

    assert [leak.kind for leak in leaks(f'<a href="tel:{number}">{LINK}</a>')] == ["citizen-id"]


def test_an_office_number_written_with_brackets_hides_no_number_beside_it():
    config = load_config(chinese_sample())
    county = walk_county(config)
    village = county.village_named("qingshi")
    village = replace(village, contacts=(village.contacts[0]._replace(phone="(000)10010001"),))
    page = LINK.replace(OFFICE, "(000)10010001") + "<p>139" + "12345678</p>"
    gate = PrivacyGate(config, county.townships, date(2026, 10, 20))

    leaks = gate.leaks_of_files(village, [File("qingshi/index.html", page.encode())])

    assert [leak.kind for leak in leaks] == ["mobile"]
