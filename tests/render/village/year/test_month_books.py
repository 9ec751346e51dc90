"""A month's page shows the money of each owner and account, and the totals cover all of them."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.desk.pages.board.loudspeaker import loudspeaker_text
from generator.render.answers.village_answers import item_answers
from generator.render.village.home_money import home_money
from generator.render.village.item_page import item_view
from generator.render.village.year.ledger_history import ledger_history
from generator.render.village.year.month_bill import month_bill
from generator.render.village.year.month_books import month_books
from tests.support.pages.answers import text_of
from tests.support.pages.corrections import LINE, Corrections
from tests.support.pages.drawing import SmallCounty, ledger, page_at

HEAD = "日期,摘要,主体,账户,类别,收入,支出,结余\n"
VILLAGE = """\
2026-01-01,上月结转,村集体,基本户,上月结转,,,9000
2026-01-01,上月结转,村集体,专户,上月结转,,,500
2026-01-05,收租金,村集体,基本户,租赁收入,700,,9700
2026-01-06,转专户,村集体,基本户,内部转账,,2000,7700
2026-01-06,转专户,村集体,专户,内部转账,2000,,2500
"""
GROUPS = """\
2026-01-01,上月结转,一组,现金,上月结转,,,300
2026-01-01,上月结转,二组,现金,上月结转,,,80
2026-01-09,修渠,一组,现金,维修养护,,40,260
"""


@pytest.mark.parametrize(
    "files",
    [{"": VILLAGE + GROUPS}, {"": VILLAGE, "--2": GROUPS}, {"--a": VILLAGE, "--b": GROUPS}],
    ids=["one file", "two files", "two slugs"],
)
def test_every_book_has_its_balance_and_the_groups_part_is_named(county: SmallCounty, files: dict[str, str]):
    for suffix, rows in files.items():
        county.put(f"finance/2026-01{suffix}.csv", HEAD + rows)
    site = county.site()

    text = text_of(site, "finance/2026-01/")
    assert "其中各组的340元" in text_of(site, "")
    assert "村集体10,200.00基本户7,700.00专户2,500.00一组" in text
    assert "260.00" in text.partition("钱放在哪")[2]
    assert "月底有10,540.00元其中各组的340.00元" in text


def test_an_owners_sum_leaves_out_transfers_between_its_accounts(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + VILLAGE + GROUPS)
    village = county.book()

    [collective] = month_books(village, village.items["finance"][0]).village

    assert [line.value for line in collective.lines] == [9500, 700, 0, 10200]


def test_an_owner_that_no_file_states_has_the_name_that_its_rows_show(county: SmallCounty):
    county.put("finance/2026-01.csv", "日期,摘要,类别,收入,支出,结余\n2026-01-01,上月结转,上月结转,,,9000\n")
    county.put("finance/2026-01--groups.csv", HEAD + GROUPS)
    village = county.book()
    [unstated] = [ledger for ledger in village.items["finance"] if not ledger.slug]

    [owner] = month_books(village, unstated).village

    assert [owner.name] == list(unstated.table.column("主体")) == ["集体"]


def test_the_groups_part_is_not_given_if_another_owner_may_be_a_group(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + VILLAGE + GROUPS.replace("二组", "河对岸"))

    assert home_money(county.book(), "finance").groups is None


def test_the_money_at_the_bank_is_that_of_all_current_accounts(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + VILLAGE + GROUPS)

    values = {answer.name: answer.value for answer in item_answers(county.book(), "finance")}

    assert (values["account_balance/银行"], values["account_balance/专户"]) == (10200, 2500)


def test_books_of_groups_alone_do_not_pass_for_the_villages(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + GROUPS)

    assert any("小组" in note for note in home_money(county.book(), "finance").notes)


def test_a_refused_copy_does_not_make_its_book_look_uncounted(county: SmallCounty):
    for name in ("村委会定期存款", "村委会定期存款--2"):
        county.put(f"finance/2026-01{name}.csv", "日期,摘要,收入,支出,结余\n2026-01-01,上月结转,,,500\n")
    site = county.site()

    for url in ("", "year/", "finance/", "finance/2026-01/"):
        text = text_of(site, url)
        assert "2026年1月的另一份表待更正" in text, url
        assert "定期存款）待更正，" not in text, url


def test_a_year_names_all_books_that_its_last_balance_leaves_out(county: SmallCounty):
    rows = [VILLAGE.splitlines()[0], *GROUPS.splitlines()[:2]]
    for month, count in (("01", 3), ("03", 2), ("05", 1)):
        county.put(f"finance/2026-{month}.csv", HEAD + "\n".join(rows[:count]).replace("-01-", f"-{month}-"))

    assert "没有一组、二组的账，未计入（原来还有380元）" in text_of(county.site(), "year/")


def test_groups_follow_the_village_in_the_order_of_their_numbers(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + GROUPS.replace("一组", "十组") + VILLAGE)

    lines = home_money(county.book(), "finance").balance.lines

    assert [line.label for line in lines] == ["村集体", "二组", "十组"]


def test_an_earmarked_grant_has_its_own_line_and_spending_it_is_spending(county: SmallCounty):
    grant = "2026-01-07,收修路款,村集体,专户,专项应付款-财政补助,3000,,5500\n"
    paid = "2026-01-08,付修路款,村集体,专户,专项应付款,,1000,4500\n"
    county.put("finance/2026-01.csv", HEAD + VILLAGE + grant + paid)
    site = county.site()

    for url in ("finance/2026-01/", "year/"):
        text = text_of(site, url)
        assert "收入700元，支出1,000元" in text
        assert "专项应付款（不算收入）3,000.00元" in text
    # Rent is the only income, so the page gives no share of every 100.
    assert "钱从哪里来租赁收入700元" in text_of(site, "year/")


def put_a_file_for_each_owner(county: SmallCounty) -> None:
    for owner in ("村集体", "一组", "二组"):
        rows = [row for row in (VILLAGE + GROUPS).splitlines() if owner in row]
        county.put(f"finance/2026-01{owner}.csv", HEAD + "\n".join(rows))


def test_a_months_address_opens_alike_however_its_books_are_filed(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + VILLAGE + GROUPS)
    one_file = text_of(county.site(), "finance/2026-01/").partition("每一笔")[0]
    next(county.root.glob("content/*/*/finance/2026-01.csv")).unlink()
    put_a_file_for_each_owner(county)

    head, _heading, entries = text_of(county.site(), "finance/2026-01/").partition("每一笔")

    assert "收入700元，支出40元" in head
    assert head == one_file
    assert all(text in entries for text in ("共8条", "收租金", "修渠"))


def test_a_books_own_page_and_the_whole_month_link_to_each_other(county: SmallCounty):
    put_a_file_for_each_owner(county)
    site = county.site()
    month = page_at(site, "finance/2026-01/").content
    book = page_at(site, "finance/2026-01--book-group-1/").content

    assert '2026-01--book-group-1/#n002"' in month
    assert month.count('id="n002"') == book.count('id="n002"') == 1
    assert '/2026-01/"' in book
    assert "finance/2026-01/#owner-groups" in page_at(site, "").content


def test_a_group_without_a_book_this_month_still_finds_its_last_balance(county: SmallCounty):
    opening = VILLAGE.splitlines(keepends=True)[0]
    county.put("finance/2026-01.csv", HEAD + opening + GROUPS)
    county.put("finance/2026-02.csv", HEAD + opening.replace("-01-", "-02-"))

    text = text_of(county.site(), "finance/2026-02/")

    assert "一组：期末（2026年1月）260.00元" in text
    assert "以上合计9,340.00元" in text


def test_a_month_in_several_files_is_listed_once(county: SmallCounty):
    put_a_file_for_each_owner(county)
    village = county.book()

    lines = item_view(village, village.latest_item("finance")).lines

    assert [line.title for line in lines if "2026-01" in line.url] == ["2026年1月 财务收支"]


def test_a_caveat_does_not_hide_an_earmarked_grant(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + GROUPS + "2026-01-10,收修渠款,一组,现金,专项应付款,900,,1160\n")
    village = county.book()

    grant, caveat = month_bill(village, village.items["finance"][0]).answer.remarks

    assert "专项应付款 900" in grant
    assert "小组" in caveat


@pytest.mark.parametrize(("mapping", "income"), [("", 700), ("finance,类别,专项应付款,财政补助\n", 3700)])
def test_a_statements_grant_is_income_only_if_the_village_maps_it(
    county: SmallCounty, mapping: str, income: int
):
    county.put("words.csv", "item,column,word,standard\n" + mapping)
    county.put(
        "finance_summary/2026Q1.csv", "type,category,amount\n收入,租赁收入,700\n收入,专项应付款,3000\n"
    )
    village = county.book()

    assert village.sums_of(village.items["finance_summary"]).total("income") == income


def put_openings(county: SmallCounty, month: str, balances: dict[str, int]) -> None:
    for owner, balance in balances.items():
        county.put(
            f"finance/{month}{owner}.csv", f"{HEAD}{month}-01,上月结转,{owner},现金,上月结转,,,{balance}\n"
        )


def test_the_balance_chart_adds_up_the_files_of_each_month(county: SmallCounty):
    for month in ("2026-01", "2026-02"):
        put_openings(county, month, {"村集体": 900, "一组": 50})

    line = ledger_history(county.book(), "finance").line

    assert line.last[1] == "950 元"
    assert line.line == "M0,0 50,0 100,0"


def test_the_shared_balance_of_one_file_names_its_book(county: SmallCounty):
    put_openings(county, "2026-01", {"村集体": 900, "一组": 50})
    village = county.book()
    group = village.items["finance"][1]
    bill = month_bill(village, group)

    assert "（一组）" in bill.dated_balance
    assert "31日（一组）" in loudspeaker_text(village, group, bill, ())


def test_no_table_is_blamed_for_the_missing_file_of_another_book(county: SmallCounty):
    put_openings(county, "2026-01", {"村集体": 900, "一组": 50, "二组": 7})
    put_openings(county, "2026-02", {"村集体": 900, "一组": 50})

    page = page_at(county.site(), "finance/2026-02/").content

    assert "没有二组的账" in page
    assert '<details class="fix">' not in page


def test_a_month_shows_an_entry_that_was_deleted_from_any_of_its_files(tmp_path: Path):
    history = Corrections(tmp_path)
    rows = ("1,上月结转,一组,现金,上月结转,,,300", "9,修渠,一组,现金,维修养护,,40,260")
    history.county.register(LINE, LINE.replace("2026-09", "2026-09--2"))
    history.county.put("finance/2026-09--2.csv", ledger(*rows))
    history.records.commit("2026-10-02")
    history.county.put("finance/2026-09--2.csv", ledger(rows[0]))
    history.records.commit("2026-10-12")

    assert "修渠" in history.content().partition('id="corrections"')[2]


def test_the_home_page_has_the_groups_part_and_the_months_sums(county: SmallCounty):
    put_a_file_for_each_owner(county)

    text = text_of(county.site(), "")

    assert "其中各组的" in text
    assert "700.00元" in text


def test_an_entrys_date_is_set_apart_from_its_book(county: SmallCounty):
    put_a_file_for_each_owner(county)

    assert 'data-day="1月9日 · 一组"' in page_at(county.site(), "finance/2026-01/").content


def test_an_owners_summary_has_only_that_owners_figures(county: SmallCounty):
    county.put(
        "finance/2026-01.csv", HEAD + VILLAGE + GROUPS + "2026-01-10,借款,一组,现金,借入款,900,,1160\n"
    )
    village = county.book()

    summaries = month_bill(village, village.items["finance"][0]).owner_summaries

    group = summaries["owner-2"]
    assert group.sentence.replace(" ", "") == "一组，2026年1月，收入0元，支出40元。"
    assert group.dated_balance == "月底有 1,160.00 元"
    assert [row.label for row in group.largest] == ["修渠"]
    assert "900" in "".join(group.remarks_in_sum)
    assert (summaries["owner-1"].largest, summaries["owner-1"].remarks_in_sum) == ((), ())


@pytest.mark.parametrize(
    ("groups", "anchor", "balance"),
    [(GROUPS, "owner-groups", 340), (GROUPS.replace(",二组,现金", ",一组,银行"), "owner-2", 340)],
)
def test_the_home_page_links_to_the_choice_that_shows_its_figure(
    county: SmallCounty, groups: str, anchor: str, balance: int
):
    county.put("finance/2026-01.csv", HEAD + VILLAGE + groups)
    village = county.book()

    link = home_money(village, "finance").groups

    choices = {choice.anchor: choice for choice in month_books(village, village.items["finance"][0]).choices}
    assert link.url.endswith(f"#{anchor}")
    assert choices[anchor].lines[-1].value == balance
