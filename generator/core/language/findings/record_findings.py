"""Messages of findings about files, tables, cells, documents and the register."""

from __future__ import annotations

from generator.core.language.finding_kinds import AMOUNT_DOUBT, CONDUCT, NOTICE, ROW_DOUBT, TEXT_DOUBT
from generator.core.language.findings.privacy_findings import IN_LIST_FOLDER
from generator.core.language.translate import N_, NN_, Wording

# The advice for a file whose layout was not understood. Reports print the form below it.
REWRITE = N_("Rewrite the file in the form of its item")
RENEW_COMMITMENT = N_(
    "Check the list, then start a correction at the desk. If the list is correct, submit it unchanged and have a reviewer sign it. If the county does not require sign-off, you can instead run cunwu import --display FILE or cunwu privacy seal"
)

RECORDS: dict[str, Wording] = {
    # Files and folders
    "file-unreadable": Wording(
        N_("This file or folder cannot be opened"),
        N_("Check that it is not damaged and that you have permission to read it"),
        example="finance/2026-02.csv",
    ),
    "file-link": Wording(
        N_("This is a link, not the file itself"),
        N_(
            "Replace the link with the file itself; links are never read, because they may point outside the folder"
        ),
        example="content/qingxi/he/village.yaml",
    ),
    "file-encoding": Wording(
        N_("The text encoding cannot be determined: {why}"),
        N_(
            "In WPS or Excel, save tables as “CSV UTF-8 (Comma delimited)”; in Notepad, save text with the encoding UTF-8"
        ),
        example="finance/2026-02.csv 第 1 行 | why=文件已损坏、混用了几种编码，或者用了不支持的编码",
    ),
    "file-nul": Wording(
        N_("The file contains NUL bytes and is not text"),
        N_(
            "This is probably another type of file renamed to .csv; open it in WPS or Excel and save as “CSV UTF-8 (Comma delimited)”"
        ),
        example="finance/2026-02.csv 第 3 行",
    ),
    "file-too-large": Wording(
        N_("The file was not read because it is {size} MB; the limit is {limit} MB"),
        N_("Check whether this is the wrong file; if it really is this large, split it by period"),
        example="finance/2026-02.csv | limit=32 | size=40",
    ),
    "file-empty": Wording(
        N_("The file is empty"),
        N_(
            "Fill it in. If there is nothing to report, delete this file and enter “Nothing this period” in the register"
        ),
        example="finance/2026-02.csv",
    ),
    "file-type": Wording(
        N_("Files for “{item}” must end in .{suffix}"),
        N_("The file was not read. {advice}"),
        example="notice/2026-03-01.txt | item=通知公告 | suffix=yaml | advice=请导入它，再把它移出仓库："
        "cunwu import ……",
    ),
    "file-income-statement": Wording(
        N_("This is the statutory income statement. You do not need to rewrite it, but it must be imported"),
        N_("Import it, then move it out of the repository: {command}"),
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026.csv | command=cunwu import …… --item interim_income",
    ),
    "file-suffix": Wording(
        N_("The file name must end in .{suffix}, in lower case; this file was not read"),
        N_("Rename it to {name}; its content can stay as it is"),
        example="publications.CSV | name=publications.csv | suffix=csv",
    ),
    "file-unexpected": Wording(
        N_("This file was not read, because it is unclear which item it belongs to"),
        N_("Remove it, or move it into its item's folder"),
        NOTICE,
        example="content/readme.md",
    ),
    "folder-not-village": Wording(
        N_("There is no {file} in this folder, so its files were not read"),
        N_("Add {file} (for a village, you can run cunwu new-village), or move this folder elsewhere"),
        example="content/qingxi/he | file=village.yaml",
    ),
    "folder-name": Wording(
        N_("“{name}” cannot be used in a URL"),
        N_(
            "Use only lower-case letters, digits and hyphens, at most 40 characters; county, assets, dictionary, villages, search and 404 are reserved"
        ),
        example="content/qingxi/he/village.yaml 第 1 行「slug」 | name=河村",
    ),
    "slug-duplicate": Wording(
        N_("The slug “{slug}” is already used by {other}; this village was not built"),
        N_("Use a different slug, but do not change one that has already been published"),
        example="content/qingxi/yi/village.yaml | other=content/qingxi/qingshi | slug=xi",
    ),
    "village-file": Wording(
        N_("{problem}"),
        N_(
            "Correct the file. Until then, its last readable version is used; if there is none, the records here are not read"
        ),
        example="content/qingxi/he/village.yaml 第 3 行「code」 | problem=应当是 12 位数字，写在引号里",
    ),
    "item-unknown": Wording(
        N_("There is no disclosure item “{folder}”; the files in this folder were not read"),
        N_(
            "Rename the folder to finance, subsidy, election, village_rules or another code that cunwu items lists; "
            "for a new item, write its schema first"
        ),
        example="fishpond | folder=fishpond",
    ),
    "item-must-be-private": Wording(
        N_("This file was not read: “{item}” lists people, so its public folder may hold only totals"),
        IN_LIST_FOLDER,
        at_desk=N_("The table does not need to be changed; report this to the county"),
        example="subsidy/2026Q1--elderly.csv | item=补贴发放 "
        "| file=content/qingxi/qingshi/subsidy/2026Q1--elderly.csv",
    ),
    "item-must-be-public": Wording(
        N_("“{item}” is a public item but is in the private folder, so it was not read"),
        N_("Move it to the content folder"),
        example="notice | item=通知公告",
    ),
    "mark-unreadable": Wording(
        N_("This cannot be read, so it is not used to mark any page as “reconciled with the bank”"),
        N_(
            "The program writes this file, so do not edit it; restore it, or ask the township to reconcile again"
        ),
        NOTICE,
        example="reconciled.csv 第 2 行",
    ),
    "parties-unfit": Wording(
        N_("This row's payee, handler and approver do not match any ledger entry and were not used"),
        N_(
            "Copy the number, date, description and amount from that period's ledger, writing dates as 2026-02-03 and amounts as 1200.50; if the entry no longer exists, delete this row"
        ),
        NOTICE,
        example="finance/2026-02.parties.csv 第 2 行",
    ),
    "parties-unreadable": Wording(
        N_("No header row was found, so the file's payees, handlers and approvers were not used"),
        N_(
            "Save it as CSV, with the headings “number,date,description,amount,other_party,handled_by,approver”"
        ),
        NOTICE,
        example="finance/2026-02.parties.csv",
    ),
    "links-unread": Wording(
        N_("This row of links cannot be read and was not used"),
        N_("The columns are {columns}; write dates as 2026-09-03 and amounts in figures only"),
        NOTICE,
        example="links.csv 第 2 行 | columns=序号、日期、金额、关联、决议、填写人、填写日",
    ),
    "changed-record-missing": Wording(
        N_("The record named in “{column}” is not among this village's records"),
        N_("Write the folder and file name of the record being amended, such as notice/2026-08-03--water"),
        CONDUCT,
        at_desk=N_("Choose the record being amended from the list"),
        example="notice/2026-02-20.yaml 第 4 行「变更」 | column=变更",
    ),
    "item-not-applicable": Wording(
        N_("{village} does not publish “{item}”; this file was not read"),
        N_("Check whether the file is in the wrong place"),
        example="content/qingxi/_township/finance/2026-01.csv | item=财务收支 | village=清溪镇",
    ),
    "schema-not-valid": Wording(
        N_("“{item}” has no schema that is valid in {period}, so this file was not read"),
        N_(
            "Check whether the period in the file name is wrong; if not, ask the county to add the schema for that period (schemas folder)"
        ),
        example="well/2025.csv | item=水井 | period=2025年",
        at_desk=N_("Check the period; if it is right, tell the county"),
    ),
    "period-unknown": Wording(
        N_("“{name}” is not a period"),
        N_("The file was not read. {advice}"),
        example="finance/2026-13.csv | name=2026-13.csv | advice=照里面的日期，请改名：git mv ……",
    ),
    "period-kind": Wording(
        N_("“{name}” is not a valid period for “{item}”"),
        N_("Write it like this: {example}"),
        example="finance/2026-03-05.csv | example=2026-03.csv | item=财务收支 | name=2026-03-05.csv",
        at_desk=N_("Correct the period under “This table is”"),
    ),
    "period-duplicate": Wording(
        N_("There is already a file for this period: {other}"),
        N_("The file was not read. {advice}"),
        example="finance/2026年2月.csv | other=content/qingxi/qingshi/finance/2026-02.csv"
        " | advice=要更正，请改那一个，删去这一个；是同一期的另一份，请在文件名末尾加上 --2",
    ),
    "file-overwritten": Wording(
        N_("This file is published as the record for {period}, and now holds another record"),
        N_(
            "If it is a correction, {fix}. Otherwise give the new record its own file, and restore the published one: {command}"
        ),
        at_desk=N_("Submit the new record on its own, and leave the published one as it is"),
        example="finance/ledger.csv | period=2026年2月 | fix=请把文件改名为 2026-02.csv | command=git mv …",
    ),
    "period-overlap": Wording(
        N_("This ledger was not accepted because {period} overlaps the existing ledger for {other}"),
        N_(
            "Each date must belong to only one ledger; merge the ledgers, or keep only periods that do not overlap"
        ),
        example="finance/2026Q1.csv | other=2026年1月 | period=2026年第一季度",
    ),
    # The shape of a table
    "csv-syntax": Wording(
        N_(
            'There is an unmatched quotation mark (") in or after this row, so the rest of the file cannot be read'
        ),
        N_(
            "Check this row. If a cell contains straight quotation marks, double each one and enclose the whole cell in another pair, or use Chinese quotation marks instead"
        ),
        example="finance/2026-02.csv 第 5 行",
    ),
    "row-swallowed": Wording(
        N_(
            "Quotation marks have merged the following rows into a cell of this row, so those rows are not counted"
        ),
        N_(
            "Open the file in a text editor and delete the quotation marks in this row and the following ones; to repeat the cell above, write its text again"
        ),
        example="finance/2026-02.csv 第 5 行",
    ),
    "amount-split": Wording(
        N_("A comma seems to have split an amount into two cells"),
        N_(
            "Remove the comma, for example by writing {amount} for {typed}, and add a comma for each empty cell after it; if they really are two cells, add .00 to the first number"
        ),
        example="finance/2026-02.csv 第 5 行 | typed=8,000 | amount=8000",
    ),
    "title-village": Wording(
        N_("This row names another village, but the table is filed under {village}"),
        N_("File that village's rows in its own folder; if they do belong to {village}, correct the name"),
        example="finance/2026-02.csv 第 1 行 | village=溪口村",
    ),
    "title-period": Wording(
        N_("The title says “{stated}”, but the file name says {period}"),
        N_("Check which period it is, and correct the file name or the title"),
        at_desk=N_(
            'Enter the period under "This table is". If you have already done so, click the cell that states the period and correct it'
        ),
        example="finance/2026-02.csv 第 1 行 | period=2026年2月 | stated=2026年1月",
    ),
    "period-dates": Wording(
        N_("No entry is dated in {period}; this looks like the ledger for {meant}"),
        N_(
            "If the dates are wrong or the entries were booked late, enter the dates on which they were booked; if this is the ledger for {meant}, rename it: {command}"
        ),
        at_desk=N_(
            "If the dates are wrong or the entries were booked late, enter the dates on which they were booked; if this is the ledger for {meant}, submit it for that period"
        ),
        in_sheet=N_(
            "If the dates are wrong or the entries were booked late, enter the dates on which they were booked; if this is the ledger for {meant}, submit it for that period"
        ),
        example="finance/2026-03.csv | period=2026年3月 | meant=2026年4月 | command=git mv ……",
    ),
    "period-early": Wording(
        N_(
            "The opening balance of {opening} {unit} is the closing balance of {later}; this looks like the ledger for {meant}"
        ),
        N_(
            "If this really is an earlier ledger, submit it together with the next period; if it is the ledger for {meant}, fix its dates and rename it: {command}"
        ),
        at_desk=N_(
            "If this really is an earlier ledger, submit it together with the next period; if it is the ledger for {meant}, fix its title and dates"
        ),
        in_sheet=N_(
            "If this really is an earlier ledger, submit it together with the next period; if it is the ledger for {meant}, fix its title and dates"
        ),
        example="finance/2026-01.csv | opening=56,800.00 | later=2026年12月 | meant=2027年1月 | unit=元 | command=git mv ……",
    ),
    "period-split": Wording(
        N_("“{name}” and “{other}” may be the same book, so adding their balances may count money twice"),
        N_(
            "If they are one ledger, merge them into one table. If they are separate ledgers, give each its own account or entity"
        ),
        example="finance/2026-02--2.csv | name=2026-02--2 | other=2026-02",
    ),
    "unit-doubt": Wording(
        N_(
            "If the amounts are in the table's stated unit, “{unit}”, the money received or paid comes to {amount} yuan, but the previous balance was only {balance} yuan"
        ),
        N_(
            "If the amounts are in yuan, change “{unit}” to “yuan”; if {unit} is right, add a last row “closing balance” with the passbook's balance in {unit}"
        ),
        example="finance/2026-12.csv | unit=万元 | amount=210,000,000.00 | balance=56,800.00",
    ),
    "header-absent": Wording(
        N_("No header row was found"),
        REWRITE,
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 1 行",
    ),
    "header-missing": Wording(
        N_("The header has no “{column}” column"),
        REWRITE,
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 1 行「日期」 | column=日期",
    ),
    "amount-direction": Wording(
        N_("Nothing shows whether the positive amounts in “{heading}” are money in or money out"),
        N_("Head the column “income” or “expense”, use a column for each, or accept a proposed mapping"),
        example="finance/2026-01.csv 第 1 行 | heading=金额",
    ),
    "currency-other": Wording(
        N_("These amounts are in {currency}, but would be published in {unit}"),
        N_(
            "Convert the amounts to {unit}, and remove “{currency}” here. If all of the village's ledgers are in that currency, set “currency” in its mappings.yaml instead"
        ),
        at_desk=N_("Convert the amounts to {unit}, and remove “{currency}” here"),
        example="finance/2026-02.csv 第 2 行 | currency=$ | unit=CNY",
    ),
    "notation-unconfirmed": Wording(
        N_("The notation of this table's dates or amounts needs to be confirmed"),
        N_("Accept a proposed mapping, or write dates as 2026-03-05 and amounts as 1234.50"),
        example="finance/2026-02.csv 第 1 行",
    ),
    "days-missing": Wording(
        N_("These entries state a month but no day"),
        N_(
            "Write each entry's full date. To publish entries without a day, set “optional: [date]” in the village's mappings.yaml"
        ),
        at_desk=N_("Write each entry's full date"),
        example="finance/2026-02.csv 第 2 行「日期」",
    ),
    "months-missing": Wording(
        N_("This table covers several months, but its entries state only a day"),
        N_("Write the month in each date, as in 2026-03-05, or use one table for each month"),
        example="finance/2026Q1.csv 第 2 行「日期」",
    ),
    "mapping-proposed": Wording(
        N_("A way to read these columns is proposed, and needs your confirmation"),
        N_(
            "Check the totals of money in and money out, then run {command} (or another number below). Later files with these headings are read the same way.{proposals}"
        ),
        at_desk=N_("Check the totals, and accept the mapping that is right"),
        example="finance/2026-02.csv 第 1 行 | command=cunwu import content/dong/xi/finance/2026-02.csv --accept 1 | proposals=……",
    ),
    "mapping-invalid": Wording(
        N_("The saved mappings cannot be used: {problem}"),
        N_("Fix this file. Until then, its last readable version in git is used, if there is one"),
        example="mappings.yaml 第 3 行 | problem=另一条对应关系的表头和这一条相同",
    ),
    "header-unit": Wording(
        N_("“{unit}” is not the unit used to publish the column “{column}”"),
        N_("Use the unit from the data dictionary in both the heading and the figures"),
        example="finance/2026-02.csv 第 1 行「收入」 | column=收入 | unit=亩",
    ),
    "header-duplicate": Wording(
        N_("“{column}” appears more than once in the header row"),
        N_("Keep only one"),
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 1 行「摘要」 | column=摘要",
    ),
    "header-unknown": Wording(
        N_(
            "The column “{column}” is not recognised, and the figures may be wrong without it. It appears to contain: {holds}"
        ),
        N_(
            "Move its content into the standard columns ({columns}), then delete the column. If it does not affect any figure, ask the county to add it to unshown in this item's vocabulary file, or in its schema if it names none"
        ),
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 1 行「手续费」 | column=手续费 | holds=钱数 | columns=序号、日期、凭证号、摘要、主体、账户、类别、收入、支出、结余、备注",
    ),
    "counter-account-unused": Wording(
        N_(
            "“{column}” is neither published nor used as the category, so these amounts count only as money in and money out"
        ),
        N_(
            "Write the names of the statutory accounts, because a code alone is not enough, or add a category column"
        ),
        NOTICE,
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 1 行「对方科目」 | column=对方科目",
    ),
    "sub-account-cut": Wording(
        N_("Sub-accounts may name people, so only those with standard names are published"),
        N_("Nothing needs to change: the money is counted under its main account"),
        NOTICE,
        example="finance/2026-02.csv 第 4 行",
    ),
    "sub-account-name": Wording(
        N_(
            "A sub-account seems to name a person. The site leaves it out, but the repository keeps the file as it is"
        ),
        N_(
            "Delete the names from the accounts before you push (with git commit --amend if they are committed), or use cunwu import, which never writes them"
        ),
        NOTICE,
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 4 行",
    ),
    "extra-unshown": Wording(
        N_("“{names}” is left off the site; the rest is published"),
        N_(
            "To publish it, add it to fields in this item's schema. To silence this warning, add it to unshown in the item's vocabulary file, or in the schema if it names none"
        ),
        NOTICE,
        at_desk=N_(
            "To stop this warning, ask the county administrator to add the column under Settings, Category words; to publish it, ask the county's technician"
        ),
        example="finance/2026-02.csv 第 1 行「部门」 | names=部门",
    ),
    "header-personal": Wording(
        N_("“{column}” contains personal data and is not allowed here"),
        N_(
            "Delete this whole column from the table before submitting; if it was submitted before, it is still in the history: ask the county to purge it with cunwu privacy purge"
        ),
        at_desk=N_("Delete this whole column and upload again; if it was submitted before, tell the county"),
        example="finance/2026-02.csv 第 1 行「身份证号」 | column=身份证号",
    ),
    "rows-missing": Wording(
        N_("The table has a header row but no data"),
        N_(
            "Add the data; if there is nothing this period, delete this file and write “Nothing this period” in the register"
        ),
        example="finance_summary/2025Q4.csv 第 1 行",
    ),
    "columns-too-many": Wording(
        N_("The table has more than {limit} columns, so it was not read"),
        N_("Delete the extra columns on the right, and write one record in each row"),
        example="finance/2026-02.csv 第 1 行 | limit=256",
    ),
    "rows-too-many": Wording(
        N_("The table has more than {limit} rows, so the rest were not read"),
        N_("Check for extra empty rows at the end; if there really are this many, split it by period"),
        example="finance/2026-02.csv 第 100001 行 | limit=100000",
    ),
    "row-unread": Wording(
        N_("This row is neither a complete record nor a total that can be checked"),
        N_(
            "If this row is a record, complete it. If it is the heading of the rows below, move what it says into a column of each of them. If the table uses a different layout, move the file out of the repository and use cunwu import"
        ),
        at_desk=N_("Submit the original sheet here again"),
        example="finance/2026-02.csv 第 4 行",
    ),
    "statement-row": Wording(
        N_("It is unclear whether this row is income, an expense, a total or a balance"),
        N_(
            "If it is a total or a surplus, check its figure. Call a balance of money Opening balance or Closing "
            "balance, and mark each other row as Income or Expense"
        ),
        example="finance_summary/2025Q4.csv 第 2 行「金额」",
    ),
    "line-unread": Wording(
        N_("This line outside the table states an amount, which is neither checked nor published"),
        N_("To publish it, put it in a row of the table or in that row's remark"),
        ROW_DOUBT,
        example="finance/2026-02.csv 第 7 行",
    ),
    "row-doubt": Wording(
        N_("This row may be an entry or something else ({what})"),
        N_("If it is something else ({what}), {remedy}. If it is an entry, {answer}"),
        example="finance/2026-02.csv 第 5 行 | what=结余 | remedy=请把它的名称写成「本月结余」 | answer=可以在备注里写 [单独一笔]；或者请写上它的「类别」或「余额」，没有这一列的加一列",
    ),
    "row-unpaid": Wording(
        N_("A row is marked as void or not paid, but its amount is counted"),
        N_(
            "If no money was received or paid, delete the row and update any total. Otherwise, write [separate entry] in its remarks"
        ),
        example="finance/2026-02.csv 第 4 行「摘要」",
    ),
    "remark-differs": Wording(
        N_("This remark seems to contradict the row's figures"),
        N_("Correct the figures or, if the row no longer applies, delete it. Then update any total"),
        AMOUNT_DOUBT,
        example="finance/2026-02.csv 第 4 行「备注」",
    ),
    "debt-side": Wording(
        N_("“{kind}” is published as {means}, but {source} says the opposite"),
        N_(
            "Correct the type. “Accounts receivable” and “Other claim” are for money owed to the village; the other types are for money that it owes"
        ),
        TEXT_DOUBT,
        example="debts/2026Q3.csv 第 4 行「种类」 | kind=应收款 | means=别人欠村里的 | source=上面的小标题",
    ),
    "party-is-village": Wording(
        N_("The other party or the tenant is the village itself"),
        N_("Enter the name of the other party to the transaction"),
        TEXT_DOUBT,
        example="debts/2026Q3.csv 第 4 行「对方」",
    ),
    "total-wrong": Wording(
        N_("This figure differs by {gap} from the value calculated from the rows"),
        N_(
            "The file has {stated}, and the rows give {computed}. Check for a missing row, a wrong amount, or a total that was not updated"
        ),
        example="finance/2026-02.csv 第 7 行「收入」 | gap=100.00 | stated=1,900.00 | computed=1,800.00",
    ),
    "accounts-mixed": Wording(
        N_(
            "The table has the columns of several accounts side by side, and it is unclear which account each amount belongs to"
        ),
        N_(
            "Give each account its own columns for income, expense and balance, or keep one set of them and add an “account” column"
        ),
        example="finance/2026-02.csv 第 1 行",
    ),
    "accounts-total": Wording(
        N_("The total in this row differs from cash plus bank by {gap}"),
        N_("Check this row and fix the wrong figure"),
        example="finance/2026-02.csv 第 3 行 | gap=100",
    ),
    "transfer-doubt": Wording(
        N_(
            "One account paid out the same amount that another received, apart from any interest, so it is unclear whether these are two separate transactions or a deposit or withdrawal"
        ),
        N_(
            "Enter the “category” for this row and for {other}, adding the column if necessary. For a deposit or withdrawal, give both rows the category {category}, which is neither income nor expense"
        ),
        example="finance/2026-02.csv 第 5 行 | other=第 4 行 | category=内部转账",
    ),
    "row-no-money": Wording(
        N_("“{name}” is a closing entry, a provision or an annual total, not money received or paid"),
        N_("Delete this row; if money really was received or paid, say in the description what it was for"),
        example="finance/2026-12.csv 第 6 行 | name=提取公积公益金",
    ),
    "account-no-money": Wording(
        N_("No money is received or paid against the account “{name}”"),
        N_("Delete this row; if money really was received or paid, correct its account"),
        example="finance/2026-12.csv 第 6 行 | name=累计折旧",
    ),
    "row-copied": Wording(
        N_(
            "This entry has the same date, description and amount as row {line} of {period}, and would be counted twice"
        ),
        N_(
            "If it was copied from that table, delete it; if it is another entry, correct its date or say in the description how it differs"
        ),
        example="finance/2026-02.csv 第 2 行 | period=2026年1月 | line=3",
    ),
    "book-repeated": Wording(
        N_("This file repeats a book that is already in {other}, so its money would be counted twice"),
        N_(
            "If it is a copy or a revision, keep only one file. If it belongs to another owner or account, name that in the “entity” or “account” column"
        ),
        example="finance/2026-02--2.csv | other=2026年2月（第 1 份）",
    ),
    "book-statement": Wording(
        N_("This is a bank's statement, not one of the village's books"),
        N_("Remove it from the repository; a statement is only used to reconcile the ledger"),
        example="finance/2026-02--2.csv",
    ),
    "balance-negative": Wording(
        N_("{series}the balance is below zero from this row on, and ends at {closing}"),
        N_(
            "Check this amount and its decimal point, and whether an income or the opening balance is missing"
        ),
        CONDUCT,
        example="finance/2026-02.csv 第 4 行 | closing=-2,600.00 | series=村集体 银行：",
    ),
    "amount-missing": Wording(
        N_("This entry has no amount, so it is in no total"),
        N_("Enter its income or expense; if no money moved, delete the row"),
        AMOUNT_DOUBT,
        example="finance/2026-02.csv 第 4 行",
    ),
    "transfer-half": Wording(
        N_("Internal transfers do not cancel out: {amount} yuan has no matching entry in another account"),
        N_(
            "Add the missing entry or correct its amount. If this is not a transfer between the village's own accounts, change its category"
        ),
        CONDUCT,
        example="finance/2026-02.csv 第 4 行 | amount=7,000.00",
    ),
    "account-unknown": Wording(
        N_("This account is not in the statutory chart, so the entry is shown only as money in or money out"),
        N_("Check the account's name for a typo, or give the row a category"),
        NOTICE,
        example="finance/2026-02.csv 第 4 行",
    ),
    "shown-withdrawn": Wording(
        N_("The published version cannot stay on the site: {why}"),
        N_("If it is published with this error, the whole table will be withdrawn; fix the error first"),
        NOTICE,
        example="finance/2026-02.csv | why=这次还删改了文字或票据，可能是要去掉姓名",
    ),
    "book-doubt": Wording(
        N_(
            "It is unclear whether “{name}” continues “{earlier}”: it opens with {opening}, but the last balance of “{earlier}” for {period} is {closing}"
        ),
        N_(
            "If it is the same group, correct the balance, or write “{name}” as the entity in the earlier ledgers. If it is another group, submit this period's ledger of “{earlier}” with it; an “Opening balance” row is enough"
        ),
        example="finance/2026-02.csv 第 2 行 | closing=250.00 | earlier=三组 | name=东三组 | opening=900.00 | period=2026年1月",
    ),
    "book-numbered": Wording(
        N_(
            "Only a number tells this book from an earlier one ({books}). Numbers are not published, so the two could be mixed up"
        ),
        N_(
            "In this column, replace the name and its number with the name of the earlier book that you mean. For a new book, use a new name without a number"
        ),
        example="finance/2026-02.csv 第 2 行「账户」 | books=农商行、农商行(2)",
    ),
    "book-unnamed": Wording(
        N_(
            "The previous period has several ledgers ({books}), and it is unclear which one this table continues"
        ),
        N_("Add “{columns}” and name the ledger in every row"),
        example="finance/2026-02.csv | books=村集体 银行、村集体 现金 | columns=主体、账户",
    ),
    "opening-as-income": Wording(
        N_(
            "The first income entry equals or is close to the previous period's closing balance, so it may be the balance brought forward"
        ),
        N_(
            "If this is the balance brought forward, change its description to “Opening balance” or delete the row; if it is income, enter its “category”"
        ),
        example="finance/2026-02.csv 第 2 行「收入」",
    ),
    "opening-missing": Wording(
        N_("The opening balance is unknown, so no balance can be computed"),
        N_(
            "Add an “Opening balance” row at the top with the amount (0 if there is none); if the previous period's ledger is missing or wrong, fix that first"
        ),
        example="finance/2026-02.csv 第 2 行",
    ),
    "balance-gap": Wording(
        N_(
            "The ledger for {period} is missing or wrong; from this period on, income and spending are shown without a balance"
        ),
        N_(
            "Commit or fix that ledger. If there were no transactions, declare this with cunwu register --nothing. Alternatively, add an “Opening balance” row with the amount at the top of this ledger"
        ),
        NOTICE,
        at_desk=N_(
            "Submit that ledger, or declare “Nothing this period”. Alternatively, add an “Opening balance” row with the amount at the top of this ledger"
        ),
        example="finance/2026-01.csv | period=2025年12月",
    ),
    "expenses-negative": Wording(
        N_("Every expense is negative, so it is unclear which ones are payments and which are refunds"),
        N_(
            "Write payments as positive numbers, and only reversals and refunds as negatives; if they are all refunds or reversals, add a “balance” column"
        ),
        example="finance/2026-02.csv 第 1 行「支出」",
    ),
    "date-ambiguous": Wording(
        N_(
            "The dates in this column are ambiguous: either the order of year, month and day is unclear, or a date such as 9.3 could mean 9.30"
        ),
        N_("Write this column with the year first, such as 2026-03-04 or 2026/3/4"),
        example="finance/2026-02.csv 第 4 行「日期」 | first_hint=是2026年3月5日的，写 2026-03-05；是2026年5月3日的，写 2026-05-03",
    ),
    "number-ambiguous": Wording(
        N_("The point or comma in this number could be either a decimal or a thousands separator"),
        N_(
            "Write 1234 or 1.23, for example. If the file is semicolon-separated, you can instead save it as comma-separated CSV"
        ),
        example="finance/2026-02.csv 第 4 行「收入」",
    ),
    "row-cells": Wording(
        NN_(
            "This row has {cells} cell, but the header has {columns} columns",
            "This row has {cells} cells, but the header has {columns} columns",
        ),
        N_(
            "Check for an extra or missing comma: write the amount 8,000 as 8000; put content with commas in straight quotation marks, or use Chinese commas"
        ),
        counted_by="cells",
        example="finance/2026-02.csv 第 5 行 | cells=12 | columns=11",
    ),
    "row-unmerged": Wording(
        N_(
            "This line is a git conflict marker: two people changed the same place, and the merge is not finished"
        ),
        N_(
            "Keep the lines that are right and delete the conflict markers, then run git add. To see how to finish or cancel the merge, run git status"
        ),
        example="finance/2026-02.csv 第 5 行",
    ),
    # Cells
    "cell-type": Wording(
        N_("“{value}” is not {expected}"),
        N_("Write only {expected}{example}"),
        example="finance/2026-02.csv 第 4 行「收入」 | value=三千 | expected=数字 | example=，例如 18000.00",
    ),
    "cell-required": Wording(
        N_("This cell must be filled in"),
        N_("Fill it in{example}"),
        example="finance/2026-02.csv 第 5 行「摘要」 | example=，例如 收二组鱼塘承包费",
    ),
    "cell-derived": Wording(
        N_("This cell is empty and cannot be calculated, because the previous value is unknown"),
        N_(
            "Add the missing earlier period, or fix the incorrect one; if the account starts here, fill in this cell{example}"
        ),
        example="finance_summary/2025Q4.csv 第 3 行「金额」 | example=，例如 18000.00",
    ),
    "cell-enum": Wording(
        N_("“{value}” is not one of the allowed values"),
        N_("Only these are allowed: {allowed}"),
        example="finance_summary/2025Q4.csv 第 4 行「主体」 | allowed=村委会、村集体、组级集体、居委会 | value=茶场",
    ),
    "cell-minimum": Wording(
        N_("“{value}” is less than {minimum}"),
        N_("Enter a value no less than {minimum}{reversal}"),
        example="operating_funds/2025Q4.csv 第 2 行「计划拨付」 | minimum=0 | reversal=；冲销和退款在财务收支里写成负数 | value=-13500.00",
    ),
    "cell-maximum": Wording(
        N_("“{value}” is greater than {maximum}"),
        N_("Enter a value no greater than {maximum}"),
        example="well/2026.csv 第 3 行「深度」 | maximum=30 | value=30.1",
    ),
    "cell-length": Wording(
        N_("The length is {length}, but it should be {limit}"),
        N_("Change it to the required length"),
        example="finance/2026-02.csv 第 6 行「摘要」 | length=201 | limit=最多 200 个字",
    ),
    "cell-pattern": Wording(
        N_("“{value}” is not in the required format"),
        N_("Use the required format{example}"),
        example="finance/2026-02.csv 第 2 行「序号」 | example=，例如 001 | value=甲",
    ),
    "cell-number-form": Wording(
        N_("“{value}” is not a plain number"),
        N_(
            "Write only digits and a decimal point: no thousands separators, spaces, plus sign or leading zeros, no full-width digits or scientific notation{example}"
        ),
        example="finance/2026-02.csv 第 4 行「收入」 | example=，例如 18000.00 | value=1_800.00",
    ),
    "cell-step": Wording(
        N_("“{value}” is more precise than the smallest unit, {step}"),
        N_("Enter a multiple of {step}{example}"),
        example="finance/2026-02.csv 第 5 行「支出」 | example=，例如 1234.50 | step=0.01 | value=1320.505",
    ),
    "cell-formula": Wording(
        N_("The content begins with “{start}”, which spreadsheet software treats as a formula"),
        N_("Remove this character from the start"),
        example="finance/2026-02.csv 第 6 行「摘要」 | start=@",
    ),
    "cell-unseen": Wording(
        N_("The value contains invisible characters ({character})"),
        N_(
            "This was probably pasted from a web page or chat; delete the content of this cell and type it again"
        ),
        example="finance/2026-02.csv 第 5 行「摘要」 | character=U+200B",
    ),
    "cell-damaged": Wording(
        N_(
            "A spreadsheet program seems to have damaged this cell: it has a formula error or only #, or a number was cut short or turned into a date"
        ),
        N_(
            "Type the value again from the original. For a long number or a reference such as 3-1, first set the cell's format to “Text”"
        ),
        TEXT_DOUBT,
        example="finance/2026-02.csv 第 6 行「凭证号」",
    ),
    "cell-characters-lost": Wording(
        N_("Some characters in this cell were lost and replaced by question marks, boxes or garbled text"),
        N_(
            "Type it again from the original; if it was lost when saving as CSV, submit the original xlsx; if it is a real question, use a Chinese question mark"
        ),
        TEXT_DOUBT,
        example="finance/2026-02.csv 第 5 行「摘要」",
    ),
    "cell-too-long": Wording(
        N_("This cell has more than {limit} characters"),
        N_("Check whether the wrong text was pasted, or a straight quotation mark is missing"),
        example="finance/2026-01.csv 第 5 行「摘要」 | limit=5000",
    ),
    "frictionless-table": Wording(
        N_("This failed Frictionless validation ({kind})"),
        N_(
            "Check the value against this column's rules in schemas/, which also apply to calculated cells. If you cannot find the problem, tell the administrator"
        ),
        example="finance/2026-02.csv 第 5 行「结余」 | kind=constraint-error",
    ),
    "frictionless-schema": Wording(
        N_("Frictionless does not accept this schema, so its tables cannot be validated: {note}"),
        N_("Ask the administrator to fix the reported problem in this file"),
        example="schemas/finance.yaml | note=example value is not valid",
    ),
    "key-duplicate": Wording(
        N_("This row has the same “{key}” as row {line}"),
        N_("Each row must have a different “{key}”; if a row was entered twice, delete the duplicate"),
        example="finance/2026-02.csv 第 5 行「序号」 | key=序号 | line=4",
    ),
    # Documents
    "yaml-syntax": Wording(
        N_("There is a syntax error here, so the rest of the file cannot be read"),
        N_(
            "Check this line and the previous one for wrong indentation, a missing space after a colon, and unmatched quotation marks or brackets. Quote any value that contains a colon or #, or begins with *, &, ! or %"
        ),
        example="notice/2026-02-20.yaml 第 4 行",
    ),
    "yaml-colon": Wording(
        N_('"{key}" {what}'),
        N_('Use an ASCII colon followed by a space: "{key}: "'),
        example="notice/2026-02-20.yaml 第 3 行 | key=发布 | what=后面是中文冒号「：」",
    ),
    "yaml-dash": Wording(
        N_("The hyphen at the beginning of this entry is not formatted correctly"),
        N_(
            'Use a plain hyphen and a space: "- "; align the entry\'s other lines with the first character after the hyphen'
        ),
        example="village_rules/2026.yaml 第 4 行",
    ),
    "yaml-indent": Wording(
        N_("The space before this line {what}"),
        N_(
            "Replace it with ordinary spaces. Align lines at the same level, including the lines of a paragraph, and indent each nested level by two more spaces"
        ),
        example="notice/2026-02-20.yaml 第 4 行 | what=是制表符",
    ),
    "yaml-quotes": Wording(
        N_("This line needs quotation marks: {what}"),
        N_("Put everything after the colon between single quotes ('), with no single quote inside"),
        example="notice/2026-02-20.yaml 第 4 行 | what=内容里还有一个冒号加空格",
    ),
    "yaml-comma": Wording(
        N_("There is a Chinese comma or colon inside brackets or braces"),
        N_("Use ASCII commas and colons, each followed by a space"),
        example="village_rules/2026.yaml 第 4 行",
    ),
    "yaml-comment": Wording(
        N_('"{text}" begins with # and is treated as a comment; it will not be published'),
        N_(
            'If it belongs to the text, put the whole text between single quotes (\'); if it is a comment, write it on a line of its own as "# comment"'
        ),
        TEXT_DOUBT,
        example="notice/2026-02-20.yaml 第 4 行 | text=#2 水泵。",
    ),
    "numbering-unclear": Wording(
        N_(
            "The program could not divide the text into numbered articles, so the page shows the paragraphs as written, without a count"
        ),
        N_(
            "Check the number on this line. If the numbering restarts, add a chapter or annex heading above it. If the adopted text is numbered like this, leave it"
        ),
        NOTICE,
        example="village_rules/2026.md 第 9 行",
    ),
    "markup-too-much": Wording(
        N_("The text was not read because it has more than {limit} line breaks and Markdown signs"),
        N_("Check whether this is the wrong file, or put each set of rules in a file of its own"),
        example="village_rules/2026.md 第 1 行 | limit=50000",
    ),
    "comment-unclosed": Wording(
        N_(
            "The comment that starts on this line is never closed, so it is unclear whether the articles below it apply"
        ),
        N_("End the comment with -->, or delete <!-- if it is not a comment"),
        example="village_rules/2026.md 第 9 行",
    ),
    "yaml-folded": Wording(
        N_("The lines from here on ({count} in total) will be joined into one paragraph"),
        N_(
            "For paragraphs, write only | after the colon and begin each paragraph on a new line, indented by two more spaces; if it is one paragraph, write it on one line"
        ),
        NOTICE,
        example="notice/2026-02-20.yaml 第 5 行 | count=2",
    ),
    "yaml-duplicate-key": Wording(
        N_("“{key}” appears twice"),
        N_("Keep only one of them"),
        example="notice/2026-02-20.yaml 第 3 行 | key=标题",
    ),
    "yaml-anchor": Wording(
        N_(
            "YAML anchors, aliases, tags and merge keys (&, *, ! and <<) are not allowed, and a key must be text"
        ),
        N_("Write out the content as “name: value”; put content beginning with &, * or ! in quotation marks"),
        example="notice/2026-02-20.yaml 第 3 行",
    ),
    "yaml-documents": Wording(
        N_("A line that holds only --- or ... splits the file in two"),
        N_(
            "If it is part of the text, indent it to match; if these are two records, split them into two files"
        ),
        example="notice/2026-02-20.yaml 第 3 行",
    ),
    "yaml-table": Wording(
        N_("This cannot be read as a table: {what}"),
        REWRITE,
        example="finance/2026-03.yaml 第 3 行 | what=这一格里又套了列表或别的栏目",
    ),
    "yaml-amount": Wording(
        N_("This amount is beside the list, but is not a balance or a total of the whole table"),
        N_(
            "Write it as an entry of the list, as you would the opening balance of each of several accounts. "
            "If it is only a remark, begin its line with “#”"
        ),
        example="finance/2026-03.yaml 第 3 行",
    ),
    "document-empty": Wording(
        N_("The content is empty, or its layout was not understood"),
        REWRITE,
        example="notice/2026-02-20.yaml",
    ),
    "key-unknown": Wording(
        N_("“{key}” is not recognised"),
        N_("Rename it if it means “{known}”, or else delete it"),
        example="election/2026-02-08.yaml 第 8 行「应先」 | key=应先 | known=应选",
    ),
    "list-misspelt": Wording(
        N_("“{key}” is not recognised"),
        N_("Rename it to “{known}”"),
        example="village_rules/2026.yaml 第 2 行 | key=artcles | known=articles",
    ),
    "key-absent": Wording(
        N_("None of the entries in “{part}” has “{key}”"),
        N_("Add it; if it is there under another name, rename it to “{key}”"),
        example="election/2026-02-09.csv 第 2 行「得票」 | part=候选人 | key=得票",
    ),
    "tally-layout": Wording(
        N_("The candidates and their votes could not be found in this table"),
        REWRITE,
        example="election/2026-02-09.csv 第 1 行",
    ),
    "outgoing-unnamed": Wording(
        N_(
            "This record does not show whom its winners replaced, so the site cannot list the current committee"
        ),
        N_(
            "If members were replaced, name each in the line “{key}: …”, spelt as in the record that elected them"
        ),
        NOTICE,
        at_desk=N_(
            "If the whole committee was elected, choose “General election” under “Type”. If members were replaced, name each under “Outgoing member”, spelt as in the record that elected them"
        ),
        example="election/2026-02-10.csv | key=离任人",
    ),
    "editions-unordered": Wording(
        N_(
            "Nothing shows whether this edition or {other} is the later, so the site calls neither the latest"
        ),
        N_(
            "State in each file when that edition was adopted or amended. "
            "If one of them is a copy or a mistake, delete it"
        ),
        NOTICE,
        example="village_rules/2026--new.yaml | other=content/qingxi/qingshi/village_rules/2026.yaml",
    ),
    "edition-unknown": Wording(
        N_("This is an amendment, but it does not name an earlier edition of the rules that is on file"),
        N_(
            "Write “amends:” and the name of the edition's file (on file: {known}). "
            "If the edition is missing, add it first"
        ),
        example="village_rules/2026-11-18.yaml | known=2026-07-20",
    ),
    "edition-unclear": Wording(
        N_("It is unclear whether this text replaces the rules of {edition} or amends them: {what}"),
        N_(
            "If it is the whole of the rules, write the line “replaces: {edition}” at the top, without "
            "“amends”. Otherwise, write “amends: {edition}” and list only the changes"
        ),
        example="village_rules/2027.yaml | edition=2026 | what=作为新版，它会废止原来的大部分条款",
    ),
    "articles-missing": Wording(
        N_("The text begins with article {number}, so it may be only a part of the rules"),
        N_(
            "Add the articles before it. If the text changes other rules, write “amends:” and their date at "
            "the top. If it is whole, write the line “replaces: -” there"
        ),
        example="village_rules/2026.md | number=2",
    ),
    "text-struck": Wording(
        N_("Some words here are struck out, but would be shown as part of the rules"),
        N_(
            "Delete the words that no longer apply; for a whole article, keep its number and write "
            "“Repealed”. If the words do apply, delete only the marks, such as ~~"
        ),
        TEXT_DOUBT,
        example="village_rules/2026.md 第 7 行",
    ),
    "vote-lost": Wording(
        N_("The vote was {yes} for and {no} against, so it adopted nothing"),
        N_(
            "Check the counts. If the text was rejected, call it a draft in its title, delete its date of "
            "adoption, and describe the vote under “remarks” instead"
        ),
        example="village_rules/2026.yaml 第 5 行「同意」 | yes=12 | no=48",
    ),
    "election-conflict": Wording(
        N_("The record {other} gives another result for the same post, round and date"),
        N_(
            "If one of them is a copy or a mistake, delete it. If they are different votes, give each its "
            "own date, round or full name of the post. The tallies of polling stations belong in one file"
        ),
        example="election/2026-02-09--2.csv 第 2 行 | other=2026-02-09",
    ),
    "amendment-misfit": Wording(
        N_("This change does not fit the rules of {edition}: {what}"),
        N_("Correct the amendment. {remedy}"),
        example="village_rules/2026-11-18.yaml 第 5 行 | edition=2026 | what=现行条文里没有这一条 | remedy=请按这一版网页上的编号写。新增的条款，请写「操作: 新增」",
    ),
    "candidate-or-count": Wording(
        N_("“{label}” has no result, and could be either a candidate or a count of voters or ballots"),
        N_(
            "If it is a candidate, check the votes, and write elected or not elected under “result”. Otherwise, label it with what it counts, such as ballots returned, registered voters or unused ballots. Label it total only if it is the sum of the votes"
        ),
        example="election/2026-02-09.csv 第 4 行 | label=相加",
    ),
    "candidate-column": Wording(
        N_(
            "These columns could hold either a candidate's votes or other numbers, such as counts of ballots: {names}"
        ),
        N_(
            "If a column is a candidate's, add “(elected)” or “(not elected)” to its heading. Otherwise, give it a heading such as registered voters or unused ballots, or delete it"
        ),
        example="election/2026-02-09.csv 第 1 行 | names=机点、手点",
    ),
    "candidate-or-margin": Wording(
        N_(
            "This row's figure is the lead of the first candidate over the second, so it may not be a candidate"
        ),
        N_("If it is a candidate, write elected or not elected as the result. Otherwise, delete the row"),
        example="election/2026-02-09.csv 第 5 行",
    ),
    "candidate-repeated": Wording(
        N_("The same name appears in two rows with different vote counts"),
        N_(
            "If these are two people with the same name, add a “group” column. If they are two rounds of voting, add a “round” column. "
            "If they are to be added up, name each row's place in a “polling station” column, and delete any rows of totals"
        ),
        example="election/2026-02-09.csv 第 3 行",
    ),
    "station-count": Wording(
        N_("A polling station's votes in this row are not a whole number of 0 or more"),
        N_("Check each station's figure, and write it in digits"),
        example="election/2026-02-09.csv 第 2 行",
    ),
    "station-sum": Wording(
        N_("This candidate's total is {stated}, but the polling stations add up to {computed}"),
        N_("Check the total and each station's figure"),
        example="election/2026-02-09.csv 第 2 行 | computed=300 | stated=400",
    ),
    "winner-unmatched": Wording(
        N_("It is unclear which candidate was elected"),
        N_("Check the names and posts, and give each candidate a result: elected or not elected"),
        example="election/2026-02-09.csv 第 4 行",
    ),
    "votes-beyond-winners": Wording(
        N_(
            "The votes for this post total {votes}, which is more than {whole} ({valid}) × the number of winners ({winners})"
        ),
        N_("Check the vote counts. If a seat was left unfilled, state the number of seats"),
        CONDUCT,
        example="election/2026-02-09.csv 第 2 行「得票」 | valid=500 | votes=551 | whole=参加投票 | winners=1",
    ),
    "value-varies": Wording(
        N_("“{key}” does not have a single clear value for this round, so it is not shown on the site"),
        N_("Write it as a column, with the same figure in every row of a round"),
        NOTICE,
        example="election/2026-02-09.csv 第 3 行 | key=有效票",
    ),
    "value-shape": Wording(
        N_("Only one value should be written here"),
        N_("Write it as “name: value”, not as a list of entries"),
        example="election/2026-02-08.yaml 第 11 行「姓名」",
    ),
    "part-shape": Wording(
        N_("“{part}” should be a list of entries"),
        REWRITE,
        example="election/2026-02-08.yaml 第 7 行「职数」 | part=职数",
    ),
    # Conflicts between villages
    "code-duplicate": Wording(
        N_("The code {number} is also used by {other}"),
        N_("Check the 12-digit division code; for a merged or renamed village, give the old one a valid_to"),
        example="content/qingxi/yi/village.yaml「code」 | number=999901201000 | other=溪口村",
    ),
    "period-outside": Wording(
        N_("{period} is outside the dates when this village existed ({span})"),
        N_(
            "Revert this record and file it under the village that existed at the time; if the dates are wrong, change village.yaml"
        ),
        CONDUCT,
        example="finance/2026-02.csv | period=2026年2月 | span=2001-01-01 ~ 2026-01-31",
        at_desk=N_("Check the village and the period; if the village's dates are wrong, tell the county"),
    ),
    "successor-unknown": Wording(
        N_("“{slug}” in successors is not a village of this county"),
        N_("Give the slug of the successor village; if it does not exist yet, create it first"),
        example="village.yaml「successors」 | slug=nowhere",
    ),
    # Lists of persons
    "rule-unused": Wording(
        N_(
            "A rule in the schema selects rows where “{column}” is “{word}”, but that value is not allowed in this column"
        ),
        N_("The county should correct or delete this word in {schema}; this table needs no change"),
        NOTICE,
        example="well/2026.csv | column=已交 | schema=schemas/well.yaml | word=交了",
    ),
    "privacy-unused": Wording(
        N_(
            "The schema says to mask this column, but the item is not a private list, so pages and downloads show it unmasked"
        ),
        N_(
            'To mask it, the county must give the item private: "true" in schemas and move the table to the private folder; otherwise remove the column from privacy'
        ),
        NOTICE,
        example="well/2026.csv「编号」",
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
    "scheme-names-person": Wording(
        N_(
            "The name of this file mentions a person on the list, and would become the page's title and address. The file was not read"
        ),
        N_("Rename the file so that it names only the period and the scheme"),
        example="subsidy/2026Q3--zhang-jia.csv",
    ),
    "seal-missing": Wording(
        N_(
            "The list has no commitment (a public hash of its contents) yet. Without one, its totals and number of households cannot be verified after the display period ends and the list is deleted"
        ),
        N_(
            "Run cunwu privacy seal, or import the list with --display, which writes its commitment and registers its display period in one step"
        ),
        NOTICE,
        at_desk=N_("The table does not need to be changed; report this to the county"),
        example="subsidy/2025Q4--elderly.csv",
    ),
    "list-missing": Wording(
        N_(
            "This list is on display until {day}, but only its commitment is available on this machine, so the page cannot show names"
        ),
        N_(
            "Run cunwu sync on the computer that imported the list. Then, to fetch the list, set CUNWU_PRIVATE in a pipeline or run cunwu sync on any other computer"
        ),
        NOTICE,
        at_desk=N_("The table does not need to be changed; report this to the county"),
        example="subsidy/2025Q4--elderly.sealed.yaml | day=2026-01-25",
    ),
    "list-waiting": Wording(
        N_("This version of the list is not published, because its commitment is not on this branch"),
        N_(
            "If it is waiting for review, nothing needs to be done. If you wrote or edited it by hand, run cunwu privacy seal and commit"
        ),
        NOTICE,
        at_desk=N_("The table does not need to be changed; report this to the county"),
        example="subsidy/2025Q4--farmland.csv",
    ),
    "seal-stale": Wording(
        N_(
            "The list does not match its commitment: either the list or the commitment was changed afterwards"
        ),
        RENEW_COMMITMENT,
        at_desk=N_("The table does not need to be changed; report this to the county"),
        example="subsidy/2025Q4--elderly.csv",
    ),
    "seal-form": Wording(
        N_("This list commitment cannot be parsed"),
        N_("This file is written by the program; do not edit it. Run cunwu privacy seal to regenerate it"),
        at_desk=N_("The table does not need to be changed; report this to the county"),
        example="subsidy/2025Q3--elderly.sealed.yaml",
    ),
    # Tables against the ledger. These are for the clerk, and no page shows them.
    "link-unknown": Wording(
        N_("“{link}” matches no published record, or more than one"),
        N_(
            "Cite a contract, project or voucher by its type and number, such as “contract 2024-03”, and a meeting by its date. Submit the record if it is missing, and give records of one kind different numbers"
        ),
        CONDUCT,
        example="finance/2026-07.csv 第 3 行「关联」 | link=合同 2024-30",
    ),
    "ledger-differs": Wording(
        N_(
            "For {thing}, “{column}” in {item} is {stated}, but the ledger's entries that cite it total {booked}"
        ),
        N_(
            "Compare the two tables, and add or correct entries as needed. A ledger entry is matched only if its description or remarks contain “({thing})”"
        ),
        CONDUCT,
        example="contracts/2026.csv 第 2 行「已收」 | booked=1,800.00 | column=已收 | item=承包租赁合同 | stated=2,000.00 | thing=合同 2026-01",
    ),
    "closing-includes": Wording(
        N_(
            "The statement's figure of {stated} yuan includes accounts that are missing from the ledger for {period}; the accounts in the ledger total {booked} yuan"
        ),
        N_("Add an “Opening balance” row to the ledger for each of these accounts"),
        CONDUCT,
        example="finance_summary/2026-01.csv | stated=12,250.00 | period=2026年1月 | booked=10,250.00",
    ),
    "closing-differs": Wording(
        N_(
            "The statement's closing balance is {stated} yuan, but the ledger for {period} closes at {booked} yuan"
        ),
        N_(
            "Compare the two tables and fix the wrong one. If they cover different sets of accounts, specify the “entity” in both"
        ),
        CONDUCT,
        example="finance_summary/2026-01.csv | stated=2,050.00 | period=2026年1月 | booked=10,250.00",
    ),
    "statement-differs": Wording(
        N_(
            "This table's {side} total is {stated}, but the ledger entries for the same period add up to {booked}"
        ),
        N_("Compare the two tables and correct the one that is wrong"),
        CONDUCT,
        example="finance_summary/2026-01.csv | side=支出 | stated=500.00 | booked=50.00",
    ),
    "word-doubt": Wording(
        N_("This category looks like “{likely}”, which is neither income nor expense"),
        N_(
            'If so, write “{likely}” or its English name in this cell. To keep your own term, add the line {item},{column},WORD,CATEGORY to the village\'s words.csv (header “item,column,word,standard”), or import with --map "{column}:WORD=CATEGORY"'
        ),
        at_desk=N_("Choose its category; your answer is remembered for next month"),
        in_sheet=N_("If so, write “{likely}” in this cell; if not, use a different term"),
        example="finance/2026-10.csv 第 3 行「类别」 | likely=内部转账 | item=finance | column=类别",
    ),
    "words-unread": Wording(
        N_("This row was not used"),
        N_(
            "The header is “item,column,word,standard” (or {columns}), and a typical row is “finance,category,Roofing,Construction”. The third value is the village's own term, and the fourth is the data dictionary term that it stands for, which cannot be the opening balance"
        ),
        NOTICE,
        example="words.csv 第 2 行 | columns=项目,列,写法,算作",
    ),
    "category-unstated": Wording(
        N_(
            "This entry looks like “{category}”, but its category does not say so; income or expense may be wrong"
        ),
        N_(
            "Enter its category in the “category” column; loans, deposits and money collected or paid on behalf of others are neither income nor expenses"
        ),
        CONDUCT,
        example="finance/2026-10.csv 第 3 行「类别」 | category=租赁收入",
    ),
    # The register
    "register-stray": Wording(
        N_("{item} {period} is registered, but there is no such file"),
        N_(
            "Check that the period agrees with the file name; if there is nothing this period, write the type as “Nothing this period”"
        ),
        CONDUCT,
        example="publications.csv 第 7 行「期间」 | item=通知公告 | period=2026-02-20--water",
    ),
    "register-contradiction": Wording(
        N_("This period is registered as “Nothing this period”, but the file {file} exists"),
        N_(
            "If there was something to report, add a correction row with the reason to the register; if not, remove the file"
        ),
        example="publications.csv 第 8 行「期间」 | file=content/qingxi/qingshi/finance/2026-02.csv",
    ),
}
