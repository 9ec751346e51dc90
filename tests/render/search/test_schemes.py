"""A subsidy scheme's batches are added up only where no money can be counted twice."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from generator.core.values.batch_name import BatchKind, BatchName
from generator.core.values.list_commitment import commitment_of
from generator.core.values.period import Period
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, SALT_SUFFIX
from generator.read.registers.commitment_file import commitment_text, read_commitment
from generator.render.exports.summable_rows import summable_rows
from generator.render.search.answer_index import answers_file
from generator.render.search.scheme_answers import scheme_answers
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.posted_list import POSTED
from tests.support.pages.statements import subsidy_fact

HEAD = "编号,组,户主,数量,单位,标准,金额,备注\n"
NAME = "谭某卯"
YEAR = Period.parse("2026")
OVER = date(2026, 10, 30)
PAGE = "entitlement/elderly/"


def pay(county: SmallCounty, lists: dict[str, int], totals: dict[str, int] | None = None) -> SmallCounty:
    for stem, amount in lists.items():
        county.put_private(f"subsidy/{stem}.csv", f"{HEAD}001,一组,{NAME},,,,{amount},\n")
    for period, amount in (totals or {}).items():
        county.put(f"subsidy_totals/{period}.csv", f"补贴项目,户数,金额\n高龄津贴,6,{amount}\n")
    county.register(*(POSTED.replace("2026Q3--elderly", stem) for stem in lists))
    return county


def text_at(site, url: str) -> str:
    return "".join(Parsed(page_at(site, url).content).text.split())


@pytest.mark.parametrize(
    ("slug", "name"),
    [
        ("farmland", BatchName("farmland")),
        ("farmland-2", BatchName("farmland", label="2")),
        ("farmland-irrigation", BatchName("farmland-irrigation")),
        ("age-80", BatchName("age-80")),
        ("2", BatchName("", label="2")),
        ("xn--abc1", BatchName("xn--abc1")),
        ("recovered-land", BatchName("recovered-land")),
        ("recovered--2-xn--abc", BatchName("xn--abc", BatchKind.RECOVERED, "2")),
        ("supplementary--farmland", BatchName("farmland", BatchKind.SUPPLEMENTARY)),
    ],
)
def test_a_slug_states_scheme_kind_and_label(slug, name):
    assert BatchName.parse(slug, ["farmland", "age-80"]) == name
    assert name.slug == slug


@pytest.mark.parametrize(
    ("lists", "totals", "net"),
    [
        ({"2026Q3--elderly": 880, "2026Q3--elderly-2": 220}, {}, 1100),
        ({"2026Q3--elderly": 500, "2026-08--supplementary--elderly": 50}, {}, 550),
        ({"2026Q3--elderly": 500, "2026-08--recovered--elderly": 50}, {}, 450),
        ({"2026Q3--elderly": 500, "2026-08--elderly": 50}, {}, None),
        ({"2026-07--elderly": 200, "2026-08--elderly": -1}, {}, None),
        ({"2026-07--elderly": 200, "2026-08--elderly": 150}, {"2026Q3": 350}, 350),
        ({"2026Q3--elderly": 350}, {"2026Q3": 400}, None),
        ({"2026Q2--elderly": 350}, {"2026Q3": 350}, None),
        ({"2026Q3--elderly": 350}, {"2026Q2": 300, "2026Q3": 350}, 650),
        ({}, {"2026Q3": 350, "2026": 900}, None),
    ],
)
def test_a_year_has_a_total_only_if_each_payment_counts_once(county: SmallCounty, lists, totals, net):
    (scheme,) = pay(county, lists, totals).book().schemes
    total = scheme.total(YEAR)

    assert (total and total.net) == net


def test_page_and_search_say_which_months_a_total_covers(county: SmallCounty):
    pay(county, {"2026-04--elderly": 100, "2026-07--elderly": 200, "2026-08--elderly": 150})
    expected = ["2026年4月、7至8月的记录合计450元。", "2026年7至8月的记录合计350元。"]

    assert "".join(expected) in text_at(county.site(), PAGE)
    sentences = {
        answer.asked[0]: "".join(answer.sentence.split()) for answer in scheme_answers(county.book())
    }
    assert [sentences["2026年高龄津贴发了多少？"], sentences["2026年第三季度高龄津贴发了多少？"]] == expected


def test_search_does_not_pass_one_batch_off_as_the_whole_payment(county: SmallCounty):
    book = pay(county, {"2026Q3--elderly": 880, "2026Q3--elderly-2": 220}).book()
    first = next(entry for entry in json.loads(answers_file(book).content) if "880" in entry["sentence"])

    assert "1,100" in first["remarks"][0]


def test_a_committed_total_that_differs_is_shown_beside_the_list(county: SmallCounty):
    text = text_at(pay(county, {"2026Q3--elderly": 350}, {"2026Q3": 400}).site(), PAGE)

    assert "与名单不一致：2026年第三季度的名单合计350元400元" in text
    assert "750" not in text


def test_names_are_only_on_the_page_of_a_payment(county: SmallCounty):
    site = pay(county, {"2026-09--elderly": 200, "2026-09--recovered--elderly": 50}).site()

    assert [page.url for page in site.pages if NAME in page.content] == ["liuhe/subsidy/2026-09--elderly/"]
    assert [file.path for file in site.files if NAME.encode() in file.content] == []
    assert "发放200元，追回50元，扣除后150元" in text_at(site, PAGE)


def test_a_closed_list_leads_to_its_scheme_and_has_no_name_box(county: SmallCounty):
    page = page_at(pay(county, {"2026-09--elderly": 200}).site(OVER), "subsidy/2026-09--elderly/")

    assert f'{PAGE}"' in page.content
    assert "data-name-box" not in page.content


def test_a_closed_list_names_the_office_whose_number_it_shows(county: SmallCounty):
    pay(county, {"2026-09--elderly": 200})
    (office, *_others) = county.book(OVER).village.contacts

    text = text_at(county.site(OVER), "subsidy/2026-09--elderly/")

    assert f"请找{office.title}" in text
    assert office.phone in text


def test_a_scheme_with_only_totals_says_whom_to_ask_and_leads_to_the_others(county: SmallCounty):
    site = pay(county, {"2026Q3--farmland": 200}, {"2026Q3": 900}).site()

    assert "要查自己家的" in text_at(site, PAGE)
    assert 'farmland/"' in page_at(site, PAGE).content


def test_search_knows_a_list_s_total_from_its_rate(county: SmallCounty):
    county.put_private("subsidy/2026Q3--elderly.csv", f"{HEAD}001,一组,{NAME},3,月,50,150,\n")
    county.register(POSTED)

    entries = json.loads(answers_file(county.book()).content)
    (entry,) = (entry for entry in entries if entry.get("until"))

    assert entry["gives"]["granted"] == "figure"
    assert "每月 50 元" in entry["details"][entry["gives"]["rate"]].replace("\xa0", " ")


def test_home_gives_the_sum_of_both_batches(county: SmallCounty):
    fact, _when, url = subsidy_fact(
        pay(county, {"2026Q3--elderly": 880, "2026Q3--elderly-2": 220}).book(OVER)
    )

    assert ("".join(fact.split()), url) == ("高龄津贴共1,100元", f"liuhe/{PAGE}")


def test_the_calculator_uses_the_rate_of_the_regular_list(county: SmallCounty):
    county.put_private("subsidy/2026Q2--farmland.csv", f"{HEAD}001,一组,{NAME},4,亩,95,380,\n")
    county.put_private("subsidy/2026Q3--supplementary--farmland.csv", f"{HEAD}001,一组,{NAME},4,亩,5,20,\n")
    site = county.site()

    for url in ("entitlement/", "entitlement/farmland/"):
        assert "2026年第二季度名单上的标准每亩95元" in text_at(site, url)


def test_a_month_is_due_with_its_quarter_and_fulfils_it(county: SmallCounty):
    def third_quarter():
        obligations = county.book().checked_village.obligations
        return [
            obligation
            for obligation in obligations
            if obligation.item.name == "subsidy" and obligation.period.start.month == 7
        ]

    (missing,) = third_quarter()
    pay(county, {"2026-07--elderly": 200})

    assert [(obligation.period.text, obligation.due) for obligation in third_quarter()] == [
        ("2026-07", missing.due)
    ]


def test_a_recovery_is_exported_as_a_negative_amount(county: SmallCounty):
    (recovery,) = pay(county, {"2026-09--recovered--elderly": 50}).book().items["subsidy"]
    sealed = replace(
        recovery,
        private_list=recovery.private_list._replace(commitment=commitment_of(recovery.table, "00" * 32)),
    )

    assert [row[-3:] for _table, row in summable_rows(sealed)] == [(-50, "高龄津贴", "recovered")]


def test_home_says_that_a_recovery_is_deducted(county: SmallCounty):
    book = pay(county, {"2026-07--elderly": 300, "2026-07--recovered--elderly": 100}).book(OVER)

    assert "".join(subsidy_fact(book)[0].split()) == "高龄津贴（扣除追回）共200元"


def test_a_batch_is_complete_before_its_period_ends(county: SmallCounty):
    answers = answers_file(pay(county, {"2026-10--elderly": 321}).book()).content.decode()

    assert "321" in answers
    assert "未满一期" not in answers


def test_a_closed_batch_of_one_kind_of_aid_is_not_called_mixed(county: SmallCounty):
    county.put_private("welfare_list/2026-09--dibao.csv", f"编号,户主,类别,金额\n001,{NAME},低保,420\n")

    text = text_at(county.site(OVER), "welfare_list/2026-09--dibao/")

    assert "420" in text
    assert "各类救助" not in text


@pytest.mark.parametrize(("role", "is_shown"), [("制表人", False), ("会计", True)])
def test_a_footer_s_label_is_not_shown_as_a_job_title(county: SmallCounty, role, is_shown):
    cells = POSTED.split(",")
    cells[4] = role
    pay(county, {"2026Q3--elderly": 50}).register(",".join(cells))

    assert (f"{role}编制" in text_at(county.site(), "subsidy/2026Q3--elderly/")) == is_shown


@pytest.mark.parametrize("period", ["2026-07", "2026Q3"])
def test_a_recovery_alone_leaves_its_quarter_owed(county: SmallCounty, period):
    obligations = pay(county, {f"{period}--recovered--elderly": 50}).book().checked_village.obligations

    assert ("subsidy", "2026Q3") in [
        (obligation.item.name, obligation.period.text)
        for obligation in obligations
        if not obligation.resource
    ]


def pay_by_age(county: SmallCounty) -> SmallCounty:
    rates = zip("甲乙丙丁戊己庚辛壬癸子", [50] * 5 + [100] * 5 + [300], strict=True)
    rows = (f"{row:03},一组,谭某{name},1,月,{rate},{rate},\n" for row, (name, rate) in enumerate(rates, 1))
    county.put_private("subsidy/2026Q3--elderly.csv", HEAD + "".join(rows))
    return county


def test_a_scheme_shows_several_rates_but_none_that_points_to_a_person(county: SmallCounty):
    text = text_at(pay_by_age(county).site(OVER), PAGE)

    assert "每月50元" in text
    assert "每月100元" in text
    assert "300" not in text


def test_a_commitment_keeps_and_proves_the_usual_rates(county: SmallCounty):
    (resource,) = pay_by_age(county).book().items["subsidy"]
    salt = "00" * 32

    sealed = read_commitment(commitment_text(commitment_of(resource.table, salt)).encode(), "")

    assert sealed.rates == {"月": (50, 100)}
    stated = (sealed.rates, {}, {"月": (60,)})
    assert [replace(sealed, rates=statement).binds(resource.table, salt) for statement in stated] == [
        True,
        True,
        False,
    ]


def pay_without_unit(county: SmallCounty, rates: list[str], unit: str = "") -> SmallCounty:
    """Write a list in which the first five households have ``unit``, and the others have none."""
    rows = []
    for index, rate in enumerate(rates):
        name = "甲乙丙丁戊己庚辛壬癸子"[index]
        rows.append(
            f"{index + 1:03},一组,谭某{name},2,{unit if index < 5 else ''},{rate},{2 * Decimal(rate)},\n"
        )
    county.put_private("subsidy/2026Q3--elderly.csv", HEAD + "".join(rows))
    county.register(POSTED)
    return county


def test_a_rate_without_a_unit_outlasts_its_list_and_gets_no_unit(county: SmallCounty):
    (resource,) = pay_without_unit(county, ["96.5"] * 3).book().items["subsidy"]
    county.put(
        "subsidy/2026Q3--elderly.sealed.yaml", commitment_text(commitment_of(resource.table, "00" * 32))
    )
    (county.root / resource.path).unlink()
    book = county.book(OVER)
    site = county.site(OVER)

    assert "".join(subsidy_fact(book)[0].split()) == "高龄津贴标准96.50元"
    for url in (PAGE, "subsidy/2026Q3--elderly/", "entitlement/"):
        text = text_at(site, url)
        assert "96.50元" in text
        assert not [word for word in ("元/", "每96", "None", "按公布的标准算的") if word in text]


def test_a_list_on_display_shows_its_working_without_a_unit(county: SmallCounty):
    page = page_at(pay_without_unit(county, ["96.5"]).site(), "subsidy/2026Q3--elderly/")

    assert 'data-how="96.50元×2"' in page.content.replace(" ", "")


def test_several_rates_without_a_unit_are_kept_only_if_five_households_share_them(county: SmallCounty):
    (resource,) = pay_without_unit(county, ["50"] * 5 + ["100"] * 4).book().items["subsidy"]

    sealed = read_commitment(commitment_text(commitment_of(resource.table, "00" * 32)).encode(), "")

    assert (sealed.standard, sealed.rates) == ({}, {"": (50,)})


@pytest.mark.parametrize(
    ("rates", "unit", "released", "false"),
    [
        (["50"] * 5, "", {"standard": {}}, {"standard": {"": Decimal(60)}}),
        (["50"] * 5 + ["100"] * 5, "月", {"rates": {"月": (50,)}}, {"rates": {"月": (50,), "": (60,)}}),
    ],
)
def test_a_commitment_of_version_0_6_without_such_a_rate_still_binds(
    county: SmallCounty, rates, unit, released, false
):
    (resource,) = pay_without_unit(county, rates, unit).book().items["subsidy"]
    salt = "00" * 32
    new = commitment_of(resource.table, salt)
    old = replace(new, **released)

    assert old == new
    assert commitment_text(old) != commitment_text(new)
    assert [rule.binds(resource.table, salt) for rule in (new, old, replace(new, **false))] == [
        True,
        True,
        False,
    ]


def test_a_scheme_without_a_rate_mentions_none(county: SmallCounty):
    site = pay(county, {"2026Q3--elderly": 350}).site()

    assert "标准" not in text_at(site, PAGE).replace("县里的补贴标准", "") + page_at(site, PAGE).description
    assert "按公布的标准算的" not in text_at(site, "entitlement/")


@pytest.mark.parametrize(
    ("lists", "expected"),
    [
        ({"2026-06--elderly": 900, "2026-09--elderly-2": 200}, ["2026年9月，200元", "合计1,100元"]),
        ({"2026Q3--elderly": 900, "2026Q3--elderly-2": 200}, ["2026年第三季度，1,100元"]),
        ({"2026Q2--elderly": 900, "2026-06--elderly": 300, "2026-09--elderly": 200}, ["2026年还有其他名单"]),
    ],
)
def test_the_topic_s_page_adds_all_batches_or_says_that_there_are_more(county: SmallCounty, lists, expected):
    text = text_at(pay(county, lists).site(), "topics/welfare/")

    assert [words for words in expected if words not in text] == []


def test_a_missing_quarter_is_the_item_s_and_not_a_scheme_s(county: SmallCounty):
    text = text_at(pay(county, {"2026Q1--elderly": 900}).site(), "topics/welfare/")

    assert "补贴发放2026年第三季度" in text


def test_a_published_list_keeps_a_payment_that_equals_the_sum_of_the_others(county: SmallCounty):
    rows = "name,amount\nZhang Jia,100\nLi Yi,120\nWu Bing,220\n"
    county.put_private("subsidy/2026Q3--elderly.csv", f"{rows}Total,440\n")
    county.register(POSTED)
    salt = "00" * 32
    commitment = commitment_of(county.book().items["subsidy"][0].table, salt)
    county.put("subsidy/2026Q3--elderly" + COMMITMENT_SUFFIX, commitment_text(commitment))
    county.put_private("subsidy/2026Q3--elderly" + SALT_SUFFIX, f"{salt}\n")

    county.put_private("subsidy/2026Q3--elderly.csv", rows)

    assert "440" in text_at(county.site(), PAGE)


@pytest.mark.parametrize("is_list", [True, False])
def test_the_address_of_a_schemes_english_title_stays(county: SmallCounty, is_list: bool):
    pay(county, {"2026Q3--elderly": 500})
    if is_list:
        pay(county, {"2026Q2--old-age-allowance": 300})
    else:
        county.put("subsidy_totals/2026Q2.csv", "补贴项目,户数,金额\nOld-age allowance,6,300\n")
    site = county.site()

    assert page_at(site, "entitlement/old-age-allowance/").is_copy
    assert text_at(site, "entitlement/old-age-allowance/") == text_at(site, PAGE)
    assert "2026年第二季度" in text_at(site, PAGE)
