"""The few files of a case about lists, works, officers or debts, and what one red flag makes of them."""

from __future__ import annotations

from generator.core.values.flag import Flag
from tests.support.counties import ROOT
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import document, meeting, subsidies, table, tender

WINNER = "川水建筑队,126000,合格"
RENTED = table("contracts/2026", {"标的": "机动地", "承包方": "向某子", "数量": "36.40", "计量单位": "亩"})


def village(root, files):
    """Return the books of these files, public and private, and a roster."""
    private = {n: t for n, t in files.items() if n.startswith(("subsidy", "welfare")) or ".parties" in n}
    public = {name: text for name, text in files.items() if name not in private}
    return books_of(root, roster() | public, private=private)


def outcomes(red_flag, root, files):
    """Return "flag 1200" or "gap 1200" for each; each must be one sentence that names nobody."""
    flags = []
    for result in red_flag.find(village(root, files)):
        kind, flag = ("flag", result) if isinstance(result, Flag) else ("gap", result.gap)
        assert flag.message.count("。") == 1
        assert "向某" not in repr(flag)
        assert not any(name in flag.message + flag.subject for name in ("青松", "乙山", "平川"))
        flags.append(f"{kind} {flag.amount:.0f}" if flag.amount else kind)
    return flags


def farmland(*rows, stem="2026Q1--farmland", **cells):
    others = (f"二组,田某{name},{3 + at / 2:.1f}1" for at, name in enumerate("甲乙丙丁戊己庚辛"))
    return subsidies(stem, *rows, *others, **cells)


def areas(*yearly):
    """Return the lists with one household's areas up to 2026."""
    files = {}
    for year, area in enumerate(yearly, 2027 - len(yearly)):
        files |= farmland(f"一组,向某子,{area}", stem=f"{year}Q1--farmland")
    return files


def plot(area, kind="耕地"):
    return table("resources/2026", {"名称": "机动地", "种类": kind, "面积": area})


def welfare(name, **cells):
    return table("welfare_list/2026-07-06", cells, 组="一组", 户主=name, 类别="低保", 金额=1200)


def election(box=32, proxy=35):
    """Return a general election with 702 voters and two winners."""
    name = "election/2026-04-18.yaml"
    text = (ROOT / "content/qingxi/qingshi" / name).read_text("utf-8")
    for old, new in (
        ("青石村", ""),
        ('会场: "408"', f'会场: "{440 - box}"'),
        ('票箱: "32"', f'票箱: "{box}"'),
        ('委托投票: "35", 本人投票: "667"', f'委托投票: "{proxy}", 本人投票: "{702 - proxy}"'),
        ('受托人数: "19", ', ""),
        ("戊氏冬梅", "甲氏青松"),
        ("己氏秧田", "丙氏秋兰"),
    ):
        text = text.replace(old, new)
    return {name: text}


def road(**cells):
    usual = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": "川水建筑队"}
    return table("projects/2026", cells, **usual, 开标日="2026-06-03", 开工日="2026-06-22")


def parts(**second):
    usual = {"预算": 60000, "施工单位": "川水建筑队", "开工日": "2026-03-01"}
    return table("projects/2026", {"项目": "五组机耕道东段"}, second, **usual)


def decision(result, amount, *, link="项目 2020-01", day="2026-08-01", yes=36):
    [(name, head)] = meeting(day, "村务", "见决定。", yes).items()
    [part] = document("", {"决定": [{"事项": "议案", "结果": result, "关联": link, "金额": amount}]}).values()
    return {name: head + part}


def auction(**cells):
    usual = {"项目": "六组鱼塘发包", "方式": "竞价", "控制价": 15000, "评选办法": "价高者得"}
    return tender("韩老四,24000,合格", "马老六,15200,合格", **usual | cells)


def pond(**cells):
    return table("contracts/2026", cells, 标的="六组鱼塘", 承包方="韩老四", 签订日="2026-06-10", 年租金=24000)


def spent(entry, payee="", handler="", approver=""):
    """Return a payment of 5 March, written as for ``ledger`` less its day."""
    names = parties(f"2026-03-05,,{entry.split(',')[3]},{payee},{handler},{approver}")
    return ledger(f"2026-03-05,{entry}", start="2026-03", end="2026-05") | names


def signed(handler, approver):
    return spent("买打印机,办公费,,3000", "", handler, approver)


def replaced(former):
    """Return a payment whose payee, handler and approver were the ``former``."""
    head = "日期,金额,对方,经办人,审批人,原对方,原经办人,原审批人"
    names = {"finance/2026-03.parties.csv": f"{head}\n2026-03-05,3000,蒲远贵,吴二,郑三,{former}\n"}
    return spent("挖机台班费,维修养护,,3000") | names


def payroll(*rows, quarter=2):
    """Return a pay table at 1000 元 a month. A row is its post, persons and months."""
    cells = (
        {"岗位": post, "人数": n, "数量": months, "发放金额": 1000 * n * months} for post, n, months in rows
    )
    return table(f"cadre_pay/2026Q{quarter}", *cells, 标准=1000, 计算单位="月")


def debt(kind="应收款", party="施大年", less=0):
    row = {"编号": "Z01", "种类": kind, "对方": party, "事由": "树木款"}
    return row | {"期初余额": 23000, "本期减少": less, "期末余额": 23000 - less}


def debts(*quarters):
    """Return a table for each quarter, with a loan that stands in all."""
    loan = debt("借款", "清溪信用社") | {"编号": "Z09", "事由": "修路", "期初余额": 90000, "期末余额": 90000}
    files = {}
    for at, rows in enumerate(quarters, 1):
        files |= table(f"debts/2026Q{at}", loan, *rows, 本期增加=0)
    return files
