"""The worklist of a large county: its order, its pages, and the villages to visit."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.find_flags import VillageFlags, red_flags_of
from generator.audit.flags.flag_log import (
    FlagLog,
    GoneFlag,
    Step,
    StepKind,
    parse_flag_log,
    with_step,
)
from generator.audit.flags.lot_seed import lot_seed
from generator.audit.flags.spot_check import SpotCheck
from generator.audit.pages.visits import next_visits
from generator.audit.pages.worklist import Worklist, gather_worklist
from generator.audit.pages.worklist_addresses import Addresses, Selection
from generator.audit.pages.worklist_pages import WorklistPages
from generator.core.values.flag import Flag, FlaggedRow, NotCompared
from generator.core.values.village import Township, Village
from generator.read.folders.find_files import County
from generator.render.renderer import Renderer
from generator.render.templating.built_in_templates import TEMPLATES
from tests.support.counties import sample_config
from tests.support.git.repositories import Repo, left_alone
from tests.support.pages.parsing import Parsed

DAY = date(2026, 11, 10)
RENDERER = Renderer(TEMPLATES)


def large_worklist() -> Worklist:
    """Return 300 villages with a flag of 100 元 times their number; one has no ledger, one is unread."""
    config = sample_config()
    rule = next(iter(red_flags_of(config)))
    townships = tuple(Township(f"t{n}", f"第{n}镇", "999901000000") for n in range(5))
    villages = tuple(
        Village(f"v{n}", f"第{n}村", "", "village", f"t{n % 5}", f"t{n % 5}/v{n}") for n in range(300)
    )
    lacking = [NotCompared(rule, "v0", "", lacks=title) for title in ("<i>合同", "名册")]
    unseen = VillageFlags(
        (), (NotCompared(rule, "v0", "没有账"), *lacking), spot_check=SpotCheck("另有 3 笔", ("<i>第 4 行",))
    )
    examined = {"v0": ExaminedVillage(unseen, FlagLog(), None)}
    for n in range(2, 300):
        row = FlaggedRow(
            f"v{n}", "finance", "2026-10", "账.csv", 3, "2", "十月的账", "a", (("摘要", "<i>修路"),)
        )
        flag = Flag(rule, f"v{n}", "", date(2026, 10, 9), Decimal(100 * n), "<i>两笔", (row,))
        kinds = {299: [StepKind.CLOSE], 298: [StepKind.ASK], 50: [StepKind.ASK, StepKind.ANSWER]}.get(n, [])
        steps = tuple(Step.on(flag, kind, date(2026, 10, 18), "审计", "<i>看过") for kind in kinds)
        log = FlagLog({flag.id: steps} if steps else {})
        examined[f"v{n}"] = ExaminedVillage(VillageFlags((flag,)), log, date(2026, 10, 31))
    return gather_worklist(config, County(townships, villages, ()), examined, DAY, "seed")


def pages_of(worklist: Worklist) -> WorklistPages:
    return WorklistPages(worklist, Addresses(), RENDERER)


def test_the_list_begins_with_most_money_and_each_township_lists_all_of_its_own():
    pages = pages_of(large_worklist())

    first, last = (Parsed(pages.listing(Selection(page=number)).content) for number in (1, 5))
    listings = [
        pages.listing(selection).content
        for selection in pages.selections(Selection(township="t0"))
        if not selection.state
    ]

    assert first.texts("h1") == ["全县 297 件事还没问清"]
    assert first.text.index("29,800") < first.text.index("29,700") < first.text.index("最近办结的")
    assert "问了 23 天，超过 15 天" in first.text
    assert "有 1 个村这次没有查成" in first.text
    assert "金额更小的还有 97 件" in last.text
    assert [content.count('<section class="wl-flag">') for content in listings] == [40, 19]
    assert first.texts("i") == []


def test_the_seed_is_the_last_commit_of_the_lists_before_the_quarter(tmp_path: Path):
    lists, sample = Repo(tmp_path / "lists"), sample_config()
    config = replace(sample, settings=replace(sample.settings, private_content=lists.root))
    for day in ("2026-06-01", "2026-09-20", "2026-10-02"):
        command = ["git", "-C", str(lists.root), "commit", "--quiet", "--allow-empty", "--message", day]
        subprocess.run(
            command, env=left_alone() | {"GIT_COMMITTER_DATE": f"{day}T12:00:00+08:00"}, check=True
        )

    assert lot_seed(config, DAY) == lists.git("rev-parse", "HEAD^")
    assert (lot_seed(config, date(2026, 7, 1)), lot_seed(sample, DAY)) == ("", "")


def test_the_reason_for_a_visit_counts_all_that_is_not_closed_in_the_village():
    worklist = large_worklist()
    question = worklist.questions[2]
    first, *_others = next_visits(worklist, [question.village], [question] * 12)
    title = worklist.rules[question.flag.name].title
    assert first.reason.startswith(f"共 12 件事没有办结。先看「{title}」（涉及 29,700.00 元），还没问。")


def test_a_flag_that_opened_again_is_nowhere_called_unasked():
    worklist = large_worklist()
    closed = worklist.questions[0]
    status = FlagLog(
        {closed.flag.id: tuple(replace(step, digest="old") for step in closed.status.steps)}
    ).status(closed.flag)
    pages = pages_of(replace(worklist, questions=[closed._replace(status=status)]))

    text = Parsed(pages.listing(Selection()).content).text

    assert text.count("办结过，重新打开") == 2
    assert "还没问。" not in text
    assert "还没问或重新打开" in text


def test_a_question_that_vanished_unanswered_stays_in_its_tab_and_on_the_visit_sheet():
    asked = Step("abc", StepKind.ASK, DAY, matter="修路付了两次")
    closed = GoneFlag("def", (Step("def", StepKind.CLOSE, DAY, matter="买树"),))
    gone = {"v2": [GoneFlag("abc", (asked,)), closed], "v297": [GoneFlag("abc", (asked,))]}
    pages = pages_of(replace(large_worklist(), gone=gone))

    tab, sheet = (
        Parsed(page.content) for page in (pages.listing(Selection(state="asked")), pages.visit_sheet(""))
    )
    reasons = {visit.village.slug: visit.reason for visit in pages.visits("")}

    assert tab.texts("b")[2] == "3"
    assert tab.text.count("修路付了两次") == 2
    assert Selection(township="t2", state="asked") in pages.selections(Selection(township="t2"))
    assert reasons["v2"] == "问过的 1 件事这次没有列出，还没有办结。"
    assert reasons["v297"].startswith("共 2 件事没有办结。")
    assert sheet.text.count("修路付了两次") == 2
    assert "买树" not in sheet.text


def test_the_list_of_rules_counts_closed_flags_whose_rows_were_put_right():
    worklist = large_worklist()
    flag = worklist.questions[0].flag
    content = with_step(b"", Step.on(flag, StepKind.CLOSE, DAY, "审计", "已退回"))
    content = with_step(content, Step("abc", StepKind.CLOSE, DAY, text="已补记"))
    pages = pages_of(replace(worklist, questions=[], gone={"v2": parse_flag_log(content).gone([])}))

    listed = Parsed(pages.rule().content)

    assert listed.texts("td")[1:4] == ["1", "1", "1"]
    assert "另有 1 件问过、现在没有列出，其中已办结 1 件；没有记下是哪条规则" in listed.text
    assert "其中已办结 1 件" in Parsed(pages.rule(flag.name).content).text


def test_a_flagged_row_has_separators_and_links_to_its_public_page():
    config = sample_config()
    config = replace(config, settings=replace(config.settings, site_url="https://cunwu.example"))
    village = Village("v", "甲村", "", "village", "t", "t/v")
    cells = (("凭证号", "1001"), ("支出", "9800.00"))
    row = FlaggedRow("v", "finance", "2026-10", "账.csv", 3, "2", "十月的账", "a", cells, is_in_table=True)
    flag = Flag("split-spending", "v", "", DAY, Decimal(1), "两笔", (row,))
    examined = {"v": ExaminedVillage(VillageFlags((flag,)), FlagLog(), DAY)}
    worklist = gather_worklist(config, County((), (village,), ()), examined, DAY, "")

    page = Parsed(pages_of(worklist).village(village).content)

    assert {"1001", "9,800.00"} <= set(page.texts("dd"))
    assert "https://cunwu.example/v/finance/2026-10/" in page.values("href")
