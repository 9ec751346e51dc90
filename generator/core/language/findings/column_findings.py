"""Messages of findings about the headings, columns and cells of a clerk's sheet."""

from __future__ import annotations

from generator.core.language.finding_kinds import AMOUNT_DOUBT, CONDUCT, NOTICE
from generator.core.language.translate import N_, Wording

COLUMN_CONTENTS: dict[str, Wording] = {
    "sheet-column-matters": Wording(
        N_("The column “{heading}” contains {holds}; if it is left out, the published figures may be wrong"),
        N_(
            "To import this column, use --map {typed}=COLUMN. If you have checked that it can be left out, use --map {typed}= (with nothing after the equals sign)"
        ),
        at_desk=N_(
            "Under “Match columns”, select the matching column, or leave it out if you have checked that it is not needed"
        ),
        in_sheet=N_(
            "To import this column, rename it to one of the standard column names; if it can be left out, delete it"
        ),
        example="表.xlsx 第 2 行 | heading=扣款 | holds=金额，和别的列算不到一起 | typed=扣款",
    ),
    "sheet-amount-meaning": Wording(
        N_("“{heading}” {doubt}, so it cannot be read as “{column}”"),
        N_(
            "Add a “{column}” column to the sheet. If this column already contains that figure, use --map {typed}={column}; if it corresponds to a different column, use --map {typed}=COLUMN"
        ),
        at_desk=N_(
            "Under “Match columns”, select the matching column; if the sheet lacks this figure, add a column and upload the sheet again"
        ),
        in_sheet=N_(
            "Add a column for this figure; if this column already contains it, change its heading to the standard column name"
        ),
        example='表.xlsx 第 2 行「年租金」 | heading=租金(元/月) | doubt=是每月的数 | column=年租金 | typed="租金(元/月)"',
    ),
    "sheet-monthly-roll": Wording(
        N_("“{heading}” is a monthly amount, so the list is filed under the most recent month of its period"),
        N_(
            "To publish the total paid for the whole period, add a column for the number of months or for “{column}”"
        ),
        NOTICE,
        example="低保名单.csv 第 1 行「金额」 | heading=月保障金额 | column=金额",
    ),
    "sheet-state": Wording(
        N_("This row's “{heading}” is “{state}”, yet once published it would count as paid"),
        N_(
            "If no money was received or paid, delete this row and update the total. Otherwise, add --row {cell}=entry, or use --map {typed}= to leave the column out"
        ),
        at_desk=N_(
            "If the money was not paid, delete this row and correct the total; if it was, mark the row as a record, or correct this cell"
        ),
        in_sheet=N_(
            "If the money was not paid, delete the row and correct the total; if it was, correct this cell"
        ),
        example="表.xlsx 第 4 行 | cell=Sheet1:D4 | heading=发放状态 | state=发放失败 | typed=发放状态",
    ),
    "sheet-state-passed": Wording(
        N_("This row's “{heading}” is “{state}”; you left that column out, so the row counts as paid"),
        N_("Check this row, and delete it if no money was received or paid"),
        NOTICE,
        example="表.xlsx 第 4 行 | heading=发放状态 | state=发放失败",
    ),
    "sheet-not-household": Wording(
        N_("{doubt}; the site counts each row as one household, so the count would be wrong"),
        N_(
            "Use one row per household. Merge rows for the same household, adding up their amounts, and split rows that cover several households. Grants to organisations belong in a public table: enter them in the ledger, or ask the county to add an item for them. If each row really is one household, add --row {cell}=entry"
        ),
        at_desk=N_(
            "Use one row per household, and upload the file again. Merge rows for the same household, adding up their amounts, and split rows that cover several households. If each row really is one household, mark this row as a record"
        ),
        in_sheet=N_(
            "Use one row per household. Merge rows for the same household, and split rows that cover several households. If each row really is one household, say so when you submit the table"
        ),
        example="表.xlsx 第 4 行 | cell=Sheet1:C4 | doubt=这一行和第 3 行是同一个姓名",
    ),
    "sheet-unpaid-row": Wording(
        N_(
            "This row was left out because its amount is 0, and the site counts every row as a household that was paid"
        ),
        N_("If the amount is missing by mistake, fill it in"),
        NOTICE,
        example="表.xlsx 第 4 行",
    ),
    "sheet-loan-is-claim": Wording(
        N_(
            "This “Loan” is listed under receivables, so it was treated as money owed to the village and recorded as “Other claim”"
        ),
        N_("Check this entry; if it is money that the village owes, move it to the debts section"),
        NOTICE,
        example="表.xlsx 第 4 行",
    ),
    "sheet-side-unknown": Wording(
        N_("It is unclear whether the column “{heading}” contains income or expenses"),
        N_(
            "If the amounts are all income, use --map {typed}=income; if they are all expenses, use --map {typed}=expense. If they are mixed, write the expenses as negative numbers"
        ),
        at_desk=N_(
            "If the amounts are all income or all expenses, select that under “Match columns”; if they are mixed, write the expenses as negative numbers"
        ),
        in_sheet=N_(
            "Change the heading to “income” or “expense”; if there are both, write the expenses as negative numbers"
        ),
        example="表.xlsx 第 2 行 | heading=金额 | typed=金额",
    ),
    "sheet-side-open": Wording(
        N_("The balances do not show whether this entry is income or expense"),
        N_("Put a sign before the amount: + for income, - for an expense"),
        example="表.xlsx 第 3 行",
    ),
    "sheet-debit-unknown": Wording(
        N_("It is unclear whether “{heading}” is money in or money out"),
        N_(
            'In the village\'s own books, a debit is income, so use --map "{heading}=income". On a bank statement, it is an expense, so use --map "{heading}=expense"'
        ),
        at_desk=N_(
            "Choose under “Match columns”. In the village's own books, a debit is income; on a bank statement, it is an expense"
        ),
        in_sheet=N_("In the column that has “{heading}”, write “income” or “expense” in each row"),
        example="表.xlsx 第 2 行 | heading=借",
    ),
    "sheet-two-entries": Wording(
        N_("This row has an income entry and an expense entry that share one date"),
        N_("Add a separate date column for expenses, or put the two entries on separate rows"),
        example="表.xlsx 第 3 行",
    ),
    "sheet-vouchers": Wording(
        N_("The cash and bank entries of this voucher register cannot be determined, because {reason}"),
        N_("Export only the cash and bank accounts from the accounting program, and use that file"),
        example="表.xlsx 第 3 行 | reason=从这一行开始的凭证借贷不平，相差 100.00",
    ),
    "trial-balance-unused": Wording(
        N_("This trial balance cannot be used, because {reason}"),
        N_(
            "Keep it out of the repository, and run cunwu import on it together with the voucher register or journals of the same period. Only its cash and bank balances are used"
        ),
        at_desk=N_("Submit it together with the voucher register or journals of the same period"),
        in_sheet=N_("Submit it together with the voucher register or journals of the same period"),
        example="finance/2026-02.csv 第 3 行 | reason=表里没有逐笔收支，明细科目里还可能有人名",
    ),
    "sheet-category-sums": Wording(
        N_(
            "This sheet has only totals by category. Income and expenses must be published as individual entries"
        ),
        N_(
            "Submit the month's cash book, bank book or bank statement, with the date, description and amount of each entry; the totals by category are calculated automatically"
        ),
        example="表.xlsx 第 4 行",
    ),
}
HEADINGS: dict[str, Wording] = {
    "sheet-header-absent": Wording(
        N_("The header row for “{item}” was not found"),
        N_(
            "The header row may use these column names: {columns}. If yours differ, map them with --map HEADING=COLUMN"
        ),
        at_desk=N_("Check the headings. The column names for this item are: {columns}"),
        in_sheet=N_("Check the headings. The column names for this item are: {columns}"),
        example="表.xlsx | columns=序号、日期、凭证号、摘要、主体、账户、类别、收入、支出、结余、备注 | item=财务收支",
    ),
    "sheet-heading-unknown": Wording(
        N_("It is unclear where the column “{heading}” belongs"),
        N_(
            "Map it with --map {typed}=COLUMN, or use --map {typed}= (with nothing after the equals sign) to leave it unpublished. The mapping is remembered for next month. The table's columns are: {columns}"
        ),
        at_desk=N_(
            "Under “Match columns”, select the matching column, or choose to leave it out; your choice is remembered for next month"
        ),
        in_sheet=N_(
            "Change the heading to a column of this table, or remove the column if it is not to be published. The columns are: {columns}"
        ),
        example='表.xlsx 第 2 行 | columns=序号、日期、凭证号、摘要、主体、账户、类别、收入、支出、结余、备注、票据 | heading=收入(上年) | typed="收入(上年)"',
    ),
    "sheet-heading-twice": Wording(
        N_("Two columns look like “{column}”: {headings}"),
        N_(
            "To use “{heading}”, add --map {typed}={column}; to leave it out, add --map {typed}= (with nothing after the equals sign). The answer is remembered for next month"
        ),
        at_desk=N_("Under “Match columns”, select the column that each heading corresponds to"),
        in_sheet=N_("Keep only one of the columns, or change each heading to the correct column name"),
        example="表.xlsx 第 2 行 | column=结余 | headings=J 结余、L 余额 | heading=余额 | typed=余额",
    ),
    "sheet-column-missing": Wording(
        N_("The column “{column}” is missing"),
        N_(
            "Add the column to the table. If it has a different heading, map it with --map HEADING={column}. If every row has the same value, use --set {column}=VALUE"
        ),
        at_desk=N_(
            "Under “Match columns”, select the heading that corresponds to this column; if every row has the same value, enter it there once"
        ),
        in_sheet=N_(
            "This column was added at the right of the table; fill it in, choosing from the list where there is one"
        ),
        example="表.xlsx 第 2 行「主体」 | column=主体",
    ),
    "sheet-unit": Wording(
        N_("“{heading}” is in {unit}, but the column “{column}” must be in {expected}"),
        N_("Convert the figures to the required unit, then import the table again"),
        example="表.xlsx 第 2 行「收入」 | column=收入 | expected=元 | heading=收入(亩) | unit=亩",
    ),
    "sheet-personal-column": Wording(
        N_("This column ({kind}) was not imported: personal data is not published"),
        N_("No action is needed, but please leave this column out of tables to be published"),
        NOTICE,
        example="表.xlsx | kind=证件号码",
    ),
    "sheet-renumbered": Wording(
        N_(
            "Some rows have no “{column}”, so they were numbered; the other rows' numbers may have changed too"
        ),
        N_("Check the result; next time, you can fill in this column for every row"),
        NOTICE,
        example="表.xlsx | column=序号",
    ),
    "sheet-column-filled": Wording(
        N_("The table has no “{column}”; “{value}” was filled in from {source}"),
        N_("Check this column and correct any mistakes"),
        NOTICE,
        example="表.xlsx | column=主体 | source=上期的余额 | value=村集体",
    ),
    "sheet-categories": Wording(
        N_("“{column}” was filled in from the description for {count} of the rows"),
        N_("Check this column and correct any mistakes"),
        NOTICE,
        example="表.xlsx | column=类别 | count=12",
    ),
    "sheet-category-unsure": Wording(
        N_("The category cannot be determined from the description, so “{value}” is used for now"),
        N_(
            'To set the category, add --map "{column}:DESCRIPTION=CATEGORY" with the description and the category of this row; the answer is remembered for next month'
        ),
        NOTICE,
        at_desk=N_(
            "Change this cell, or confirm it under “Match columns”; the answer is remembered for next month"
        ),
        in_sheet=N_("Check this cell and change it if it is wrong"),
        example="表.xlsx 第 5 行「类别」 | column=类别 | value=未分类",
    ),
    "sheet-category-guessed": Wording(
        N_("The category “{value}” was guessed from the description"),
        N_(
            'To set the category, add --map "{column}:DESCRIPTION=CATEGORY" with the description and the category of this row; the answer is remembered for next month'
        ),
        NOTICE,
        at_desk=N_("Check this cell and change it if it is wrong"),
        in_sheet=N_("Check this cell and change it if it is wrong"),
        example="表.xlsx 第 5 行「类别」 | column=类别 | value=水电费",
    ),
    "sheet-income-unconfirmed": Wording(
        N_(
            "The description suggests “{likely}”. Until that is confirmed, the amount counts as money in, not as income"
        ),
        N_("Choose its category; your answer is remembered for next month"),
        NOTICE,
        example="表.xlsx 第 5 行「类别」 | likely=租赁收入",
    ),
    "sheet-link-likely": Wording(
        N_("This entry's “{column}” may be “{value}”; it was not filled in for you"),
        N_(
            'If so, add --map "{column}:DESCRIPTION={value}", with the description of this row in place of DESCRIPTION; if not, put “none” after the equals sign. The answer is remembered'
        ),
        NOTICE,
        at_desk=N_("If so, write it in the column “{column}”"),
        in_sheet=N_("If so, write it in the column “{column}”"),
        example="表.xlsx 第 5 行 | column=关联 | value=合同 2024-03",
    ),
    "sheet-amount-reckoned": Wording(
        N_(
            "“{column}” is missing from the table, so it was calculated from the other figures in the same row"
        ),
        N_("Check that this is correct"),
        NOTICE,
        example="表.xlsx | column=欠收",
    ),
    "sheet-group-missing": Wording(
        N_("The sheet gives this row no group, so it is not listed under any group (rows like it: {count})"),
        N_("If these households have a group, name it in a line above their rows, or in a column of groups"),
        NOTICE,
        example="名单.xlsx 第 8 行 | count=2",
    ),
    "sheet-group-continued": Wording(
        N_("“{column}” was empty in {count} of the rows and was filled in from the rows above"),
        N_("Check the result; next time, you can fill in this column for every row"),
        NOTICE,
        example="表.xlsx | column=组 | count=12",
    ),
    "sheet-newest-first": Wording(
        N_("The table has the newest entry first; the order was reversed"),
        N_("Check the result; next time, you can put the oldest entry first"),
        NOTICE,
        example="表.xlsx",
    ),
    "sheet-bank-sides": Wording(
        N_(
            "Credits were read as income and debits as expenses, as on a bank statement or in an income or expense account"
        ),
        N_("Check that the income and expenses are correct"),
        NOTICE,
        example="表.xlsx",
    ),
    "sheet-heading-left": Wording(
        N_("The column “{heading}” was not imported: the public table has no such column"),
        N_("Move anything that should be published to the remarks column"),
        NOTICE,
        example="表.xlsx 第 2 行 | heading=天气",
    ),
    "sheet-nothing": Wording(
        N_("The table states that there is nothing to report for {period}"),
        N_(
            "This will be registered as “nothing this period”, so no table is needed; if that is wrong, add the rows"
        ),
        NOTICE,
        example="表.xlsx | period=2026年12月",
    ),
    "sheet-bank-statement": Wording(
        N_(
            "A bank statement was submitted with its ledger. Only the ledger is imported, so that no payment is counted twice"
        ),
        N_("To compare it with the ledger, use cunwu bank import"),
        NOTICE,
        at_desk=N_("Give the statement to the person who reconciles the accounts"),
        in_sheet=N_("Give the statement to the person who reconciles the accounts"),
        example="银行流水.xlsx",
    ),
}
CELL_MEANINGS: dict[str, Wording] = {
    "sheet-red-negative": Wording(
        N_("This figure is red and was read as a reversal, so it is negative"),
        N_("If this is not a reversal, change the text colour to black"),
        NOTICE,
        example="账.xlsx D5「支出」",
    ),
    "sheet-red-figure": Wording(
        N_(
            "Amounts that are red, or that conditional formatting may make red, may be reversals (rows: {rows})"
        ),
        N_(
            "Give the passbook's closing balance or the total paid with --against, or write each reversal as a negative number, such as -200.00. If all these amounts are positive, you can also add --row {cell}={role}"
        ),
        at_desk=N_("A reversal is published as a negative number, such as -200.00, which you can also type"),
        in_sheet=N_(
            "Write each reversal as a negative number, such as -200.00, and remove the red from the rest"
        ),
        example="账.xlsx Sheet1 A5 | rows=5 | cell=Sheet1:A5 | role=entry",
    ),
    "sheet-reversal-positive": Wording(
        N_("This row mentions a reversal, but its amount is positive and was read as positive"),
        N_("Write a reversal in the original column, as a negative number such as -200.00"),
        AMOUNT_DOUBT,
        example="账.xlsx D5「支出」",
    ),
    "sheet-month-unsure": Wording(
        N_("Spreadsheets drop a trailing 0, so this may be January or October"),
        N_("Write {year}-01 or {year}-10"),
        example="低保.xlsx E3「起始年月」 | year=2024",
    ),
    "sheet-amount-both": Wording(
        N_("This row has both income and expense"),
        N_("Split it into two rows of one entry each"),
        example="账.xlsx C4「收入」",
    ),
    "sheet-parties-own": Wording(
        N_(
            "In {count} of the rows (this is the first), the payee of income or the payer of an expense was not stored, because that is normally the village itself. If it is the other party, head the column “Counterparty” and import again"
        ),
        N_(
            "If the column names the other party of both income and expenses, head it “Counterparty”; otherwise no action is needed"
        ),
        NOTICE,
        example="账.xlsx 第 4 行 | count=1",
    ),
    "sheet-parties-unkept": Wording(
        N_(
            "The sheet's payees, handlers and approvers were not kept: they must not be public, and this machine has no private folder"
        ),
        N_(
            "The ledger is imported as usual. To store these details too, ask the administrator to connect this computer to the private repository, and import again"
        ),
        NOTICE,
        example="账.xlsx",
        at_desk=N_("The ledger is accepted; if these columns must be kept, tell the county"),
    ),
    "sheet-parties-differ": Wording(
        N_(
            "The saved payees, handlers and approvers differ from those in this sheet. The saved details have been kept"
        ),
        N_("The saved details are in {path}; if this sheet is correct, import it again with --replace"),
        NOTICE,
        at_desk=N_("Check which of the two is right"),
        in_sheet=N_("Check which of the two is right"),
        example="账.xlsx | path=content_private/qingxi/qingshi/finance/2026-10.parties.csv",
    ),
    "sheet-parties-replaced": Wording(
        N_(
            "For {count} of the rows, the stored payee, handler or approver will be replaced with the one in this sheet"
        ),
        N_(
            "These columns are not in the public table, so this is not a correction; check that the change is intended"
        ),
        NOTICE,
        example="账.xlsx | count=2",
    ),
    "sheet-parties-lost": Wording(
        N_(
            "The stored payees, handlers and approvers for {count} of the rows were discarded, because those rows are missing from this sheet or cannot be identified"
        ),
        N_(
            "If those entries still apply, fill in their payee, handler and approver and submit the sheet again"
        ),
        NOTICE,
        example="账.xlsx | count=2",
    ),
    "sheet-parties-public": Wording(
        N_(
            "In {count} of the rows (such as row {rows} of the sheet), the description, remarks or receipt caption also appears to name a payee, handler or approver. These cells will be published"
        ),
        N_(
            "Remove anything private from those cells. Anything already published remains in the correction history until you ask the county to purge it"
        ),
        CONDUCT,
        example="账.xlsx | count=1 | rows=5",
    ),
    "sheet-parties-stayed": Wording(
        N_("{columns} could not be found in this sheet, so the previously stored values were kept"),
        N_(
            "If the sheet has this column under a different heading, rename the column and submit the sheet again"
        ),
        NOTICE,
        example="账.xlsx | columns=经办人",
    ),
    "sheet-parties-number": Wording(
        N_(
            "In {count} of the rows, the payee, handler or approver cell contains a number or other personal data, which was not saved"
        ),
        N_("Write only names in these three columns, without account or phone numbers"),
        NOTICE,
        example="账.xlsx | count=1",
    ),
    "sheet-answers-forgotten": Wording(
        N_(
            "Your answers were applied but not saved, because descriptions can contain names and this computer has no private folder"
        ),
        N_("To save your answers, ask the administrator to connect this computer to the private repository"),
        NOTICE,
        example="表.xlsx",
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
}
