"""A planted doubt or omission is printed, with the same figure and date, wherever its fact is."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from datetime import date
from html import unescape
from random import Random
from typing import NamedTuple

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.values.site import Site
from generator.publish.builder.summarise_village import summary_details
from generator.publish.expire_lists import write_commitment
from generator.render.data.village_data import VillageData
from generator.render.renderer import Renderer
from generator.render.village.poster_page import poster_html, poster_view
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary
from tests.support.git.reminders import log_as_published
from tests.support.languages import speak
from tests.support.pages.drawing import SmallCounty, draw, file_at, ledger, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.portal import drawn
from tests.support.pages.posted_list import LIST, POSTED
from tests.support.sample import ROOT

TODAY = date(2026, 10, 20)


class Planted(NamedTuple):
    """A record with a fault. Each pair has the Chinese and the English text that readers must get."""

    item: str
    stem: str
    category: str
    figure: tuple[str, str]
    when: tuple[str, str]
    doubt: tuple[str, str]
    # The figure as feeds have it, if they leave out names.
    nameless: tuple[str, str] | None = None
    # The figure on the poster, if that is another. A ledger's has the balance of each owner, and no total.
    posted: tuple[str, str] | None = None


def money(amount: int) -> tuple[str, str]:
    return f"{amount:,}元", f"¥{amount:,}"


def plant_in_ledger(county: SmallCounty, random: Random, variant: int) -> Planted:
    opening = random.randrange(3000, 9000)
    paid = random.randrange(100, 900)
    left = opening - paid
    august = [f"1,期初,村委会,银行,期初,,,{opening}"]
    september = ledger(
        f"1,上月结转,村委会,银行,上月结转,,,{opening}",
        f"5,购笔,村委会,银行,办公费,,10,{opening - 10}",
        f"6,购纸,村委会,银行,办公费,,{paid - 10},{left}",
    )
    doubt = ("可能少了几行", "rows may be missing")
    if variant != 1:
        september = september.replace(",,购笔", ",记-1,购笔").replace(",,购纸", ",记-4,购纸")
    if variant != 0:
        # A group's idle book is carried. Its remark must not displace the one on missing vouchers.
        idle = random.randrange(10, 99)
        august.append(f"1,期初,一组,银行,期初,,,{idle}")
        left += idle
    if variant == 1:
        doubt = money(idle)
    county.put("finance/2026-08.csv", ledger(*august).replace("2026-09", "2026-08"))
    county.put("finance/2026-09.csv", september)
    posted = (f"{opening - paid:,}",) * 2
    when = ("2026年9月", "September 2026")
    return Planted("finance", "2026-09", "finance", money(left), when, doubt, money(paid), posted)


def plant_in_subsidies(county: SmallCounty, random: Random, variant: int) -> Planted:
    total = random.randrange(3000, 9000)
    listed = random.randrange(100, 900)
    head = "补贴项目,户数,金额\n"
    county.put("subsidy_totals/2026Q3.csv", f"{head}耕地地力保护补贴,90,{total - 500}\n农机购置补贴,2,500\n")
    # A list without a scheme may hold money of the table, so no place may add it.
    stem = ("2026", "2026Q3", "2026-08")[variant]
    rows = f"编号,组,户主,数量,单位,标准,金额,备注\n001,一组,谭某卯,,,,{listed},\n"
    county.put_private(f"subsidy/{stem}.csv", rows)
    county.register(POSTED.replace("2026Q3--elderly", stem))
    doubt = money(listed)
    when = ("2026年第三季度", "2026 Q3")
    return Planted("subsidy_totals", "2026Q3", "welfare", money(total), when, doubt)


def plant_in_election(county: SmallCounty, random: Random, variant: int) -> Planted:
    more = random.randrange(360, 400)
    # The winner has fewer votes than the loser, too few votes, or as many votes as the loser.
    won, lost = ((more - 150, more), (more - 300, 20), (more - 20, more - 20))[variant]
    voted = 2 * won if variant == 2 else 700
    county.put(
        "election/2026-04-18.yaml",
        f"registered_voters: 800\nturnout: {voted}\nnote: As announced.\ncandidates:\n"
        f"- {{name: Alma, post: Chair, votes: {lost}, result: not elected}}\n"
        f"- {{name: Bertil, post: Chair, votes: {won}, result: elected}}\n",
    )
    doubt = (
        (f"{lost}票", f"with {lost} votes was not elected"),
        ("记录未显示", f"has {won} votes; the record does not show"),
        ("记录未显示", f"with {lost} votes tied"),
    )[variant]
    when = ("2026年4月18日", "18 April 2026")
    return Planted(
        "election", "2026-04-18", "election", ("Bertil", "Bertil"), when, doubt, ("1人当选", "1 elected")
    )


def plant_in_rules(county: SmallCounty, random: Random, variant: int) -> Planted:
    count = random.randrange(2, 6)
    articles = ", ".join(f"第{number}条 守约。" for number in range(1, count + 1))
    few = random.randrange(11, 40)
    present, in_favour = (few, few) if variant == 0 else (300, few)
    county.put(
        "village_rules/2026.yaml",
        f"名称: 村规民约\n通过日期: 2026-01-20\n条款: [{articles}]\n"
        f"表决: [{{会议: 村民会议, 日期: 2026-01-20, 应到: 400, 实到: {present}, 同意: {in_favour}}}]\n",
    )
    doubt = (f"{few}人", f"{few} in favour" if variant else f"{few} of 400")
    if variant == 2:
        county.put("village_rules/2027.yaml", "名称: 村规民约\n施行日期: 2027-03-01\n条款: [第一条 守约。]\n")
    figure = (f"共{count}条", f"({count} articles)")
    return Planted("village_rules", "2026", "rules", figure, ("2026年1月20日", "20 January 2026"), doubt)


def printed(village: VillageData, site: Site, planted: Planted) -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each place that prints the planted fact."""
    url = f"{planted.item}/{planted.stem}/"
    for name, page in (("record", url), ("home", ""), ("item", f"{planted.item}/")):
        yield name, Parsed(page_at(site, page).content).text
    yield "category", Parsed(page_at(site, f"topics/{planted.category}/").content).text
    [resource] = (resource for resource in village.items[planted.item] if resource.stem == planted.stem)
    poster = poster_html(poster_view(village, resource), Renderer(ROOT / "site_config" / "theme"), "a4")
    yield "poster", Parsed(poster).text
    for name, feed in (("feed", "feed.xml"), ("item's feed", f"{planted.item}/feed.xml")):
        [entry] = (line for line in file_at(site, feed).decode().splitlines() if f'href="{url}"' in line)
        yield name, unescape(entry)
    yield "description", page_at(site, url).description
    if planted.item == "finance":
        summary = VillageSummary(
            pack_summary(village.village, summary_details(village, site)), SummaryCache()
        )
        for name, group in (("county", "front"), ("township", "township yunxi")):
            yield name, Parsed(drawn(village.config, [summary], {}.get, group)).text


def expected_in(place: str, planted: Planted) -> list[tuple[str, str]]:
    """Return the figure, the date and the doubt as ``place`` must print them."""
    figure = planted.figure
    if place in ("feed", "item's feed", "description"):
        figure = planted.nameless or figure
    if place == "poster":
        figure = planted.posted or figure
    # The county and the township give the day up to which the books reach.
    when = ("9月30日", "30 Sep") if place in ("county", "township") else planted.when
    return [figure, when, planted.doubt]


def squeezed(text: str) -> str:
    return "".join(text.replace("\u2060", "").replace(".00", "").split())


@pytest.mark.slow
@pytest.mark.parametrize(("language", "seed"), [("zh", 0), ("en", 1), ("zh", 2)])
def test_every_place_has_the_figure_the_date_and_the_doubt(county: SmallCounty, language: str, seed: int):
    random = Random(seed)
    planters = (plant_in_ledger, plant_in_subsidies, plant_in_election, plant_in_rules)
    faults = [plant(county, random, (seed + 2 + turn) % 3) for turn, plant in enumerate(planters)]
    speak(county.root, "zh-Hans", "en")
    village = county.book(TODAY)
    side = int(language == "en")
    lacking = []

    with use_language(load_language(ROOT, "en") if side else None):
        site = draw(village)
        cards = json.loads(file_at(site, "search/answers.json"))
        for planted in faults:
            places = dict(printed(village, site, planted))
            figure = squeezed(planted.figure[side])
            matching = [card for card in cards if figure in squeezed(card["sentence"])]
            assert matching, f"search does not have {figure}"
            for card in matching:
                places[f"search: {card['asked'][0]}"] = json.dumps(card, ensure_ascii=False)
            for place, text in places.items():
                expected = [words[side] for words in expected_in(place, planted)]
                missing = [words for words in expected if squeezed(words) not in squeezed(text)]
                lacking += [(planted.item, place, words) for words in missing]

    assert not lacking, "\n".join(map(str, lacking))


TWICE = ("可能算重了", "may have been counted twice")
PAYEES = ("谭某卯", "欧阳某乙")


def plant_in_totals(county: SmallCounty, paid: int) -> dict[str, int]:
    """Enter a row twice in a table of totals. Return the figure of each page that prints one."""
    rows = f"高龄津贴,9,{paid}\n" * 2
    county.put("subsidy_totals/2026Q3.csv", f"补贴项目,户数,金额\n{rows}农机购置补贴,2,501\n")
    pages = dict.fromkeys(("", "entitlement/elderly/", "subsidy_totals/2026Q3/"), 2 * paid)
    return pages | {"topics/welfare/": 2 * paid + 501}


def plant_in_list(county: SmallCounty, paid: int) -> dict[str, int]:
    """Enter a household twice in a list, and seal it. Return the figure of each page that prints one."""
    names = (*PAYEES, PAYEES[0])
    rows = (f"{row:03},一组,{name},1,户,{paid},{paid},\n" for row, name in enumerate(names, start=1))
    county.put_private(
        "subsidy/2026Q3--elderly.csv", "编号,组,户主,数量,单位,标准,金额,备注\n" + "".join(rows)
    )
    county.register(POSTED)
    village = county.book(TODAY)
    write_commitment(village.config, village.village, village.items["subsidy"][0], lambda: "07" * 32)
    pages = ("", "entitlement/elderly/", "topics/welfare/", "subsidy/", "subsidy/2026Q3--elderly/")
    return dict.fromkeys(pages, 3 * paid)


def plant_in_one_of_several(county: SmallCounty, paid: int) -> dict[str, int]:
    """Plant the same fault in a year that has another list and another scheme."""
    county.put("subsidy_totals/2026Q2.csv", "补贴项目,户数,金额\n农机购置补贴,2,501\n")
    pages = plant_in_list(county, paid)
    county.put_private("subsidy/2026Q2--elderly.csv", LIST)
    county.register(POSTED, POSTED.replace("2026Q3", "2026Q2").replace("2026-10", "2026-07"))
    return pages | dict.fromkeys(("", "entitlement/elderly/", "topics/welfare/"), 3 * paid + 450)


@pytest.mark.slow
@pytest.mark.parametrize("plant", [plant_in_totals, plant_in_list, plant_in_one_of_several])
def test_every_total_of_a_scheme_has_the_doubt_about_its_record(
    county: SmallCounty, plant: Callable[[SmallCounty, int], dict[str, int]]
):
    speak(county.root, "zh-Hans", "en")
    figures = plant(county, 797)
    log_as_published(county.root)
    village = county.book(TODAY)
    lacking = []

    for side, language in enumerate((None, load_language(ROOT, "en"))):
        with use_language(language):
            site = draw(village)
        for url, figure in figures.items():
            text = squeezed(Parsed(page_at(site, url).content).text)
            lacking += [
                (url, amount) for amount in (money(figure)[side], TWICE[side]) if squeezed(amount) not in text
            ]
        cards = json.loads(file_at(site, "search/answers.json"))
        sums = [squeezed(money(figure)[side]) for figure in figures.values()]
        matching = [card for card in cards if any(amount in squeezed(card["sentence"]) for amount in sums)]
        assert any("entitlement/elderly/" in json.dumps(card) for card in matching)
        lacking += [card["asked"] for card in matching if TWICE[side] not in "".join(card.get("remarks", ()))]

    assert not lacking, "\n".join(map(str, lacking))


@pytest.mark.slow
@pytest.mark.parametrize(
    "ending",
    ["谭某卯,1,户,60,60", "冉丙,1,户,80,80\n004,一组,Alma,,,,210\n,,合计,,,,420"],
    ids=["a duplicate", "a possible total"],
)
def test_a_list_s_doubt_outlasts_its_rows_and_names_nobody(county: SmallCounty, ending: str):
    rows = f"001,一组,谭某卯,1,户,60,60\n002,一组,欧阳某乙,1,户,70,70\n003,一组,{ending}\n"
    county.put_private("subsidy/2026Q3--elderly.csv", f"编号,组,户主,数量,单位,标准,金额\n{rows}")
    county.register(POSTED)
    village = county.book(TODAY)
    [resource] = village.items["subsidy"]
    sealed = write_commitment(village.config, village.village, resource, lambda: "07" * 32)
    log_as_published(county.root)
    over = date(2026, 11, 20)

    with_rows = {page.url: page.content for page in county.site(over).pages}
    (county.root / resource.path).unlink()
    without_rows = {page.url: page.content for page in county.site(over).pages}

    assert without_rows == with_rows
    assert "可能算重了" in without_rows["liuhe/entitlement/elderly/"]
    assert sealed is not None
    public = "".join((*without_rows.values(), (county.root / sealed.path).read_text(encoding="utf-8")))
    assert not [name for name in PAYEES if name in public]
