"""Two states of a village are compared by what their records mean."""

from __future__ import annotations

from collections.abc import Mapping

import pytest

from generator.compare.changes.amounts import changes_counts, has_uncounted_figures
from generator.compare.changes.compare_village import VillageChanges, compare_village
from generator.compare.changes.disclosure import for_public
from generator.compare.changes.meanings import Meaning
from generator.compare.changes.record_change import ChangeKind
from generator.compare.changes.rows.redaction import WITHHELD
from generator.compare.changes.snapshot_states import SnapshotStates
from generator.compare.changes.snapshots import Snapshot
from generator.compare.diff.meaning_phrases import meaning_lines
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.language import translate_message
from generator.core.values.period import Period
from generator.core.values.village import Village
from tests.support.chinese_sample import chinese_sample

VILLAGE = Village("xi", "西村", "999901201000", "village", "dong", "dong/xi")
MONTH = "finance/2026-10.csv"
HEAD = "日期,摘要,收入,支出,结余\n"
BANK = HEAD + "2026-10-01,上月结转,,,52000\n2026-10-08,鱼塘租金,8000,,\n2026-10-20,修水渠,,3200,\n"
CASH = HEAD + "2026-10-01,上月结转,,,1900\n2026-10-09,扫帚,,60,\n"
BOTH = """日期,账户,摘要,收入,支出,结余
2026-10-01,银行,上月结转,,,52000
2026-10-01,现金,上月结转,,,1900
2026-10-08,银行,鱼塘租金,8000,,
2026-10-09,现金,扫帚,,60,
2026-10-20,银行,修水渠,,3200,
"""
SPLIT = {"finance/2026-10 银行.csv": BANK, "finance/2026-10 现金.csv": CASH}
GROUP = "finance/2026-10 二组.csv"
RULES = "# 村规民约\n\n1. 不得乱倒垃圾。\n2. 村民可以：\n   - 放羊，但不得：\n     - 烧秸秆\n     - 砍树\n"


@pytest.fixture(scope="module")
def config() -> CountyConfig:
    return load_config(chinese_sample())


def compared(config: CountyConfig, before: Mapping[str, str], after: Mapping[str, str]) -> VillageChanges:
    """Return the changes between two sets of the village's files."""
    snapshots = []
    for files in (before, after):
        texts = {f"content/dong/xi/{name}": text for name, text in files.items()}
        contents = {path: text.encode() for path, text in texts.items()}
        snapshots.append(Snapshot("", texts, contents.get))
    (states,) = SnapshotStates(snapshots[0], snapshots[1], config).of_villages([VILLAGE])
    return compare_village(*states)


def meanings(changes: VillageChanges) -> list[Meaning]:
    return [meaning for change in changes.records for meaning in change.meanings]


def named(changes: VillageChanges) -> list[tuple[str, ...]]:
    return [(type(meaning).__name__, *meaning.names) for meaning in meanings(changes)]


def kinds(changes: VillageChanges) -> set[ChangeKind]:
    return {change.kind for change in changes.records}


@pytest.mark.parametrize(("before", "after"), [({MONTH: BOTH}, SPLIT), (SPLIT, {MONTH: BOTH})])
def test_splitting_or_joining_files_only_rearranges(
    config: CountyConfig, before: dict[str, str], after: dict[str, str]
):
    changes = compared(config, before, after)

    assert kinds(changes) == {ChangeKind.REARRANGED}
    assert changes.amount == 0


@pytest.mark.parametrize(("old", "new", "amount"), [(",60,", ",600,", 540), ("1900", "1000", 900)])
def test_an_edit_during_a_split_counts_by_its_difference(
    config: CountyConfig, old: str, new: str, amount: int
):
    after = SPLIT | {"finance/2026-10 现金.csv": CASH.replace(old, new)}

    assert compared(config, {MONTH: BOTH}, after).amount == amount


def test_a_row_that_is_dropped_during_a_join_counts_in_full(config: CountyConfig):
    assert compared(config, SPLIT, {MONTH: BOTH.replace("2026-10-09,现金,扫帚,,60,\n", "")}).amount == 60


def test_a_renamed_account_is_listed_without_an_amount(config: CountyConfig):
    changes = compared(config, {MONTH: BOTH}, {MONTH: BOTH.replace("银行", "信用社")})

    assert named(changes) == [("AccountRenamed", "银行", "信用社")]
    assert changes.amount == 0


def test_an_entry_that_moves_to_the_file_of_another_owner_counts_once(config: CountyConfig):
    gravel = "2026-10-22,碎石,,900,\n"

    changes = compared(config, {MONTH: BANK + gravel, GROUP: CASH}, {MONTH: BANK, GROUP: CASH + gravel})

    assert changes.amount == 900


def test_an_opening_balance_that_moves_to_another_owner_counts_once(config: CountyConfig):
    after = {MONTH: BANK.replace("52000", "51100"), GROUP: CASH.replace("1900", "2800")}

    assert compared(config, {MONTH: BANK, GROUP: CASH}, after).amount == 900


def test_a_file_that_is_named_after_another_group_changes_its_owner(config: CountyConfig):
    changes = compared(config, {MONTH: BANK, GROUP: CASH}, {MONTH: BANK, "finance/2026-10 三组.csv": CASH})

    assert named(changes) == [("OwnerChanged", "二组", "三组")]
    assert changes.amount == 1840


@pytest.mark.parametrize("renamed", [("10", "11", "12"), ("11", "12"), ("12",)])
def test_a_new_owner_counts_the_last_closing_balance_once(config: CountyConfig, renamed: tuple[str, ...]):
    months = {"10": CASH, "11": HEAD + "2026-11-04,卖竹子,500,,\n", "12": HEAD + "2026-12-07,修泵,,90,\n"}
    before = {f"finance/2026-{month} 二组.csv": text for month, text in months.items()}
    owners = dict.fromkeys(months, "二组") | dict.fromkeys(renamed, "三组")
    after = {f"finance/2026-{month} {owners[month]}.csv": text for month, text in months.items()}

    changes = compared(config, before, after)

    assert named(changes) == [("OwnerChanged", "二组", "三组")] * len(renamed)
    assert changes.amount == 1900 - 60 + 500 - 90


@pytest.mark.parametrize("names", [(MONTH, "finance/2026-10--2.csv"), ("finance/2026-10--2.csv", MONTH)])
@pytest.mark.parametrize("opening", ["", "2026-10-15,上期结转,,,60000\n"])
def test_splitting_a_month_by_date_only_rearranges(
    config: CountyConfig, names: tuple[str, str], opening: str
):
    *earlier, last = BANK.splitlines(keepends=True)
    parts = dict(zip(names, ("".join(earlier), HEAD + opening + last), strict=True))

    assert kinds(compared(config, {MONTH: BANK}, parts)) == {ChangeKind.REARRANGED}
    assert kinds(compared(config, parts, {MONTH: BANK})) == {ChangeKind.REARRANGED}


def test_a_typo_does_not_hide_what_words_exclude_from_spending(config: CountyConfig):
    ledger = "日期,摘要,类别,收入,支出\n2026-10-10,砌墙,营造,,7800\n2026-10-16,茶页,办公费,,260\n"
    words = "item,column,word,standard\nfinance,category,营造,Lent\n"

    changes = compared(config, {MONTH: ledger}, {MONTH: ledger.replace("页", "叶"), "words.csv": words})

    (totals,) = meanings(changes)
    assert (totals.before.money_out, totals.after.money_out, changes.amount) == (8060, 260, 7800)


def test_a_clause_that_moves_out_of_a_nested_list_is_a_change(config: CountyConfig):
    after = RULES.replace("     - 砍树", "   - 砍树")

    changes = compared(config, {"village_rules/2026.md": RULES}, {"village_rules/2026.md": after})

    assert named(changes) == [("ClauseMoved", "砍树", "放羊，但不得：", "村民可以：")]


POWERS = """# 村规民约

第一条 支出按下列权限审批：

- 由村主任审批：
    - 办公用品
    - 其他
- 由村民会议审批：
    - 工程款
    - 差旅费
    - 其他
"""
TRAVEL_MOVED = POWERS.replace("    - 差旅费\n", "").replace("办公用品\n", "办公用品\n    - 差旅费\n")
DIRECTOR = "- 由村主任审批：\n    - 办公用品\n    - 其他\n"


@pytest.mark.parametrize(
    ("after", "moved"),
    [
        (TRAVEL_MOVED, [("差旅费", "由村民会议审批：", "由村主任审批：")]),
        (
            TRAVEL_MOVED.replace("审批：\n    ", "批准：\n    "),
            [("差旅费", "由村民会议审批：", "由村主任批准：")],
        ),
        (POWERS.replace("村主任", "村会计"), []),
        (POWERS.replace(DIRECTOR, "") + DIRECTOR, []),
    ],
    ids=["moved", "moved and reworded", "parent reworded", "lists reordered"],
)
def test_a_clause_is_named_if_it_goes_to_another_list_of_the_same_depth(
    config: CountyConfig, after: str, moved: list[tuple[str, ...]]
):
    changes = compared(config, {"village_rules/2026.md": POWERS}, {"village_rules/2026.md": after})

    assert [meaning.names for meaning in meanings(changes)] == moved


def test_the_edit_that_reorders_two_editions_names_them_by_their_dates(config: CountyConfig):
    def edition(day: str, fine: int) -> str:
        return f"# 村规民约\n\n通过日期：{day}\n\n第一条 乱倒垃圾的，交{fine}元。\n"

    latest = "village_rules/2026.md"
    spring = "village_rules/2026--spring.md"
    before = {latest: edition("2026-06-02", 20), spring: edition("2026-02-03", 200)}
    after = {latest: before[latest].replace("乱倒", "乱扔"), spring: edition("2026-09-04", 200)}

    (cause,) = (change for change in compared(config, before, after).records if change.meanings)

    assert cause.key.endswith(spring)
    assert list(meaning_lines(cause.meanings)) == [
        "最新的村规民约换成了另一份：2026年6月2日版 → 2026年9月4日版"
    ]


def test_the_number_of_a_group_is_not_an_uncounted_figure(config: CountyConfig):
    gravel = "2026-10-22,碎石,,900,\n"
    first = "finance/2026-10 1组.csv"
    second = "finance/2026-10 2组.csv"

    changes = compared(config, {first: BANK + gravel, second: CASH}, {first: BANK, second: CASH + gravel})

    (change,) = (record for record in changes.records if record.amount)
    assert not has_uncounted_figures(change.subject.item, change.rows.tables)


NEXT_MONTH = "finance/2026-11.csv"
CANAL = "2026-10-20,修水渠,,3200,\n"
LATER_CANAL = "2026-11-02,修水渠,,3200,\n"


def november(opening: int, rows: str = "") -> str:
    return f"{HEAD}2026-11-01,上月结转,,,{opening}\n2026-11-01,电费,,75,\n{rows}"


@pytest.mark.parametrize("step", [1, -1], ids=["to a later period", "to an earlier period"])
def test_an_entry_that_moves_to_another_period_counts_once(config: CountyConfig, step: int):
    early = {MONTH: BANK, NEXT_MONTH: november(56800)}
    late = {MONTH: BANK.replace(CANAL, ""), NEXT_MONTH: november(60000, LATER_CANAL)}

    changes = compared(config, *(early, late)[::step])

    assert [change.amount for change in changes.records][::step] == [3200, 0]
    assert named(changes)[::step] == [("EntriesLeft",), ("EntriesArrived",)]


def test_each_period_of_a_moved_entry_names_the_other_period(config: CountyConfig):
    before = {MONTH: BANK, NEXT_MONTH: november(56800)}
    after = {MONTH: BANK.replace(CANAL, ""), NEXT_MONTH: november(60000, LATER_CANAL)}

    left, arrived = meanings(compared(config, before, after))

    assert (left.period, arrived.period) == (Period.parse("2026-11"), Period.parse("2026-10"))


@pytest.mark.parametrize(
    ("added", "amount"),
    [
        (LATER_CANAL * 2, 9600),
        (LATER_CANAL.replace("修水渠", "修路"), 6400),
        (LATER_CANAL.replace("3200", "3201"), 6401),
    ],
    ids=["twice", "with another description", "with another amount"],
)
def test_an_entry_without_exactly_one_equal_has_not_moved(config: CountyConfig, added: str, amount: int):
    after = {MONTH: BANK.replace(CANAL, ""), NEXT_MONTH: november(60000, added)}

    changes = compared(config, {MONTH: BANK, NEXT_MONTH: november(56800)}, after)

    assert (named(changes), changes.amount) == ([], amount)


def test_an_equal_entry_of_another_book_has_not_moved(config: CountyConfig):
    other = "finance/2026-11 三组.csv"
    after = {GROUP: BANK.replace(CANAL, ""), other: november(9000, LATER_CANAL)}

    changes = compared(config, {GROUP: BANK, other: november(9000)}, after)

    assert (named(changes), changes.amount) == ([], 6400)


def test_a_number_of_households_is_a_count_and_not_an_uncounted_figure(config: CountyConfig):
    name = "subsidy_totals/2026Q3.csv"
    totals = "补贴项目,户数,金额\n高龄津贴,12,3600\n"

    [change] = compared(config, {name: totals}, {name: totals.replace("12,3600", "11,3300")}).records

    assert change.amount == 300
    assert changes_counts(change.subject.item, change.rows.tables)
    assert not has_uncounted_figures(change.subject.item, change.rows.tables)


def test_another_width_of_indentation_is_only_formatting(config: CountyConfig):
    after = RULES.replace("     - ", "       - ")

    changes = compared(config, {"village_rules/2026.md": RULES}, {"village_rules/2026.md": after})

    assert kinds(changes) == {ChangeKind.FORMATTING}


def test_moving_a_text_to_an_earlier_year_puts_another_one_in_force(config: CountyConfig):
    older = {"village_rules/2024.md": RULES.replace("不得乱倒", "可以乱倒")}

    changes = compared(
        config, older | {"village_rules/2026.md": RULES}, older | {"village_rules/2023.md": RULES}
    )

    assert [change[0] for change in named(changes)] == ["RulesReplaced"]


def test_a_new_text_beside_the_renamed_old_one_replaces_it(config: CountyConfig):
    after = {
        "village_rules/2026--old.md": RULES,
        "village_rules/2026--new.md": RULES.replace("不得乱倒", "可以乱倒"),
    }

    changes = compared(config, {"village_rules/2026.md": RULES}, after)

    assert [change[0] for change in named(changes)] == ["RulesReplaced"]


def test_another_order_of_a_mappings_keys_is_only_formatting(config: CountyConfig):
    ledger = {MONTH: "日期,甲甲,乙乙,收入,支出\n2026-10-10,修路,其他,,400\n"}
    mapping = "finance:\n  - headings: [日期, 甲甲, 乙乙, 收入, 支出]\n    columns: {{{}, {}}}\n"
    keys = ("甲甲: 摘要", "乙乙: 备注")
    before = ledger | {"mappings.yaml": mapping.format(*keys)}

    changes = compared(config, before, ledger | {"mappings.yaml": mapping.format(*reversed(keys))})

    assert kinds(changes) == {ChangeKind.FORMATTING}


def test_a_newer_edition_of_the_rules_changes_no_published_one(config: CountyConfig):
    older = {"village_rules/2024.md": RULES}

    assert not meanings(compared(config, older, older | {"village_rules/2026.md": RULES + "3. 爱护水渠。\n"}))


def test_a_by_election_that_becomes_a_general_one_says_who_left(config: CountyConfig):
    general = """类型: 换届选举
候选人:
  - {姓名: 周甲, 职务: 主任, 得票: 471, 结果: 当选}
  - {姓名: 吴乙, 职务: 委员, 得票: 430, 结果: 当选}
"""
    later = "类型: 补选\n候选人:\n  - {姓名: 郑丙, 职务: 副主任, 得票: 402, 结果: 当选}\n"
    before = {"election/2026-03-20.yaml": general, "election/2026-09-20.yaml": later}

    changes = compared(
        config, before, before | {"election/2026-09-20.yaml": later.replace("补选", "换届选举")}
    )

    assert named(changes) == [("LeftOffice", "周甲", "吴乙")]


def test_votes_that_move_between_stations_are_not_called_formatting(config: CountyConfig):
    tally = (
        "姓名,职务,第一投票站,第二投票站,合计,结果\n周甲,主任,{},{},471,当选\n吴乙,主任,100,117,217,未当选\n"
    )
    path = "election/2026-09-20.csv"

    (change,) = compared(config, {path: tally.format(271, 200)}, {path: tally.format(211, 260)}).records

    assert change.kind is ChangeKind.UNSHOWN
    assert [(cell.before, cell.after) for cell in change.unshown] == [("271", "211"), ("200", "260")]


def test_a_version_that_cannot_be_read_is_reported_and_pairs_no_rows(config: CountyConfig):
    changes = compared(config, {MONTH: BOTH + '"'}, SPLIT)

    assert [change.rows.unread for change in changes.records if change.rows.refusal] == ["before"]
    assert ChangeKind.REARRANGED not in kinds(changes)


def test_an_entry_added_on_the_last_day_of_a_split_quarter_is_a_correction(config: CountyConfig):
    december = "2026-12-05,买沙袋,,260,\n"
    added = "2026-12-31,买油漆,,930,\n"

    changes = compared(
        config,
        {"finance/2026Q4.csv": BANK + december},
        {MONTH: BANK, "finance/2026-12.csv": HEAD + december + added},
    )

    assert changes.amount == 930


def test_a_public_report_does_not_name_an_account_by_a_withheld_text(config: CountyConfig):
    [change] = compared(config, {MONTH: BOTH}, {MONTH: BOTH.replace("银行", "信用社")}).records

    _rows, [renamed] = for_public(change.rows, change.meanings, {"银行"})

    assert renamed.names == (translate_message(WITHHELD), "信用社")


@pytest.mark.parametrize(
    ("figures", "is_refiled"), [("12,3300", True), ("11,3300", False)], ids=["one edit", "two edits"]
)
def test_a_payment_with_another_period_and_total_is_the_same_if_only_one_cell_differs(
    config: CountyConfig, figures: str, is_refiled: bool
):
    totals = "补贴项目,户数,金额\n高龄津贴,{}\n"
    before = {"subsidy_totals/2026Q3.csv": totals.format("12,3600")}
    after = {"subsidy_totals/2026Q2.csv": totals.format(figures)}

    assert (ChangeKind.MOVED in kinds(compared(config, before, after))) is is_refiled


@pytest.mark.parametrize("step", [1, -1], ids=["added", "removed"])
def test_an_entry_and_its_own_row_in_the_statement_count_once(config: CountyConfig, step: int):
    path = "finance_summary/2026-10.csv"
    statement = "类别,项目,金额\n上期结余,上期结余,52000\n收入,鱼塘租金,8000\n支出,修水渠,3200\n"
    without_gravel = {MONTH: BANK, path: statement + "本期结余,本期结余,56800\n"}
    with_gravel = {
        MONTH: BANK + "2026-10-22,碎石,,900,\n",
        path: statement + "支出,碎石,900\n本期结余,本期结余,55900\n",
    }

    changes = compared(config, *(without_gravel, with_gravel)[::step])

    assert {change.subject.name: change.amount for change in changes.records} == {
        "finance": 900,
        "finance_summary": 0,
    }


def test_a_row_that_moves_to_another_file_of_its_period_is_paired_with_its_former_self(config: CountyConfig):
    head = "编号,受理日,渠道,类别,诉求,承办,限办日,结果\n"
    lamp = "Q-2026-001,2026-10-01,来访,其他,路灯不亮,村委会,2026-10-09,办理中\n"
    ditch = "Q-2026-002,2026-10-02,来访,其他,水沟堵塞,村委会,2026-10-10,办理中\n"
    after = {"petitions/2026.csv": head + lamp, "petitions/2026--2.csv": head + ditch}

    changes = compared(config, {"petitions/2026.csv": head + lamp + ditch}, after)

    assert kinds(changes) == {ChangeKind.REARRANGED}
    [table] = (table for change in changes.unmasked for table in change.kept_rows.tables)
    [pair] = table.difference.changed
    assert pair.before.cells == pair.after.cells
    assert "水沟堵塞" in pair.after.cells
