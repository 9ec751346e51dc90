"""Rules in Markdown or plain text keep their text, their numbers and their own dates."""

from __future__ import annotations

import random

import pytest

from generator.compare.changes.rows.file_diff import compare_versions
from generator.read.documents.document_file import read_document, read_published_document
from generator.read.folders.source_file import read_bytes
from generator.read.legacy.exact_keys import with_exact_keys
from generator.read.record_path import parse_record_path
from generator.read.tables.table_reader import TableReader
from generator.render.data.lookups.articles import read_articles
from tests.support.counties import sample_config


def read(text: str, suffix: str = "md", reader=read_document):
    item = sample_config().catalogue.versions["village_rules"][-1]
    parts = {part: TableReader(schema) for part, schema in item.parts.items()}
    return reader(text.encode(), f"2026.{suffix}", TableReader(item.schema), parts)


def outline(parts) -> str:
    """Return the articles as in "#heading [label]paragraph/paragraph"."""
    pieces = []
    for article in read_articles(parts["条款"]):
        pieces += [f"#{heading}" for heading in article.opens]
        pieces.append(f"[{article.label}]" + "/".join(filter(None, (article.title, *article.texts))))
    return " ".join(pieces)


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("1.18岁参会。\n2.拴狗。\n3.70岁免交。", "[1.]18岁参会。 [2.]拴狗。 [3.]70岁免交。"),
        ("1. 扫路。\n1. 拴狗。", "[1.]扫路。 [2.]拴狗。"),
        ("一、扫路。\n2、拴狗。\n三、防火。", "[一、]扫路。 [2、]拴狗。 [三、]防火。"),
        ("1 卫生\n1.1 扫路。\n2 安全\n2.1 防火。", "#1 卫生 [1.1]扫路。 #2 安全 [2.1]防火。"),
        (
            "第一条 扫路。\n第一条之一 拴狗。\n第二条 防火。",
            "[第一条]扫路。 [第一条之一]拴狗。 [第二条]防火。",
        ),
        ("第一条 扫路。第二条 拴狗。第三条 防火。", "[第一条]扫路。 [第二条]拴狗。 [第三条]防火。"),
        (
            "第一章总则第一条守约。第二章卫生第二条扫路。",
            "#第一章总则 [第一条]守约。 #第二章卫生 [第二条]扫路。",
        ),
        ("第一条 扫路。\n本约于2026年3月1日通过。", "[第一条]扫路。 []本约于2026年3月1日通过。"),
        (
            "第一条 扫路。\n西村村委会\n2026年3月1日\n附件：办法\n第一条 从简。",
            "[第一条]扫路。 []西村村委会/2026年3月1日 #附件：办法 [第一条]从简。",
        ),
        ("全体村民：\n敬老人。", "[]敬老人。"),
        ("总则\n=======\n第一条 扫路。\n---", "#总则 [第一条]扫路。"),
    ],
)
def test_articles_appear_under_their_own_numbers(text: str, shown: str):
    _head, parts, findings = read(f"# 公约\n\n{text}")

    assert (outline(parts), findings) == (shown, [])


@pytest.mark.parametrize(
    "lines",
    [("一、二组共用水渠。", "各家扫路。", "养狗拴绳。"), ("一要扫路。", "二要拴狗。", "三要防火。")],
)
def test_labels_that_form_no_run_are_shown_as_written_with_one_warning(lines: tuple[str, ...]):
    _head, parts, findings = read("\n".join(("公约", *lines)), "txt")

    assert outline(parts) == " ".join(f"[]{line}" for line in lines)
    assert [(finding.code, finding.is_error) for finding in findings] == [("numbering-unclear", False)]


@pytest.mark.parametrize("line", ["<!--", ">>>>>>> main"])
def test_published_rules_that_meet_a_new_error_keep_their_articles(line: str):
    _head, parts, findings = read(f"第一条 扫路。\n第二条 拴狗。\n{line}", reader=read_published_document)

    assert len(parts["条款"]) == 2
    assert [finding.is_error for finding in findings] == [False]


def test_published_rules_with_long_links_stay_readable():
    preamble = "见[a]。" * 20
    text = f"# 公约\n\n{preamble}\n\n第一条 扫路。\n\n[a]: https://example.org/{'x' * 100}"

    head, _parts, findings = read(text, reader=read_published_document)

    assert (head.texts["序言"], findings) == ([preamble], [])


def test_a_title_that_runs_into_the_first_chapter_does_not_hide_an_article():
    parts = read("西村合作社章程第一章总则第一条守约。\n第二条扫路。")[1]

    assert outline(parts).endswith("#第一章总则 [第一条]守约。 [第二条]扫路。")


@pytest.mark.parametrize(("key", "day"), [("修订日期", "2026-05-18"), ("下次修订", "2021-05-06")])
def test_yaml_rules_are_dated_by_their_amendment(key: str, day: str):
    head = read(f"通过日期: 2021-05-06\n{key}: 2026年5月18日\n条款: [扫路。]", "yaml")[0]

    assert list(head.texts["通过日期"]) == [day]


@pytest.mark.parametrize("end", ["", "\t"])
def test_a_pasted_table_keeps_each_figure_in_its_column(end: str):
    text = f"一、\t积分如下。\n序号\t事项\t加分\t扣分\n1\t扫路\t5{end}\n2\t烧荒\t\t3\n二、\t拴狗。"

    first, second = read_articles(read(text, "txt")[1]["条款"])

    rows = first.blocks[-1].rows[1:]
    assert [row.texts for row in rows] == [
        ("1", "扫路", "5", ""),
        ("2", "烧荒", "", "3"),
    ]
    assert second.texts == ("拴狗。",)


def test_a_subtitle_belongs_to_the_preamble():
    head, parts, _findings = read("村规民约\n三字经\n\n敬老人 爱儿郎\n邻里间 多相帮", "txt")

    assert outline(parts) == "[]敬老人 爱儿郎 []邻里间 多相帮"
    assert list(head.texts["序言"]) == ["三字经"]


def test_deeply_nested_text_is_kept():
    shown = outline(read("第一条 守约。\n" + "- " * 30 + "扫路。\n\n第二条 拴狗。")[1])

    assert shown.endswith("扫路。 [第二条]拴狗。")


@pytest.mark.parametrize(
    ("line", "dates"),
    [
        ("修订日期：2026年6月8日", ["2026-06-08", ""]),
        ("（2026年修订）", ["", ""]),
        ("根据《组织法》（2018年12月29日修正），订立本约。", ["2018-03-06", "2018-04-01"]),
    ],
)
def test_an_amended_text_is_dated_by_its_amendment_or_not_at_all(line: str, dates: list[str]):
    head = read(f"# 公约\n2018年3月6日村民会议通过\n{line}\n第一条 本约自2018年4月1日起施行。")[0]

    assert [*head.texts["通过日期"], *head.texts["施行日期"]] == dates


@pytest.mark.parametrize("marker", ["<<<<<<< HEAD", "=======", ">>>>>>> main", "||||||| base"])
def test_any_one_conflict_marker_is_an_error(marker: str):
    findings = read(f"第一条 交20元。\n{marker}\n第一条 交50元。")[2]

    assert [(finding.code, finding.place.line) for finding in findings] == [("row-unmerged", 2)]


@pytest.mark.parametrize("at", [3, 9, 11])
def test_rewrapping_is_not_a_change(at: int):
    suffix = "txt"
    text = "各家门前的路自己扫。垃圾分好，放进桶。不烧荒。"
    subject = parse_record_path(f"content/dong/xi/village_rules/2026.{suffix}", sample_config())
    before = f"第一条 {text}\n第二条 拴狗。"
    after = before.replace(text, f"{text[:at]}\n{text[at:]}")

    assert not compare_versions(before.encode(), after.encode(), subject)


@pytest.mark.parametrize("suffix", ["md", "txt"])
def test_a_file_above_two_megabytes_is_refused_unread(tmp_path, suffix: str):
    file = tmp_path / f"2026.{suffix}"
    file.write_bytes(b"a" * (2 * 1024 * 1024 + 1))

    assert read_bytes(str(file), file.name).code == "file-too-large"


CHINESE = "一二三四五六七八九"
STYLES = [
    *(
        [form.format(numeral) for numeral in numerals]
        for form in ("第{}条", "第{}條", "{}、", "{}.", "（{}）", "{})", "{}条", "{}", "第{}，")
        for numerals in (CHINESE, "123456789", "１２３４５６７８９")
    ),
    list("①②③④⑤⑥⑦⑧⑨"),
    [f"1.{number}" for number in range(1, 10)],
]
SENTENCES = (
    "门前的路，各家自己扫。",
    "70岁以上，免交卫生费。",
    "烧荒的，依照第二条处理。",
    "養狗，繩長不過1.5米。",
)


def random_rules(rng: random.Random) -> tuple[str, list[tuple[str, str]]]:
    """Return a text, and the label and words of each of its articles."""
    style = rng.choice(STYLES)
    points = rng.choice((["⑴", "⑵"], ["   a)", "   b)"]))
    width = rng.randint(14, 40)
    paragraphs = ["村规民约", "为管好村子，订立本约。"]
    articles = []
    chapters = rng.choice(([""], ["第一章 总则", "第二章 卫生"], ["总则", "卫生"], ["", "附件"]))
    number = 0
    for chapter in chapters:
        paragraphs.append(chapter)
        number = rng.choice((0, number))
        for step in rng.choice(((1, 1), (1, 1, 1), (1, 1, 2))):
            number += step
            words = "".join(rng.choices(SENTENCES, k=rng.randint(1, 4)))
            line = f"{style[number - 1]} {words}"
            paragraphs.append("\n".join(line[at : at + width] for at in range(0, len(line), width)))
            own_points = [f"{point}照办。" for point in points] * rng.randint(0, 1)
            paragraphs += own_points
            articles.append((style[number - 1], words + "".join(map(str.strip, own_points))))
    return rng.choice(("\n", "\n\n", "\r\n")).join(paragraphs), articles


@pytest.mark.slow
def test_random_rules_have_every_article_under_its_own_number():
    rng = random.Random(1)
    for _round in range(150):
        text, written = random_rules(rng)

        _head, parts, findings = read(text, rng.choice(("md", "txt")))

        shown = [
            (article.label, article.title + "".join(article.texts))
            for article in read_articles(parts["条款"])
        ]
        assert (shown, findings) == (written, []), text


@pytest.mark.parametrize(("pair", "kept"), [("处理: 送派出所", "/处理：送派出所"), ("负责人: 甲春", "")])
def test_a_short_value_stays_in_its_article_unless_it_is_personal(pair: str, kept: str):
    parts = read(f"条款:\n- {{内容: 禁渔。, {pair}}}", "yaml")[1]

    assert outline(parts) == f"[第一条]禁渔。{kept}"


def test_a_start_that_has_a_date_among_other_words_is_refused():
    _head, _parts, findings = read("施行日期: 2027年春节以后\n条款: [扫路。]", "yaml")

    assert [finding.code for finding in findings] == ["cell-type"]


@pytest.mark.parametrize(
    ("entries", "shown"),
    [
        (
            "{卫生: [第一条 扫路。, 第二条 拴狗。], 附则: [由村里解释。]}",
            "#卫生 [第一条]扫路。 [第二条]拴狗。 #附则 []由村里解释。",
        ),
        (
            "[卫生: [1.扫路。], 牲畜: [2.照价赔偿: [包谷2元, 烤烟5元]]]",
            "#卫生 [1.]扫路。 #牲畜 [2.]照价赔偿：/包谷2元/烤烟5元",
        ),
    ],
)
def test_a_list_that_its_author_numbered_gets_no_number_of_ours(entries: str, shown: str):
    _head, parts, findings = read(f"条款: {entries}", "yaml")

    assert (outline(parts), findings) == (shown, [])


def test_a_list_whose_numbers_form_no_run_is_shown_as_written():
    _head, parts, findings = read("条款: {一、卫生: 扫路。, 二、治安: [不打架。], 三、附则: 试行。}", "yaml")

    assert outline(parts) == "[]一、卫生：扫路。 #二、治安 []不打架。 []三、附则：试行。"
    assert [finding.code for finding in findings] == ["numbering-unclear"]


def test_bare_figures_beside_a_count_of_households_are_not_published_as_people():
    head, parts, findings = read("通过日期: 2026-03-08\n实到: 371户\n同意: 362\n条款: [扫路。]", "yaml")

    assert (head.texts["备注"], findings) == (["实到：371户\n同意：362"], [])
    assert not len(parts.get("表决", ()))


def test_a_text_that_a_later_vote_extended_is_not_dated_by_its_first_start():
    text = (
        "第一条 扫路。\n\n第二条 本约经2023年9月17日村民会议通过，自2023年10月1日起实施。\n\n"
        "补充条款\n\n（2026年8月23日村民会议通过）\n\n一、拴狗。"
    )

    assert read(text)[0].texts["施行日期"] == [""]


def test_an_undated_vote_is_not_given_the_date_of_an_amendment():
    text = "通过日期: 2020-10-12\n修订日期: 2026-06-15\n会议: 村民会议\n同意: 688\n条款: [扫路。]"

    head, parts, findings = read(text, "yaml")

    assert (head.texts["备注"], findings) == (["会议：村民会议\n同意：688"], [])
    assert not len(parts.get("表决", ()))


def read_as_released(content: bytes, file: str, head: TableReader, parts: dict[str, TableReader]):
    return read_document(content, file, with_exact_keys(head), parts)


@pytest.mark.parametrize(
    ("above", "anchor"),
    [
        ("第一条 扫路。\n\n第一条 防火。\n\n[1]: https://example.org/a", "a4"),
        ("爱国家，守法纪\n\n敬老人，睦邻里\n\n|项目|标准|\n|-|-|\n|水|2|", "a5"),
    ],
)
def test_a_published_passage_keeps_its_anchor(above: str, anchor: str):
    # The expected anchors are those that version 0.5 gives these texts.
    _head, parts, _findings = read(f"# 村规民约\n\n{above}\n\n养狗要拴。", reader=read_as_released)

    assert read_articles(parts["条款"])[-1].anchor == anchor


def test_published_prose_gains_no_values_and_no_errors():
    text = "# 村规民约\n\n通过日期：2026年2月30日\n\n实到：35\n\n第一条 扫路。"

    _head, parts, findings = read(text, reader=read_as_released)

    assert (len(parts["表决"]), findings) == (0, [])


def test_a_passage_in_yaml_keeps_its_anchor():
    _head, parts, _findings = read("条款: |\n 门前要扫。\n\n <br>\n\n <br>\n\n 养狗要拴。", "yaml")

    assert [article.anchor for article in read_articles(parts["条款"])] == ["a1", "a4"]


@pytest.mark.parametrize(
    ("opening", "closing", "start"),
    [("为建设家园，经2026年8月2日户代表表决，订立本约。", "", "2026-10-01"), ("本稿尚待村民表决。", "", "")],
)
def test_only_a_pending_or_later_vote_puts_the_start_in_doubt(opening: str, closing: str, start: str):
    head = read(f"公约\n{opening}\n1、扫路。\n2、拴狗。\n本约自2026年10月1日起施行{closing}。", "txt")[0]

    assert list(head.texts["施行日期"]) == [start]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("SECTION I. NOISE, LIGHTS, GRILLS:", "SECTION II. PETS:"),
        ("Noise, lights and grills", "Pets, poultry and bees"),
    ],
)
def test_sections_keep_their_articles_whatever_their_punctuation(first: str, second: str):
    text = f"Village rules\n\n{first}\n1. Be quiet.\n2. No glare.\n{second}\n1. Two dogs.\n2. No hives.\n"

    _head, parts, *_rest = read(text, "txt")

    assert outline(parts) == f"#{first} [1.]Be quiet. [2.]No glare. #{second} [1.]Two dogs. [2.]No hives."


@pytest.mark.parametrize(
    "text",
    [
        "1. Be kind.\n2. Owners of dogs must at all times\n   make sure that they\n   1. sit\n   2. stay\n",
        "1. Be kind.\n\nEvery household pays its share.\nThe share depends on\n1. its size.\n2. its land.\n",
    ],
)
def test_half_a_sentence_above_a_list_is_not_a_heading(text: str):
    _head, parts, *_rest = read(f"# Village rules\n\n{text}")

    assert "#" not in outline(parts)


@pytest.mark.parametrize(
    ("articles", "texts"),
    [
        ("[Do not dump rubbish, ash or stones.]", ["Do not dump rubbish, ash or stones."]),
        ("[The fine is 1,000 yuan., Be kind.]", ["The fine is 1,000 yuan.", "Be kind."]),
        ("[No litter, No noise]", ["No litter", "No noise"]),
    ],
)
def test_a_comma_inside_yaml_brackets_does_not_split_a_sentence(articles: str, texts: list[str]):
    _head, parts, *_rest = read(f"articles: {articles}\n", "yaml")

    assert [article.texts[0] for article in read_articles(parts["条款"])] == texts
