"""Headings and notes of banks' exports for organisations, as public parsers know them, over made-up rows."""

from __future__ import annotations

from decimal import Decimal

from tests.support.bank import NUMBER
from tests.support.flags.bank_village import OPENING

HOLDER = "xi村股份经济合作社"
MOVES = (
    ("2026-01-03", Decimal("-1600.00"), "示范保洁公司"),
    ("2026-01-09", Decimal("6000.00"), "示范渔业公司"),
    ("2026-01-27", Decimal("-2750.40"), "示范建筑公司"),
)
# The line with equals signs gives each heading its cell; the other lines stand above and below the table.
LAYOUTS = {
    "农业银行": """账户明细
账号:{number},户名:{holder},币种:人民币,,起止日期: 2026年01月01日 - 2026年01月31日
交易时间={day} 09:10:05,收入金额={in},支出金额={out},账户余额={balance},对方户名={party},摘要=转账
总收入笔数,总收入金额,总支出笔数,总支出金额
{in_count},{ins},{out_count},{outs}""",
    "工商银行": """[HISTORYDETAIL]
本方账号={number},交易时间={day} 09:10:05,借贷标志={flag},对方单位={party},用途=货款,余额={balance},\
转出金额={out},转入金额={in}""",
    "建设银行": """中国建设银行
账　　号,{number},账户名称,{holder}
借方发生额,{outs},借方笔数,{out_count}
贷方发生额,{ins},贷方笔数,{in_count}
交易时间={packed} 15:24:03,借方发生额/元(支取)={out},贷方发生额/元(收入)={in},余额={balance},币种=人民币元,\
对方户名={party},记账日期={packed},摘要=电子转账,账户明细编号-交易流水号=12-A7""",
    "中国银行": """查询账号[ Inquirer account number ],{number}
总笔数[ Total number ],{count}
借方发生总笔数[ Total Numbers of Debited Payments ],{out_count}
借方发生总额[ Total Debit Amount of Payments ],{outs}
贷方发生总笔数[ Total Numbers of Credited Payments ],{in_count}
贷方发生总额[ Total Credit Amount of Payments ],{ins}
查询时间范围[ Time Range ],20260101-20260131
付款人名称[ Payer's Name ]={payer},收款人名称[ Payee's Name ]={payee},交易日期[ Transaction Date ]={packed},\
交易时间[ Transaction time ]=04:00:12,交易货币[ Trade Currency ]=CNY,交易金额[ Trade Amount ]={signed},\
交易后余额[ After-transaction balance ]={balance},汇率[ Exchange rate ]=1.000000""",
    "招商银行": """查询开始日期,20260101,,查询结束日期,20260131,,记录条数,{count}
累计借金额,{outs},,累计借总笔数,{out_count},,累计贷金额,{ins}
累计贷总笔数,{in_count},,对账单期初余额,{opening},,对账单余额,{closing}
账号={number},账号名称={holder},币种=人民币,交易日={day},交易时间=09:00:00,起息日={day},借方金额={out},\
贷方金额={in},余额={balance},收(付)方名称={party},收(付)方账号=88""",
    "四川农信": """四川农信账户交易明细
户名: {holder},网点号,0417
交易日期={day},交易时间=11:26:11,收入/支出={word},收入金额={in},支出金额={out},账户余额={balance},\
对方户名={party}""",
    "brackets": "交易日期={day},记账金额(收入)={in},记账金额(支出)={out},余额={balance},对方户名={party}",
    "取出": "交易日期={day},存入金额={in},取出金额={out},余额={balance},对方户名={party}",
    "flag in words": "交易日期={day},收入/支出标志={word},发生额={amount},余额={balance},对方户名={party}",
    "flag in figures": """交易日期={day},借贷标志(1收2付)={code},交易金额={amount},余额={balance},\
付款人户名={payer},收款人户名={payee}""",
}


def laid_out(layout, moves=MOVES, *, summed=(), opening=OPENING) -> bytes:
    """Return ``moves`` as a CSV in a layout, with the totals of ``summed`` if those are others."""
    amounts = [amount for _day, amount, _party in summed or moves]
    known = {"number": NUMBER, "holder": HOLDER, "count": len(amounts)}
    known |= {"opening": f"{opening:.2f}", "closing": f"{opening + sum(amounts):.2f}"}
    for side, side_amounts in (
        ("in", [x for x in amounts if x > 0]),
        ("out", [-x for x in amounts if x < 0]),
    ):
        known |= {f"{side}s": f"{sum(side_amounts):.2f}", f"{side}_count": len(side_amounts)}
    rows, balance = [], opening
    for line in layout.split("\n"):
        headings, cells = zip(*(cell.partition("=")[::2] for cell in line.split(",")), strict=True)
        rows.append(",".join(headings).format_map(known))
        for day, amount, party in moves if "=" in line else ():
            balance += amount
            row_values = {"day": day, "packed": day.replace("-", ""), "balance": balance, "party": party}
            row_values |= {"amount": abs(amount), "signed": f"{amount:+}"}
            names = ("in", "out", "flag", "word", "code", "payer", "payee")
            came, went = (
                (amount, "", "贷", "收入", 1, party, HOLDER),
                ("", -amount, "借", "支出", 2, HOLDER, party),
            )
            row_values |= dict(zip(names, came if amount > 0 else went, strict=True))
            rows.append(",".join(cells).format_map(known | row_values))
    return "\n".join(rows).encode()
