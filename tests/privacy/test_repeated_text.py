"""What the scan of a site skips as repeated hides no leak."""

from __future__ import annotations

import json
from itertools import product
from pathlib import Path

from generator.privacy.scan.scan_folder import scan_entries, scan_output, scan_path

MOBILE = "13912345670"


def leak_places(
    folder: Path, files: dict[str, str], offices: tuple[str, ...] = ()
) -> list[tuple[str, int | None]]:
    folder.mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / name).write_text(text, encoding="utf-8")
    leaks = scan_output(folder, offices=frozenset(offices), only_errors=True)
    return [(leak.file, leak.line) for leak in leaks]


def table(heading: str, *cells: str) -> str:
    rows = "".join(f"<tr><td>冉某戊</td><td>{cell}</td></tr>\n" for cell in cells)
    return "\n" * 30 + f"<table><thead><tr><th>姓名</th><th>{heading}</th></tr></thead>\n{rows}</table>\n"


def test_each_repeat_of_an_object_with_a_leak_is_reported_at_its_line(tmp_path: Path):
    objects = [{"name": "摘要"}, {"note": MOBILE}] * 3
    text = "[" + ",\n".join(json.dumps(entry, ensure_ascii=False) for entry in objects) + "]"

    assert leak_places(tmp_path, {"a.json": text}) == [("a.json", 2), ("a.json", 4), ("a.json", 6)]


def test_an_escaped_number_is_found_among_harmless_objects(tmp_path: Path):
    objects = [{"name": f"第{number}段"} for number in range(30)]
    objects[20] = {"note": f"{MOBILE[:3]}\n{MOBILE[3:7]}\n{MOBILE[7:]}"}
    objects[2] = {"name": "电话费"}
    text = "[" + ",\n".join(json.dumps(entry, ensure_ascii=False) for entry in objects) + "]"

    assert leak_places(tmp_path, {"a.json": text}) == [("a.json", 21)]


def test_a_source_with_an_office_s_number_is_scanned_again_for_other_offices(tmp_path: Path):
    named = [(tmp_path / name, name) for name in ("a.yaml", "b.yaml")]
    for number, (path, _name) in enumerate(named):
        path.write_text(f"序号: {number}\n电话: {MOBILE}\n", "utf-8")

    assert scan_entries(named, offices=frozenset({MOBILE})) == []
    assert [leak.file for leak in scan_entries(named)] == ["a.yaml", "b.yaml"]


def test_a_clean_source_is_scanned_again_once_it_changes(tmp_path: Path):
    (tmp_path / "a.txt").write_text("电话 无", "utf-8")
    assert list(scan_path(tmp_path)) == []

    (tmp_path / "a.txt").write_text(f"电话 {MOBILE}", "utf-8")
    assert [leak.kind for leak in scan_path(tmp_path)] == ["mobile"]


def test_a_repeated_row_is_judged_again_under_another_heading(tmp_path: Path):
    pages = {"a.html": table("数量", "87654321"), "b.html": table("电话", "87654321")}

    assert leak_places(tmp_path, pages) == [("b.html", 32)]


def test_a_heading_that_was_seen_before_still_names_the_column_of_a_leak(tmp_path: Path):
    leak_places(tmp_path, {"a.html": table("备注", "无"), "b.html": table("备注", "无", MOBILE)})

    assert [(leak.file, leak.line, leak.column) for leak in scan_output(tmp_path)] == [("b.html", 33, "备注")]


def test_a_number_that_one_scan_knew_as_an_office_is_a_leak_in_the_next(tmp_path: Path):
    page = {"a.html": f"<p>电话 {MOBILE}</p>"}

    assert [leak_places(tmp_path, page, (MOBILE,)), leak_places(tmp_path, page)] == [[], [("a.html", 1)]]


def test_the_site_scan_agrees_with_the_plain_scan_on_repeated_text(tmp_path: Path):
    values = ("无", "87654321", MOBILE, f"sha256:{'ab12' * 16}", f"sha256:{MOBILE}", "139****5670")
    for number, (key, value) in enumerate(product(("hash", "数量", "电话", MOBILE), values)):
        record = {"名称": "电话费", key: value, "rows": [value, {"hash": value}]}
        (tmp_path / f"{number}.json").write_text(json.dumps(record, ensure_ascii=False, indent=1), "utf-8")
        page = f'<p>第{number}页电话</p>{chr(10) * number}<p><a title="{value}">{key}</a></p>'
        (tmp_path / f"{number}.html").write_text(page, "utf-8")
    plain = list(scan_path(tmp_path))

    assert {leak.file.rpartition(".")[2] for leak in plain} == {"json", "html"}
    assert [scan_output(tmp_path), scan_output(tmp_path, only_errors=True)] == [plain, plain]


def test_attributes_and_the_text_around_them_are_each_judged_at_their_own_line(tmp_path: Path):
    cells = (
        '<b title="电话">无</b>',
        f'<b class="num" title="{MOBILE}" hidden>无</b>',
        f'<b title="电话">{MOBILE[:5]}</b><i title="电话">{MOBILE[5:]}</i>',
        f'<script title="电话" src="a.js"></script><b title="{MOBILE}">无</b>',
    )
    leak_places(tmp_path, {"a.html": table("备注", *cells)})

    assert [(leak.line, leak.column, leak.where) for leak in scan_output(tmp_path)] == [
        (33, None, "attribute:title"),
        (34, "备注", None),
        (35, None, "attribute:title"),
    ]


def test_a_number_that_runs_over_lines_is_found_below_an_unrelated_telling_word(tmp_path: Path):
    plain = "".join(f"<p>第{number}段</p>\n" for number in range(12))
    page = f"<p>电话</p>\n{plain}<p>{MOBILE[:3]}\n{MOBILE[3:7]}\n{MOBILE[7:]}</p>\n{plain}"

    assert leak_places(tmp_path, {"a.html": page}) == [("a.html", 14)]


def test_a_number_that_runs_over_lines_is_found_beside_another_suspicious_line(tmp_path: Path):
    plain = "".join(f"<p>第{number}段</p>\n" for number in range(24))
    page = (
        f"<p>电话</p>\n<p>村务</p>\n<p>{MOBILE[:3]}\n{MOBILE[3:7]}\n{MOBILE[7:]}</p>\n<p>身份证</p>\n{plain}"
    )

    assert leak_places(tmp_path, {"a.html": page}) == [("a.html", 3)]


def test_an_attribute_with_a_leak_is_reported_on_every_page_that_repeats_it(tmp_path: Path):
    harmless, leaking = '<b title="2 元×3 亩">无</b>', f'<b title="{MOBILE}">无</b>'
    pages = {
        "a.html": table("备注", harmless),
        "b.html": table("备注", f"甲{harmless}", f"甲{leaking}"),
        "c.html": table("备注", f"乙{leaking}", f"{harmless}{MOBILE}"),
    }

    assert leak_places(tmp_path, pages) == [("b.html", 33), ("c.html", 32), ("c.html", 33)]


def test_a_page_that_differs_from_a_clean_one_only_in_its_digits_is_judged_anew(tmp_path: Path):
    pages = {"a.html": table("备注", "00000000000"), "b.html": table("备注", MOBILE)}

    assert leak_places(tmp_path, pages) == [("b.html", 32)]


def test_digits_written_as_references_are_found_after_other_references_of_their_shape(tmp_path: Path):
    pages = {
        "a.html": table("备注", "&#39;" * len(MOBILE)),
        "b.html": table("备注", "".join(f"&#{ord(digit)};" for digit in MOBILE)),
    }

    assert leak_places(tmp_path, pages) == [("b.html", 32)]


def test_a_number_split_by_tags_is_found_although_each_part_was_harmless_before(tmp_path: Path):
    first, second, third = (f"<b>{group}</b>" for group in (MOBILE[:3], MOBILE[3:7], MOBILE[7:]))
    pages = {
        "a.html": table("备注", f"{first}甲", f"<b>甲</b>{second}", f"<b>甲</b>{third}"),
        "b.html": table("备注", first + second + third),
        "c.html": table("备注", f"{first}\n{MOBILE[3:7]}\n{third}", "电话"),
    }

    assert leak_places(tmp_path, pages) == [("b.html", 32), ("c.html", 32)]


def test_a_label_in_one_line_of_a_row_applies_to_the_cells_in_its_other_lines(tmp_path: Path):
    cells = "".join(f"<td>{text}</td>\n" for text in (f"电话 {MOBILE[:3]}", MOBILE[3:7], MOBILE[7:]))
    page = "\n" * 30 + f"<table>\n<tr>\n{cells}</tr>\n</table>\n"

    assert leak_places(tmp_path, {"a.html": page}) == [("a.html", 33), ("a.html", 34), ("a.html", 35)]
