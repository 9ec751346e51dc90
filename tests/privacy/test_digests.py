"""Digests of receipts: no number of a person's, however many of them a guard is shown."""

from __future__ import annotations

import hashlib
import random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from generator.core.values.receipt import Receipt, receipts_text, stored_name
from generator.privacy.detectors.detect_personal_data import detect_row
from generator.privacy.extractors.extract import read_file
from generator.privacy.extractors.yaml_text import read_yaml_text
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.read.formats.text_piece import lines_of
from tests.support.hypothesis_examples import scaled
from tests.support.privacy.generators import citizen, mobile

pytestmark = pytest.mark.slow


def digests(count: int) -> list[str]:
    return [hashlib.sha256(str(number).encode()).hexdigest() for number in range(count)]


def test_tables_and_pages_that_name_receipts_are_clean():
    stream = iter(digests(4_000))
    cells = [
        receipts_text([Receipt("发票", first), Receipt("收据", other)])
        for first, other in zip(stream, stream, strict=True)
    ]
    table = "序号,摘要,支出,票据\n" + "".join(f"{n:04},电费,62.00,{cell}\n" for n, cell in enumerate(cells))
    page = "".join(
        f'<img src="../receipts/{stored_name(digest, "jpg")}" alt="发票">' for digest in digests(4_000)
    )

    for name, text in (("a.csv", table), ("index.html", page)):
        assert LeakScanner().scan(name, read_file(name, text.encode()), is_content=True) == []


def test_a_number_in_the_words_before_a_digest_is_found():
    for make in (citizen, mobile):
        number = make(random.Random(7))
        cells = [("摘要", "电费"), ("票据", f"电费 {number} sha256:{digests(1)[0]}")]
        assert any(hit.is_error for _index, hit in detect_row(cells))


def test_a_seal_and_its_salt_are_put_aside_by_the_first_look():
    for digest in digests(2_000):
        assert list(read_file("a.salt", f"{digest}\n".encode())) == []
        assert list(read_file("a.sealed.yaml", f'rows: "120"\nroot: {digest}\n'.encode())) == []


DIGEST = digests(1)[0]
NUMBERS = [str(make(random.Random(3))) for make in (citizen, mobile)]
LINES = [
    *(DIGEST, f"root: {DIGEST}", f"root: {DIGEST}0", f"  {DIGEST}", f"note: {DIGEST}", "a" * 60 + "0000"),
    *("0" * 61 + "abc", "1" * 64, "note: 村务", "电话:", "- ", *NUMBERS, *(f"note: {n}" for n in NUMBERS)),
    *(f"{NUMBERS[1][:5]}", f"{NUMBERS[1][5:]}", f"{NUMBERS[1][5:]} {DIGEST}"),
]


@given(st.lists(st.sampled_from(LINES), min_size=1, max_size=5), st.sampled_from(["a.txt", "a.yaml"]))
@settings(max_examples=scaled(300))
def test_a_digest_on_a_line_of_its_own_hides_nothing_beside_it(lines: list[str], name: str):
    text = "\n".join(lines)
    read_whole = read_yaml_text if name.endswith("yaml") else lines_of

    first_look = LeakScanner().scan(name, read_file(name, text.encode()), is_content=True)

    assert first_look == LeakScanner().scan(name, read_whole(text), is_content=True)
