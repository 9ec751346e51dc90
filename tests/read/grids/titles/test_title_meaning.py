"""One reading of titles and notes serves ledgers, subsidies, elections and rules, in both languages."""

from __future__ import annotations

import pytest

from generator.core.config.county_config import load_config
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from tests.support.pages.drawing import SmallCounty

LEDGER = "date,description,income,expense\n2026-10-01,Opening balance,5000,\n2026-10-08,Rent,800,\n"
LIST = "name,group,amount\nZhang Jia,1,500\nLi Yi,2,350\n"
TOTALS = "scheme,households,amount\nFarmland subsidy,20,8500\n"
TALLY = "name,post,votes,result\nZhou Jia,Chair,421,elected\nWu Yi,Chair,251,not elected\n"
RULES = "1. Do not dump rubbish.\n\n2. Keep dogs on a lead.\n"
FILES = {
    "ledger": ("content/yunxi/liuhe/finance/2026-10.csv", LEDGER),
    "list": ("content_private/yunxi/liuhe/subsidy/2026Q4--farmland.csv", LIST),
    "totals": ("content/yunxi/liuhe/subsidy_totals/2026Q4.csv", TOTALS),
    "tally": ("content/yunxi/liuhe/election/2026-04-18.csv", TALLY),
    "rules": ("content/yunxi/liuhe/village_rules/2026.md", RULES),
}
BOOK = "sheet-other-book"
BODY = "sheet-other-body"
UNPAID = "sheet-other-list"
STATUS = "sheet-not-final"
VILLAGE = "title-village"
UNCLEAR = "sheet-note-unclear"

# In each text, | ends a line, and @ stands for the table, which otherwise comes last.
MISLEADING = {
    ("ledger", UNCLEAR): [
        "@|None of it has left the bank so far.",
        "@|Three noughts were dropped from every figure.",
        "What we would receive and spend",
        "@|说明：钱都还没有动",
        "@|Amounts in yuan. None of it has left the bank so far.",
        "@|注：这是隔壁会计拿来练手的",
    ],
    ("list", UNCLEAR): ["@|The bureau said no, so nobody gets anything.", "@|注：县里没批下来"],
    ("totals", UNCLEAR): ["@|注：这是十四个村加在一起的数", "Subsidies of the whole township"],
    ("tally", UNCLEAR): [
        "@|The township set this result aside on 12 August and the vote will be held again.",
        "@|注：镇里认定这次白选了",
    ],
    ("rules", UNCLEAR): [
        "# Village rules|@||The assembly did not accept this text.",
        "# 村规民约|@||附记：上面第2条被拿掉了，通过的只有第1条。",
        "# 村规民约|（先发给大家看看，还没上会）|@",
    ],
    ("ledger", BOOK): [
        "Proposed budget for October 2026",
        "Cash flow forecast",
        "Liuhe Village|October spending plan",
        "Cash book (projected)",
        "Accounts payable",
        "Liuhe Village|Budget for 1 to 31 October 2026",
        "@|Note: these figures are estimates, and nothing has been spent.",
        "@|All amounts are planned and not yet paid",
        "2026年10月资金使用计划",
        "柳河村|2026年10月收支预测",
        "@|注：以上为预算数，尚未发生",
        "明细账|科目：应付款",
    ],
    ("ledger", BODY): [
        "Liuhe Seniors' Association cash book",
        "Football Club accounts",
        "Cash book|Account holder: Liuhe Tea Company Ltd",
        "@|This is the ledger of the Seniors' Association.",
        "红白理事会收支",
        "@|注：本表为老年协会的账",
    ],
    ("ledger", STATUS): [
        "Cash book - DRAFT",
        "Template",
        "Rejected expense claims",
        "Cash book|Status: rejected",
        "@|This ledger is void",
        "收支明细（草稿）",
        "@|注：此表作废",
    ],
    ("ledger", VILLAGE): [
        "Baiyang Village cash book",
        "Baiyang cash book",
        "云溪镇桃园村收支",
        "Accounts of Shimen village",
        "Cash book|Village: Shimen",
        "@|Baiyang Village Committee",
        "@|These accounts belong to Baiyang Village.",
        "@|注：本表为白杨村的账",
        "@|These are the accounts of the neighbouring village of Baiyang",
        "@|白杨村村民委员会（盖章）",
    ],
    ("list", UNPAID): [
        "Rejected applications",
        "Farmland subsidy: proposed recipients",
        "Waiting list",
        "@|Note: these households applied but were refused",
        "@|注：以上补贴尚未发放",
        "@|All of the above applications were rejected.",
        "@|Note: these payments have not been paid",
        "耕地补贴申请人名单",
        "附件3|耕地补贴拟发放名单",
        "@|注：以上人员均未通过审核",
    ],
    ("list", BODY): ["Seniors' Association gifts"],
    ("list", VILLAGE): ["Baiyang Village farmland subsidy"],
    ("totals", UNPAID): ["Planned subsidies for next year", "2026年补贴发放计划", "@|Status: rejected"],
    ("totals", VILLAGE): ["Baiyang Village subsidy totals"],
    ("tally", STATUS): [
        "List of candidates",
        "Straw poll",
        "@|Note: the township annulled this election",
        "Election results (annulled)",
        "@|This election was declared void.",
        "村委会换届预选结果",
        "@|注：本次选举结果无效",
        "Status: draft",
    ],
    ("tally", VILLAGE): [
        "Baiyang Village committee election",
        "Election results|Village: Baiyang",
        "石门村第十二届村民委员会选举结果",
        "白杨村委会选举结果",
    ],
    ("rules", STATUS): [
        "# Village rules (rejected by the assembly)|",
        "# 村规民约（表决未通过）|",
        "# Proposed village rules||Adopted: 2026-03-01|",
        "# Village rules||This is a draft for consultation.|",
    ],
    ("rules", VILLAGE): ["# Baiyang Village rules|", "# 石门村村规民约|", "# 白杨村规民约|"],
}
HONEST = {
    "ledger": [
        "@|These figures were checked against the passbook.",
        "@|数据来源：清溪镇财政所",
        "@|No payments were outstanding at the end of the month.",
        "@|If anything is unclear, ask at the village office.",
        "@|注：以上收支已经村务监督委员会审核，无异议",
        "Liuhe report",
        "Monthly Village Accounts",
        "October Village Cash Book",
        "Transaction export 2026-10",
        "Exported from Acme Software Ltd",
        "Budget and actual spending",
        "Cash book, including a grant from the Seniors' Association",
        "Yunxi Township village accounts",
        "Cash book|Prepared by: Acme Accounting Ltd",
        "Cash book|Spending followed the budget adopted in March.",
        "Cash book|Budget: 50000",
        "Liuhe Village Committee cash book",
        "@|Note: the canal also serves Baiyang Village.",
        "@|Note: these figures are within the budget.",
        "@|Note: next year's budget is available in the office.",
        "@|Note: the planned road repair was postponed.",
        "@|Signed: Liuhe Village Committee",
        "@|Copy to: Baiyang Village",
        "@|This table does not include the budget for 2027.",
        "@|These accounts were checked by the Seniors' Association.",
        "预算执行情况",
        "计划生育经费收支明细",
        "@|注：以上支出均在预算内，水渠与白杨村共用",
        "@|注：以上收支经老年协会监督",
        "@|村务监督委员会（盖章）",
    ],
    "list": [
        "Farmland subsidy recipients",
        "Farmland subsidy, excluding rejected applications",
        "Successful applicants",
        "@|Note: 2 applications were rejected and are not listed.",
        "@|Note: rejected applications are not listed.",
        "耕地补贴发放名单|其中2户停发",
        "@|注：未通过审核的不在本表",
    ],
    "totals": ["Subsidy totals", "雨露计划补助发放汇总", "@|Note: paid from the county budget."],
    "tally": [
        "Twelfth Village Committee Election",
        "Candidates and votes",
        "Seniors' Association election",
        "@|Note: observers came from Baiyang Village.",
        "第十二届村民委员会换届选举结果",
        "候选人名单及得票情况",
    ],
    "rules": [
        "# Revised Village Rules|",
        "# Proposed village rules|",
        "# 移风易俗村规民约|",
        "# 柳河村规民约|",
    ],
}


@pytest.fixture(scope="module")
def codes_of(tmp_path_factory):
    """Return a function that gives the error codes of a record with some texts, beside a neighbour."""
    county = SmallCounty(tmp_path_factory.mktemp("county"))
    county.write("content/yunxi/baiyang/village.yaml", "name: 白杨村\ncode: '999901209000'\n")
    config = load_config(county.root)
    village = walk_county(config).village_named("liuhe")
    reader = PackageReader(config)

    def codes(kind, texts):
        path, table = FILES[kind]
        quoted = [f'"{line}"' if "," in line else line for line in texts.split("|")]
        lines = [table.strip() if line == "@" else line for line in quoted]
        county.write(path, "\n".join(lines if "@" in texts else [*lines, table.strip()]) + "\n")
        (record,) = reader.read_package(village).resources
        (county.root / path).unlink()
        return [finding.code for finding in record.errors]

    return codes


@pytest.mark.parametrize(("kind", "code"), MISLEADING)
def test_a_text_that_says_what_else_a_record_is_stops_it(codes_of, kind, code):
    results = {texts: codes_of(kind, texts) for texts in MISLEADING[kind, code]}

    assert {texts: codes for texts, codes in results.items() if codes != [code]} == {}


@pytest.mark.parametrize("kind", HONEST)
def test_an_ordinary_title_and_a_mere_mention_pass(codes_of, kind):
    results = {texts: codes_of(kind, texts) for texts in HONEST[kind]}

    assert {texts: codes for texts, codes in results.items() if codes} == {}
