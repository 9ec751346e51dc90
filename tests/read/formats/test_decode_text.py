"""Bytes become the text that was saved, or are refused. The corpus notices if the library guesses anew."""

from __future__ import annotations

from random import Random

import pytest

from generator.privacy.purge.value_patterns import REMOVED, ValuePatterns
from generator.read.formats.cells.damaged_text import is_garbled
from generator.read.formats.decode_text import decode_or_none, encoded_like, readings, searchable_texts
from generator.read.formats.encoding_doubt import encoding_doubt
from tests.support.privacy.leaks import leaks

SIMPLIFIED = (
    "鱼塘承包款",
    "修水渠",
    "路灯电费",
    "购打印纸",
    "保洁员工资",
    "垃圾清运",
    "买扫帚、铁锹",
    "水费",
)
TRADITIONAL = (
    "魚塘承包款",
    "修水渠",
    "路燈電費",
    "購打印紙",
    "保潔員工資",
    "垃圾清運",
    "買掃帚、鐵鍬",
    "水費",
)
WESTERN = ("Café supplies", "Grant of £500", "Children’s day", "Repairs – phase 2", "Müller pump", "Décor")
ENGLISH_IN_GBK = ("Paid to 青石建材", "Fee ￥30 each", "Children’s day", "Café supplies", "Group 三组")
CHINESE_HEADER = "日期,摘要,收入,支出"
ENGLISH_HEADER = "date,description,income,expense"
FILES = 40


def ledgers(header: str, descriptions: tuple[str, ...]) -> list[str]:
    random = Random(7)
    texts = []
    for _number in range(FILES):
        chosen = random.choices(descriptions, k=random.choice((1, 1, 2, 3, 8)))
        chosen += ["Rent"] * random.choice((0, 0, 3, 150))
        random.shuffle(chosen)
        rows = [f"2026-10-{random.randint(1, 28):02},{text},,{random.randint(1, 900)}" for text in chosen]
        texts.append("\r\n".join((header, *rows, "")))
    return texts


def texts_of(content: bytes) -> list[str]:
    return [reading.text for reading in readings(content)]


def row(description: str) -> str:
    return f"{ENGLISH_HEADER}\n2026-10-11,{description},,43.35\n"


@pytest.mark.parametrize(
    ("descriptions", "encoding"),
    [
        *((SIMPLIFIED, name) for name in ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "gbk")),
        (TRADITIONAL, "gb18030"),
        (TRADITIONAL, "cp950"),
    ],
)
def test_a_chinese_ledger_is_read(descriptions, encoding):
    for text in ledgers(CHINESE_HEADER, descriptions):
        assert texts_of(text.encode(encoding)) == [text]


@pytest.mark.parametrize(
    ("descriptions", "encoding", "least_share"),
    [(WESTERN, "cp1252", 0.8), (ENGLISH_IN_GBK, "gbk", 0.3), (TRADITIONAL, "cp950", 0.3)],
)
def test_an_english_ledger_is_read_or_refused_but_never_misread(descriptions, encoding, least_share):
    read = 0
    for text in ledgers(ENGLISH_HEADER, descriptions):
        possible = texts_of(text.encode(encoding))
        if len(possible) == 1:
            assert possible == [text]
            read += 1

    assert read >= least_share * FILES


@pytest.mark.parametrize(
    "text",
    [
        "name,votes\n杨勇,12\n赵敏,3\n",
        "# 公约\n\n一、扫路……！\n━━━━━━━━━━━━\n★☆ ① ② □□□\n",
    ],
)
def test_a_short_chinese_file_is_refused_if_new_and_keeps_its_reading_if_published(text):
    assert len(readings(text.encode("gbk"))) != 1
    assert decode_or_none(text.encode("gbk")) == text


@pytest.mark.parametrize(
    "content",
    [
        f"{CHINESE_HEADER}\n".encode() + "2026-10-02,水费,,1\n".encode("gbk"),
        row("路灯电费").encode().replace("费".encode(), "费".encode()[:2]),
    ],
    ids=["GBK after UTF-8", "a byte lost"],
)
def test_a_damaged_file_has_no_reading(content):
    assert readings(content) == ()


@pytest.mark.parametrize(
    ("content", "pasted"),
    [
        (f"{CHINESE_HEADER}\n".encode("gbk") + "2026-10-02,水费,,1\n".encode(), "水费"),
        (row("Café supplies").encode() + "2026-10-12,Grant of £500,500,\n".encode("cp1252"), "Café"),
    ],
    ids=["UTF-8 after GBK", "Windows-1252 after UTF-8"],
)
def test_a_line_of_utf8_in_another_file_is_a_garbled_cell_and_guards_see_its_text(content, pasted):
    (text,) = texts_of(content)

    assert sum(map(is_garbled, text.split(","))) == 1
    assert any(pasted in searched for searched in searchable_texts(content))


def test_a_tie_is_reported_with_its_line_and_encodings():
    line, why = encoding_doubt(row("Children’s day").encode("gbk"))

    assert line == 2
    assert "GB18030" in why
    assert "Big5" in why


@pytest.mark.parametrize(("name", "hidden"), [("Johnson’s gift", "ohnson"), ("Gift from 王伟", "伟")])
def test_a_tie_quotes_no_name(name, hidden):
    content = row(name).encode("gbk")

    assert len(readings(content)) > 1
    assert hidden not in encoding_doubt(content).why


def test_a_stored_tie_in_common_gbk_keeps_that_reading():
    text = row("Children’s day")

    assert len(readings(text.encode("gbk"))) > 1
    assert decode_or_none(text.encode("gbk")) == text


@pytest.mark.parametrize(
    ("encoding", "old", "new", "written"),
    [
        ("cp1252", "Grant of £500", "Grant of £600", "cp1252"),
        ("cp1252", "Grant of £500", "Grant of £500 某某", "utf-8-sig"),
        ("gbk", "Children’s day", "Children’s party", "utf-8-sig"),
        ("utf-16", "水费", "电费", "utf-16"),
    ],
)
def test_a_file_keeps_its_encoding_if_it_can_be_read_back(encoding, old, new, written):
    assert encoded_like(row(new), row(old).encode(encoding)) == row(new).encode(written)


@pytest.mark.parametrize("damage", [b"", b"\xff\n"], ids=["whole", "damaged"])
@pytest.mark.parametrize("encoding", ["gb18030", "cp950"])
def test_the_privacy_scan_finds_a_patient_in_any_encoding(encoding, damage):
    text = f"{CHINESE_HEADER}\n2026-10-05,慰問癌症患者王小明,,300.00\n"
    kinds = {leak[-1] for leak in leaks("a.csv", text.encode())}

    assert kinds
    assert kinds <= {leak[-1] for leak in leaks("a.csv", text.encode(encoding) + damage)}


def test_the_privacy_scan_judges_every_reading_of_a_tie():
    text = row("Fête for Mary Johnson who has cancer")
    content = text.encode("cp1252")

    assert len(readings(content)) > 1
    assert set(leaks("a.csv", content)) == set(leaks("a.csv", text.encode())) != set()


@pytest.mark.parametrize(
    ("text", "name", "encoding"),
    [
        (f"{CHINESE_HEADER}\n2026-10-05,慰問王小明,,300\n", "王小明", "cp950"),
        (row("£5 for Zoë Müller"), "Zoë Müller", "cp1252"),
    ],
)
def test_a_purge_removes_a_name_and_leaves_the_file_readable(text, name, encoding):
    patterns = ValuePatterns.of([name])
    content = text.encode(encoding)

    assert patterns.occur_in(content)
    assert texts_of(patterns.removed_from(content)) == [text.replace(name, REMOVED)]
