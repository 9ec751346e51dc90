"""Messages of findings about sums, numbers, rows, and comparisons between tables."""

from __future__ import annotations

from generator.core.language.finding_kinds import AMOUNT_DOUBT, CONDUCT, NOTICE, ROW_DOUBT
from generator.core.language.translate import N_, Wording

ARITHMETIC_WORDING: dict[str, Wording] = {
    # Balances and totals
    "running-balance": Wording(
        N_(
            "{series}the balance is {stated} but should be {computed}: balance {before} in row {line} + income {income} − expense {expense}"
        ),
        N_("Check this row's income, expense and balance, and look for missing rows"),
        example="finance/2026-02.csv 第 5 行「结余」 | before=11,800.00 | computed=11,479.50 | expense=320.50 | income=0.00 | line=4 | series=村集体 银行： | stated=11,497.50",
    ),
    "period-balance": Wording(
        N_(
            "{series}opening balance {opening} + income {income} − expense {expense} = {computed}, but the table gives the closing balance as {stated}"
        ),
        N_("Check these four figures"),
        example="finance_summary/2025Q4.csv 第 8 行「金额」 | computed=8,300.00 | expense=712.50 | income=4,012.50 | opening=5,000.00 | series=村集体： | stated=8,301.00",
    ),
    "continuity": Wording(
        N_(
            "{series}the opening balance ({opening}) differs from the closing balance for {period} ({closing})"
        ),
        N_(
            "Compare the two periods; if the earlier one was corrected, cunwu carry updates the opening and running balances of all later ones"
        ),
        at_desk=N_(
            "Check both periods; if the earlier one was corrected, update the balances in this one too"
        ),
        in_sheet=N_(
            "Check both periods; if the earlier one was corrected, update the balances in this one too"
        ),
        example="finance/2026-02.csv 第 2 行「结余」 | closing=10,000.00 | opening=10,010.00 | period=2026年1月 | series=村集体 银行：",
    ),
    "opening-behind": Wording(
        N_(
            "{series}the earlier periods give an opening balance of {carried}, but this period uses {opening}, a difference of {difference}"
        ),
        N_(
            "Fix the earlier period whose opening balance differs; after a correction, cunwu carry updates all later periods"
        ),
        CONDUCT,
        at_desk=N_("Fix the earlier period whose opening balance differs"),
        example="finance/2026-03.csv 第 2 行「结余」 | carried=11,479.50 | difference=10.00 | opening=11,489.50 | series=村集体 银行：",
    ),
    "balance-regrouped": Wording(
        N_(
            "The accounts were regrouped in {period}. Their opening balances total {total}, but the earlier ledgers give {carried}, a difference of {difference}"
        ),
        N_("Find the account that differs, then correct the balances of that period and the later ones"),
        CONDUCT,
        example="finance/2026-02.csv 第 2 行「结余」 | carried=6,700.00 | difference=900.00 | period=2026年2月 | total=5,800.00",
    ),
    "balance-missing": Wording(
        N_(
            "{series}the balance at the end of {period} was {closing} (line {line}), but this table does not bring it forward"
        ),
        N_(
            "Add a row that brings the balance forward. If the account is kept in another sheet, submit that sheet too. If it was closed, record where the money went"
        ),
        CONDUCT,
        example="finance/2026-02.csv | closing=250.00 | line=5 | period=2026年1月 | series=村集体 现金：",
    ),
    "balance-unknown": Wording(
        N_("{series}{opening} is brought forward, but the table for {period} has no such balance"),
        N_(
            "Check that the names and numbers match those in the previous period. If the account was left out of that period, correct that period. If it has never been published, state where the money came from"
        ),
        CONDUCT,
        example="finance/2026-02.csv 第 7 行「结余」 | opening=60.00 | period=2026年1月 | series=村委会 现金：",
    ),
    "balance-renamed": Wording(
        N_(
            "{series}the opening balance of {opening} matches the balance on line {line} of {period}, where the account has a different name or number"
        ),
        N_("Check that it is the same account; if only its name changed, keep the new one from now on"),
        CONDUCT,
        example="finance/2026-02.csv 第 3 行「结余」 | line=5 | opening=250.00 | period=2026年1月 | series=村委会 现金：",
    ),
    "balance-handed-on": Wording(
        N_(
            "The opening balances total {opening}, but the closing balances of {villages} totalled {closing} when they were dissolved"
        ),
        N_(
            "Check that every account of the former villages was carried over; if any money was transferred elsewhere, say so in the remarks"
        ),
        CONDUCT,
        example="content/qingxi/xin/finance/2026-03.csv | closing=11,629.50 | opening=1,629.50 | villages=溪口村",
    ),
    "opening-undeclared": Wording(
        N_(
            "{series}this account first appears with a balance of {opening} {unit}, but has no opening balance row"
        ),
        N_("Give the opening balance in the first row, leaving income and expense empty"),
        CONDUCT,
        example="finance/2026-02.csv 第 7 行「结余」 | opening=500.00 | series=村委会 现金： | unit=元",
    ),
    "category-side": Wording(
        N_('{column} {amount} has the category "{category}"'),
        N_(
            "Correct the category, or move the amount to the other column; reversals and refunds stay in the original column as negative amounts, for example -185.00"
        ),
        AMOUNT_DOUBT,
        example="finance/2026-02.csv 第 4 行「类别」 | amount=1,800.00 | category=其他支出 | column=收入",
    ),
    "category-opening": Wording(
        N_('"{category}" belongs only on an account\'s first line, with income and expense left empty'),
        N_("Check this row's category; choose the one that fits the money received or paid"),
        AMOUNT_DOUBT,
        example="finance/2026-02.csv 第 6 行「类别」 | category=上月结转",
    ),
    "shown-error": Wording(
        N_("{problem}. This was found after publication, and the village has yet to check it"),
        N_("Ask the village to check this. {answer}"),
        NOTICE,
        example="election/2026-02-09.csv 第 4 行 | problem=从这里看不准哪位候选人当选 | answer=请核对姓名和职务",
    ),
    "shown-doubt": Wording(
        N_(
            "{problem}. This was not checked at the time of publication, so the figures are still calculated as they were then"
        ),
        N_("Ask the village to check this. {answer}"),
        NOTICE,
        example="finance/2026-02.csv 第 5 行 | problem=看不出这一行是一笔记录，还是结余 | answer=是结余的，请把它的名称写成「本月结余」；是一笔记录的，请写上它的「类别」或「余额」",
    ),
    "reversal-untold": Wording(
        N_("{column} is {amount}, and {told_in} does not say which entry it reverses"),
        N_(
            "For a reversal or refund, name the original voucher, for example “Reversal of voucher 001: paper returned”; if the sign is a typo, correct it"
        ),
        AMOUNT_DOUBT,
        example="finance/2026-02.csv 第 6 行「支出」 | amount=-100.00 | column=支出 | told_in=摘要、备注",
    ),
    "product": Wording(
        N_("{factors} = {computed}, but the table gives {target} as {stated}"),
        N_("Check these figures"),
        example="subsidy/2025Q4--elderly.csv 第 3 行「金额」 | computed=300.00 | factors=数量 3 × 标准 100.00 | stated=3000.00 | target=金额",
    ),
    "product-per-person": Wording(
        N_(
            "{factors} = {computed}, but {target} is {stated}; the figures agree only if the result is also multiplied by {persons}"
        ),
        N_(
            "“{column}” appears to be per person. Enter the amount for the whole household ({rate} in this row), and leave the number of months unchanged"
        ),
        example="welfare_list/2025-10-08.csv 第 2 行「金额」 | column=标准 | computed=1260.00 | factors=数量 3 × 标准 420.00 | persons=保障人数 | rate=1260.00 | stated=3780.00 | target=金额",
    ),
    "total": Wording(
        N_("{series}{total} is given as {stated}, but the rows add up to {computed}"),
        N_("Check the rows and {total}"),
        example="finance_summary/2025Q4.csv 第 5 行「金额」 | computed=4,012.50 | series=村集体 收入： | stated=4,021.50 | total=合计",
    ),
    "total-missing": Wording(
        N_("{series}there is no {total} row"),
        N_("Add a “{total}” row"),
        example="finance_summary/2025Q4.csv 第 7 行「金额」 | series=村集体 支出： | total=合计",
    ),
    "total-stray": Wording(
        N_(
            "This row is a total of other rows. This type of table has no total rows, so the amount would be counted twice"
        ),
        N_("Delete this row; the total is calculated automatically"),
        example="water/2026-09.csv 第 4 行「组」",
    ),
    "of-which-stray": Wording(
        N_(
            "An “of which” figure is already included in the row above, so the table's total would count it twice"
        ),
        N_(
            "Delete the row and move its content to the remarks of the row above; if it is a separate entry, rename it"
        ),
        example="water/2026-09.csv 第 4 行「组」",
    ),
    "total-unlabelled": Wording(
        N_(
            "The last row equals the sum of the rows above; if it is a total, the table's total counts it twice"
        ),
        N_("If it is a total, delete the row; if it is an entry, it can also be moved further up"),
        ROW_DOUBT,
        example="water/2026-09.csv 第 4 行",
    ),
    "total-suspected": Wording(
        N_(
            "This row is labelled as a total but does not equal the sum of the other rows; if it is a total, it inflates the table's total"
        ),
        N_("If it is a total, check the rows and delete it; if not, give it another name"),
        ROW_DOUBT,
        example="water/2026-09.csv 第 4 行「组」",
    ),
    "ballots-exceed": Wording(
        N_("{round}: {less} ({less_count}) is greater than {more} ({more_count})"),
        N_("Check these two figures"),
        example="election/2026-02-08.yaml 第 5 行「参加投票」 | less=参加投票 | less_count=610 | more=登记选民 | more_count=600 | round=首次投票",
    ),
    "ballots-split": Wording(
        N_("{round}: {less} add up to {less_count}, but {more} is {more_count}"),
        N_("Check these figures, and enter 0 where there were none"),
        example="election/2026-02-08.yaml 第 5 行「有效票」 | less=有效票 ＋ 废票 | less_count=497 | more=收回选票 | more_count=498 | round=首次投票",
    ),
    "ballots-ceiling": Wording(
        N_(
            "{post}: the candidates' votes total {votes}, which is more than {whole} ({valid}) × the number of seats ({seats})"
        ),
        N_("Check the vote counts and the number of seats"),
        example="election/2026-02-08.yaml 第 11 行「得票」 | post=主任 | seats=1 | valid=490 | votes=491 | whole=有效票",
    ),
    "ballots-seats": Wording(
        N_("{post}: the number of seats is {seats}, but the table shows {elected} elected"),
        N_("Check who was elected"),
        example="election/2026-02-08.yaml 第 11 行「结果」 | elected=2 | post=主任 | seats=1",
    ),
    "ballots-reference": Wording(
        N_("“{round} {post}” is not recorded in “{part}”"),
        N_("Add the matching row, or correct the round and post"),
        example="election/2026-02-08.yaml 第 12 行「得票」 | part=职数 | post=委员 | round=另行选举",
    ),
    "votes-split": Wording(
        N_("Votes for, votes against and abstentions add up to {sum}, but {present} people were present"),
        N_("Check these four figures"),
        example="village_rules/2026.yaml 第 12 行「同意」 | present=28 | sum=29",
    ),
    # Relations within a row, and of a head to its lists
    "sums": Wording(
        N_("{target} is given as {stated}, but {terms} comes to {computed}"),
        N_("Check these figures; usually a sign is wrong or a cell is empty"),
        example="ties/2026.yaml 第 4 行「节余」 | computed=20.00 | stated=-20.00 | target=节余 | terms=预算 300.00 － 决算 280.00",
    ),
    "limits": Wording(
        N_("{less} ({less_count}) is greater than {more} ({more_count})"),
        N_("Check these two figures; if they were swapped, swap them back"),
        example="ties/2026.yaml 第 3 行「决算」 | less=决算 | less_count=320.00 | more=预算 | more_count=300.00",
    ),
    "counts": Wording(
        N_("{target} is given as {stated}, but “{part}” lists {rows}"),
        N_("Add any missing entries, delete any extra ones, or correct {target}"),
        example="ties/2026.yaml 第 5 行「项数」 | part=明细 | rows=2 | stated=3 | target=项数",
    ),
    "part-totals": Wording(
        N_("{target} is given as {stated}, but {column} in “{part}” adds up to {computed}"),
        N_("Check the total and the rows"),
        example="ties/2026.yaml 第 2 行「预算」 | column=金额 | computed=120.00 | part=明细 | stated=300.00 | target=预算",
    ),
    "distinct": Wording(
        N_("{first} and {second} are the same person"),
        N_(
            "These two tasks should be done by different people; if one person really did both, explain in the remarks"
        ),
        CONDUCT,
        example="ties/2026.yaml 第 11 行「保管人」 | first=批准人 | second=保管人",
    ),
    "credit-code": Wording(
        N_("“{value}” is not a valid unified social credit code"),
        N_(
            "Copy the code from the certificate again. It has 18 characters and never contains I, O, S, V or Z"
        ),
        example="ties/2026.yaml 第 12 行「代码」 | value=54999901MC00000010",
    ),
    "credit-code-kind": Wording(
        N_("“{value}” is not a valid code for this type of organisation"),
        N_("The code here should begin with {allowed}; check it against the certificate"),
        CONDUCT,
        example="ties/2026.yaml 第 12 行「代码」 | allowed=54、N2 | value=91999901MC0000001U",
    ),
    # Numbers and rows
    "ratio": Wording(
        N_("{target} is given as {stated}, but {of_name} {of} ÷ {base_name} {base} = {computed}"),
        N_("Check these figures, rounding to the number of decimal places shown in the table"),
        example="figures/2026.csv 第 2 行「百分比」 | base=200 | base_name=基数 | computed=75.00 | of=150 | of_name=数 | stated=57.00 | target=百分比",
    ),
    "of-which": Wording(
        N_(
            "{series}the “of which” rows total {parts}, which is more than the {amount} for “{whole}” in row {line}"
        ),
        N_(
            "Check these rows. “Of which” rows break down another row, so they may add up to less than that row, but not more"
        ),
        example="figures/2026.csv 第 6 行「实际」 | amount=1,000.00 | line=4 | parts=1,000.01 | series= | whole=捐款",
    ),
    "sum-in-words": Wording(
        N_("The amount in words reads {read}, but {target} is {stated}"),
        N_("Check the amount in words and the figure"),
        example="figures/2026.csv 第 2 行「大写」 | read=208.00 | stated=280.00 | target=实际",
    ),
    "sum-in-words-form": Wording(
        N_("This amount in words cannot be read"),
        N_("Write the amount in Chinese financial numerals, as on a cheque"),
        NOTICE,
        example="figures/2026.csv 第 2 行「大写」",
    ),
    "not-negative": Wording(
        N_("{column} is {value}; it cannot be less than 0"),
        N_(
            "Check whether this row's income and expense are swapped, a sign is wrong, or an income entry is missing"
        ),
        example="figures/2026.csv 第 2 行「库存现金」 | column=库存现金 | value=-0.01",
    ),
    "budget-exceeded": Wording(
        N_("{actual_name} ({actual}) exceeds {plan_name} ({plan}) by {more}"),
        N_(
            "Check the figures; if the plan really was exceeded, give the reason and, for spending, the meeting that approved it"
        ),
        CONDUCT,
        example="figures/2026.csv 第 3 行「实际」 | actual=36,000.01 | actual_name=实际 | more=0.01 | plan=36,000.00 | plan_name=计划",
    ),
    "threshold-exceeded": Wording(
        N_("{column} is {value}, more than {limit}{basis}"),
        N_("Check the figure; if it really exceeds the limit, explain why in the remarks"),
        CONDUCT,
        example="figures/2026.csv 第 2 行「每人筹资」 | basis=（《某省某办法》第八条） | column=每人筹资 | limit=300 | value=300.01",
    ),
    "required-when": Wording(
        N_("{reason}: the record does not show {column}{basis}"),
        N_("Fill in {column}; if there really is none, explain in the remarks"),
        CONDUCT,
        example="figures/2026.csv 第 7 行「会议」 | basis=（县里的规定） | column=会议 | reason=计划是 50,000.01，超过 50,000.00",
    ),
    "repeated": Wording(
        N_("This row has the same {columns} as row {line}"),
        N_(
            "If it was entered twice, delete it; if it is a different entry or person, write what tells the two apart"
        ),
        AMOUNT_DOUBT,
        example="matters/2026.csv 第 5 行「事项」 | columns=收到日、事项 | line=4",
    ),
    "sequence-gap": Wording(
        N_("{column} jumps from “{before}” to “{after}”, leaving a gap of {missing}"),
        N_("Check whether an entry is missing; if a number was cancelled, explain this in the remarks"),
        CONDUCT,
        example="matters/2026.csv 第 4 行「编号」 | after=办-005 | before=办-002 | column=编号 | missing=2",
    ),
    "not-ascending": Wording(
        N_("{column} is {value}, {less} than {previous} in row {line} above"),
        N_("Check this row and the one above; if both are right, put them in order"),
        CONDUCT,
        example="matters/2026.csv 第 5 行「收到日」 | column=收到日 | less=早 | line=4 | previous=2026-01-28 | value=2026-01-03",
    ),
    "overlap": Wording(
        N_("{thing}: the term starting on {start} overlaps the term in row {line}"),
        N_(
            "Check the terms; if the asset really was divided between two parties, give each part a different name"
        ),
        CONDUCT,
        example="matters/2026.csv 第 5 行「租期起」 | line=4 | start=2026-06-30 | thing=东塘：",
    ),
    # Checks that compare two tables of one village
    "reference-missing": Wording(
        N_("{value} is not found under “{to}” of {item}"),
        N_("Check the spelling, or add the missing record to that table"),
        CONDUCT,
        example="grants/2026-02--orphan.csv 第 2 行「凭证」 | item=财务收支 | to=凭证号 | value=「记-020」",
    ),
    "cross-total": Wording(
        N_("{what}{own} totals {stated} in this table, but {other} totals {computed} in {item} for {period}"),
        N_("Compare the two tables and correct the one that is wrong"),
        example="grants/2026-02--orphan.csv 第 3 行「金额」 | computed=320.50 | item=财务收支 | other=支出 | own=金额 | period=2026年2月 | stated=50.50 | what=银行：",
    ),
    "exclusive": Wording(
        N_(
            "The person in this row is also listed under “{scheme}” for the same month, in row {line} of {file}"
        ),
        N_("These two subsidies cannot be received at the same time; check both lists"),
        CONDUCT,
        example="grants/2026-02--orphan.csv 第 3 行「户编号」 | file=content/qingxi/qingshi/grants/2026-02--hardship.csv | line=2 | scheme=困境补助",
    ),
    "too-late": Wording(
        N_("{column} is {date}; it should be before {other} of {item} ({other_date}){basis}"),
        N_("Check these two dates; if it really was done late, explain why"),
        CONDUCT,
        example="matters/2026.csv 第 4 行「公布日」 | basis=（《某省某办法》第九条） | column=公布日 | date=2026-02-08 | item=换届选举 | other=选举日 | other_date=2026-02-08",
    ),
}
