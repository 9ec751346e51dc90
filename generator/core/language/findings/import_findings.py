"""Messages of findings about clerks' sheets and documents: what they are, their proof, and how they fit."""

from __future__ import annotations

from generator.core.language.finding_kinds import AMOUNT_DOUBT, CONDUCT, NOTICE, ROW_DOUBT
from generator.core.language.findings.column_findings import CELL_MEANINGS, COLUMN_CONTENTS, HEADINGS
from generator.core.language.translate import N_, NN_, Wording

BOOKS: dict[str, Wording] = {
    "sheet-other-book": Wording(
        N_("The sheet is titled “{book}”, which is not a record of actual cash and bank transactions"),
        N_(
            "Submit the cash book, the bank book or an itemised list of income and expenses. If this sheet is one of those, change its title to say so"
        ),
        example="账.xlsx | book=应付款明细账",
    ),
    "sheet-other-body": Wording(
        N_(
            "The title says “{body}”, so this looks like another organisation's ledger, and not the village's"
        ),
        N_(
            "If this is not the village's ledger, do not submit it; if it is, name the village collective or the village committee in the title"
        ),
        example="账.xlsx Sheet1 | body=协会",
    ),
    "sheet-other-list": Wording(
        N_("The title or name contains “{word}”, but the page would count everybody on the list as paid"),
        N_(
            "Submit the list of people who were paid, after the payment. Use a notice to report how many households are proposed, were removed or had their payments stopped"
        ),
        example="名单.xlsx | word=取消",
    ),
    "sheet-account-twice": Wording(
        N_("“{account}” has two ledgers for {period}: this one and {other}"),
        N_(
            "If they are separate passbooks, give each its own name in an “account” column. If they belong to two entities, add an “entity” column to each. If one is a duplicate, keep only one"
        ),
        example="账.xlsx | account=村集体 银行 | other=账.xlsx 基本户 | period=2026年3月",
    ),
    "sheet-part-lost": Wording(
        NN_(
            "The existing ledger for {period} has {count} entry for “{part}” that this sheet lacks. It would be lost if this sheet alone replaced the ledger",
            "The existing ledger for {period} has {count} entries for “{part}” that this sheet lacks. They would be lost if this sheet alone replaced it",
        ),
        N_(
            "Submit all of this period's sheets together, and they will be merged. To discard those entries, submit one complete table that has both income and expense columns, and an “Opening balance” row for each account"
        ),
        counted_by="count",
        example="支出.xlsx | count=3 | part=村集体 银行 收入 | period=2026年3月",
    ),
    "sheet-rows-lost": Wording(
        N_(
            "The existing table for {period} has {total} rows, and this table lacks {count} of them{part}. They would be lost if this table alone replaced it"
        ),
        N_(
            'Submit all of this period\'s tables together, and they will be merged. To discard those rows, add --map "missing-rows:{words}=discard"'
        ),
        at_desk=N_("To add a part, upload all of this period's tables together, and they will be merged"),
        in_sheet=N_(
            "Submit all of this period's tables together. If you want those rows removed, say so when you submit"
        ),
        example="二组.xlsx | count=3 | part=（一组） | period=2026年第一季度 | total=3 | words=qingshi/subsidy/2026Q1/3",
    ),
    "sheet-span-shorter": Wording(
        N_("This sheet is for {stated}, but it would be imported as covering all of {period}{more}"),
        N_(
            'If it is paid monthly, add up the months in one sheet and put the period in its title; if it was paid only once in the period, add --map "whole-period:{words}=paid-once"'
        ),
        at_desk=N_("If it is paid monthly, add up the months in one sheet and put the period in its title"),
        in_sheet=N_("If it is paid monthly, add up the months in one sheet and put the period in its title"),
        example="10月.xlsx | more= | period=2026年第四季度 | stated=「10月」 | words=qingshi/subsidy/2026Q4/10月",
    ),
    "sheet-welfare-names": Wording(
        N_(
            "This sheet includes minimum living allowance, destitute support or temporary relief. These payments get their own lists, which show names during the display period"
        ),
        N_(
            "To confirm, add --map welfare:names=show; the answer is remembered. Otherwise, remove those rows"
        ),
        at_desk=N_("If these names may not be shown, remove those rows and submit the sheet again"),
        in_sheet=N_("If these names may not be shown, remove those rows and submit the sheet again"),
        example="一卡通.xlsx",
    ),
    "sheet-batch-overlap": Wording(
        N_(
            "{village} already has the list “{title}”, which covers some of the same months. The same money could be counted twice"
        ),
        N_(
            "To correct that list, submit all of its rows for {period}. If this is a further payment, give it a batch number, such as “batch 2”, in the title or in a batch column"
        ),
        example="8月.xlsx | period=2026Q3 | title=2026年第三季度 高龄津贴 | village=青石村",
    ),
    "sheet-batch-dates": Wording(
        N_("This sheet would replace the list for {stated}, but its payments are dated {paid}"),
        N_(
            "If this is a new payment, correct the title or file name. To correct the stored list, add --period {period}"
        ),
        at_desk=N_(
            "If this is a new payment, correct the title or file name. To correct the stored list, choose its period when you submit the sheet"
        ),
        in_sheet=N_(
            "If this is a new payment, correct the title or file name. To correct the stored list, choose its period when you submit the sheet"
        ),
        example="发放明细.xlsx | paid=2026年8月 | period=2026-07 | stated=2026年7月",
    ),
    "sheet-rate-left": Wording(
        N_(
            "This rate was not imported, because it is not an amount for one unit of the row's quantity (rows like it: {count})"
        ),
        N_(
            "The amounts were imported. To publish the rate, give its figure and its unit in separate columns"
        ),
        NOTICE,
        example="发放明细.xlsx 第 3 行 | count=2",
    ),
    "sheet-batch-alike": Wording(
        N_(
            "Most rows of this sheet are also in {village}'s list “{title}”, so one payment could be counted twice"
        ),
        N_("If both lists are for the same payment, publish only one of them"),
        NOTICE,
        example="地力补贴.xlsx | title=2026年 耕地地力保护补贴 | village=青石村",
    ),
    "sheet-batch-repeated": Wording(
        N_(
            "Most rows of this sheet are also in {village}'s list “{title}”, so one payment could be counted twice"
        ),
        N_(
            "To correct that list, name the subsidy and the batch as that list does. If these people were paid again, add --slug {slug}"
        ),
        at_desk=N_(
            "To correct that list, name the subsidy and the batch as that list does. If these people were paid again, submit the sheet under the name {slug}"
        ),
        in_sheet=N_(
            "To correct that list, name the subsidy and the batch as that list does. If these people were paid again, submit the sheet under the name {slug}"
        ),
        example="第二批.xlsx | slug=farmland-2 | title=2026年 耕地地力保护补贴 | village=青石村",
    ),
    "sheet-batch-unnamed": Wording(
        N_("This sheet has back payments, recoveries or negative amounts, but does not say of which subsidy"),
        N_("Name the subsidy in the title or in a scheme column"),
        example="名单.xlsx",
    ),
    "sheet-recovery-by-sign": Wording(
        N_("Negative amounts, such as this one, were read as money taken back"),
        N_("If the money was paid out, remove the minus sign"),
        AMOUNT_DOUBT,
        example="名单.xlsx 第 3 行",
    ),
    "sheet-recovery-larger": Wording(
        N_(
            "With “{title}”, {village} would have recovered {recovered} yuan, but only {paid} yuan is recorded as paid"
        ),
        N_(
            "Check the amount. If the money was paid earlier, first submit the list or the total of that payment"
        ),
        example="追回.xlsx 第 3 行 | paid=200.00 | recovered=500.00 | title=2026年8月 高龄津贴（追回） | village=青石村",
    ),
    "sheet-recovery-signs": Wording(
        N_("This recovery is positive and others are negative, so it is unclear which money was taken back"),
        N_("Write all recoveries with the same sign, and do not mark payments as recovered"),
        example="追回.xlsx 第 3 行",
    ),
    "sheet-recovery-unclear": Wording(
        N_("It is unclear whether this row was paid or taken back"),
        N_("If the amount was taken back, make it negative. If it was paid, add --row {cell}=entry"),
        at_desk=N_(
            "If the amount was taken back, make it negative. If it was paid, confirm the row when you submit"
        ),
        in_sheet=N_(
            "If the amount was taken back, make it negative. If it was paid, confirm the row when you submit"
        ),
        example="名单.xlsx 第 3 行 | cell=名单:C3",
    ),
    "sheet-summary-differs": Wording(
        N_("This summary adds up to {stated} yuan, but the lists in the same file add up to {counted} yuan"),
        N_("Check whether a group's list is missing, or the summary is out of date"),
        example="表.xlsx | counted=880.00 | stated=990.00",
    ),
    "sheet-span-repeated": Wording(
        N_(
            "This sheet is for {stated}, and its rows are identical to those already recorded for {period}. It is unclear whether this is the same payment or a second one"
        ),
        N_(
            "If this is a separate payment, add up the months in one sheet, put the period in its title, and submit it as a correction. If it is the same payment, do not submit this sheet"
        ),
        example="11月.xlsx | period=2026年第四季度 | stated=「11月」",
    ),
    "sheet-period-waiting": Wording(
        N_("The ledger for {period} in this import was not written, and this one continues its balance"),
        N_("Resolve what is reported about {period}, then import both again"),
        example="账.xlsx | period=2026年2月",
    ),
    "sheet-minus-dropped": Wording(
        N_("All expenses are negative and none is marked as a reversal, so they were read as payments"),
        N_("If they are reversals or refunds, say so in the description"),
        NOTICE,
        example="账.xlsx",
    ),
    "sheet-below-note": Wording(
        N_(
            "Row {above} is a note, and it is not clear whether the amounts from this row on were received or paid in this period"
        ),
        N_("If they were not, delete them; if they were, add --row {cell}=entry"),
        at_desk=N_(
            "If they were not, delete them and upload the file again; if they were, mark this row as a record"
        ),
        in_sheet=N_("If they were not, delete them; if they were, move the note to the end of the table"),
        example="账.xlsx Sheet1 D9 | above=8 | cell=Sheet1:D9",
    ),
    "sheet-opening-sign": Wording(
        N_("It is unclear whether the previous period's {amount} is a surplus or a deficit"),
        N_(
            "Enter the amount under “income” or “balance”, as a negative number for a deficit or a positive number for a surplus. Label it only “Opening balance”"
        ),
        example="账.xlsx Sheet1 D3 | amount=3200.00",
    ),
    "sheet-opening-late": Wording(
        N_(
            "This opening balance is dated {day}, but the entries begin on {first}. It is unclear whether it already includes the earlier entries"
        ),
        N_(
            "If this is the balance before all entries, date it {first} or earlier. Otherwise, replace it with the balance before the first entry"
        ),
        example="账.xlsx 第 4 行 | day=2026-03-12 | first=2026-03-02",
    ),
    "sheet-opening-earlier": Wording(
        N_("{amount} looks like an earlier balance, not the balance just before the first entry"),
        N_(
            "Label this row “Opening balance” and enter last month's closing balance; if the amount is already that balance, add --row {cell}=opening"
        ),
        at_desk=N_(
            "Label this row “Opening balance” and enter last month's closing balance; if the amount is already that balance, mark the row as the opening balance"
        ),
        in_sheet=N_("Label this row “Opening balance” and enter last month's closing balance"),
        example="账.xlsx Sheet1 C3 | amount=20000.00 | cell=Sheet1:C3",
    ),
    "sheet-note-meaning": Wording(
        N_(
            "This note seems to change what the figures mean, but the program does not adjust figures based on notes"
        ),
        N_(
            "Enter this period's actual amount (in yuan or mu) in each row, then delete the note and any rows that do not apply. If nothing needs changing, add --row {cell}=skip"
        ),
        at_desk=N_(
            "Write this period's actual figures, and delete the note and any rows that do not apply; if nothing needs changing, leave this row out"
        ),
        in_sheet=N_("Write this period's actual figures, and delete the note and any rows that do not apply"),
        example="表.xlsx Sheet1 A7 | cell=Sheet1:A7",
    ),
    "sheet-total-name": Wording(
        N_("The label of this total {doubt}"),
        N_(
            "Put a heading above each section and delete any rows where no money was received or paid; if the rows were read correctly, add --row {cell}=total"
        ),
        at_desk=N_(
            "Put a heading above each section and delete any rows where no money was received or paid; if the rows were read correctly, mark this row as a total"
        ),
        in_sheet=N_(
            "Put a heading above each section and delete any rows where no money was received or paid"
        ),
        example="表.xlsx Sheet1 D8 | doubt=和上面的标题写的不一样 | cell=Sheet1:D8",
    ),
    "sheet-total-words": Wording(
        N_("The label of this subtotal was not understood; its rows were imported like the others"),
        N_(
            "Delete those rows if they belong to another village, period or item; if their account or kind differs, add a column for it"
        ),
        NOTICE,
        example="表.xlsx Sheet1 D8",
    ),
    "sheet-remarks-unread": Wording(
        N_(
            "There is a remark in {count} of the rows (this is the first). Remarks are published as written and do not affect any figures"
        ),
        N_(
            "If a remark says that its row no longer applies, is not the village's, is unpaid or has a different amount, correct the sheet"
        ),
        ROW_DOUBT,
        example="表.xlsx Sheet1 F4 | count=2",
    ),
    "sheet-part-months": Wording(
        N_(
            "This sheet runs from {first} to {last}, which is not a whole number of months. The site shows whole months, so the missing days would appear to have no transactions"
        ),
        N_(
            "Split the ledger into whole months. If there were no transactions on the missing days, give whole months in the title, such as “2026-09-01 to 2026-10-31”"
        ),
        example="账.xlsx Sheet1 | first=2026-09-26 | last=2026-10-25",
    ),
    "sheet-figure-unread": Wording(
        N_("The balance or total in this cell could not be read in full"),
        N_("Write it as one number, for example “Opening balance: 32000.00”"),
        example="账.xlsx Sheet1 A2",
    ),
    "sheet-transfer-alone": Wording(
        N_(
            "This entry was categorised as “{value}”, but no other account in the sheet has a matching entry; the page will count it as neither income nor expense"
        ),
        N_(
            "Submit the other account's ledger together with this one. If this is not a transfer between the village's cash and bank accounts, enter its category"
        ),
        CONDUCT,
        example="账.xlsx 第 4 行「类别」 | value=内部转账",
    ),
    "sheet-day-guessed": Wording(
        N_(
            "“{value}” was read as day {day} of month {month}, based on the order of the rows: spreadsheets drop a trailing 0"
        ),
        N_("If day {other} is meant, write “{month}/{other}”"),
        NOTICE,
        example="账.xlsx 第 6 行「日期」 | value=9.3 | month=9 | day=30 | other=3",
    ),
    "sheet-days-turn-back": Wording(
        N_("The date goes back from {before} to {after}, as if a new month or year had begun"),
        N_(
            "Enter the month in this row. If the ledger spans two years, include the year in every row, or use one sheet per month"
        ),
        example="账.xlsx 第 7 行「日期」 | before=2026-12-20 | after=2026-01-06",
    ),
    "sheet-month-differs": Wording(
        N_(
            "Based on its date (or that of the row above, if it has none), this entry belongs to month {month}, which does not match {source}"
        ),
        N_(
            "Enter the date on which it was booked, so that each month's total matches the sheet; to assign months by date instead, add --row {cell}=entry"
        ),
        at_desk=N_(
            "Enter the date on which it was booked, so that each month's total matches the sheet; to assign months by date instead, mark it as a record"
        ),
        in_sheet=N_("Enter the date on which it was booked, so that each month's total matches the sheet"),
        example="账.xlsx 第 7 行 | cell=Sheet1:A7 | month=10 | source=第 10 行的合计或结余",
    ),
    "sheet-transfer-open": Wording(
        N_(
            "This entry is matched by one or more opposite entries in “{account}” (from row {row}), apart from any interest, which looks like a transfer between accounts"
        ),
        N_(
            'If so, add --map "{column}:DESCRIPTION={value}", with the description of this row in place of DESCRIPTION; if not, give its category in the same way. The answer is remembered for next month'
        ),
        at_desk=N_("If so, change this cell to “Internal transfer”; if not, write its category"),
        in_sheet=N_("If so, change this cell to “Internal transfer”; if not, write its category"),
        example="账.xlsx 第 4 行「类别」 | column=类别 | value=内部转账 | account=银行 | row=银行 6",
    ),
    "sheet-transfer-paired": Wording(
        N_(
            "Another account has an opposite entry for the same amount within a few days, so “{value}” was filled in"
        ),
        N_("If it is not the same money, state the category"),
        NOTICE,
        example="账.xlsx 第 4 行「类别」 | value=内部转账",
    ),
}
CONSEQUENCES: dict[str, Wording] = {
    "sheet-later-follows": Wording(
        N_("Using this table also changes the existing “{title}”: {change}"),
        N_(
            "Only balances and totals change; the entries stay the same, and you do not need to submit anything else. Compare the new closing balances with the passbook"
        ),
        NOTICE,
        example="change=村集体 现金：期初 1,266.50 → 1,356.50，期末 806.50 → 896.50 | title=2026年10月 财务收支",
    ),
    "sheet-later-differs": Wording(
        N_(
            "This table was not written because its balance does not carry forward to the existing “{title}”. That period would have to change: {change}"
        ),
        N_(
            "First check this table for missing or extra entries; if it is right, add --replace and these will be updated: {all}"
        ),
        at_desk=N_(
            "First check this table for missing or extra entries; if it is right, the later periods will be updated when you submit"
        ),
        in_sheet=N_(
            "First check this table for missing or extra entries; if it is right, give the reason for the correction when you submit"
        ),
        example="all=2026年10月 财务收支 | change=村集体 现金：期初 1,266.50 → 1,356.50，期末 806.50 → 896.50 | title=2026年10月 财务收支",
    ),
    "file-not-edited": Wording(
        N_("This file was left as it is, because it cannot be changed without losing something: {why}"),
        N_(
            "Make this change in the file itself. Or commit the file, delete its titles and totals, and try again"
        ),
        at_desk=N_("Ask the county to make this change in the file itself"),
        example="finance/2026-02.csv | why=读不出其中的记录",
    ),
    "sheet-later-wrong": Wording(
        N_(
            "With this table, the existing “{title}” would be wrong even if its balances were recalculated: {problem}"
        ),
        N_("First check this table; if that period is wrong too, import both corrected sheets together"),
        example="problem=「结余」是负数 | title=2026年10月 财务收支",
    ),
    "sheet-too-many-rows": Wording(
        N_(
            "This table was not written because it has {rows} rows, and this county's “{column}” can only go up to {limit}"
        ),
        N_(
            "Ask the administrator to run cunwu upgrade or to allow this column more digits in {source}; or split the table and give each part a name"
        ),
        at_desk=N_(
            "Split the table and number the parts 2, 3 and so on in the “Which one” field under “This table is”, or ask the county to allow longer numbers"
        ),
        in_sheet=N_("Split it, or ask the county to allow longer numbers"),
        example="column=序号 | limit=9999 | rows=12000 | source=schemas/finance.yaml",
    ),
    "sheet-other-wrong": Wording(
        N_("If this table is used, the existing “{title}” will no longer match it: {problem}"),
        N_("That table also needs correcting; until then, its page will say that the two tables disagree"),
        CONDUCT,
        example="problem=年末货币资金和财务收支的结余不同 | title=2026年 资产负债表",
    ),
}
DOCUMENTS: dict[str, Wording] = {
    "document-unread": Wording(
        N_("{reason}"),
        N_("Save the Word or WPS document as docx and import it again"),
        example="通知.doc | reason=「通知.doc」是旧格式的 Word",
    ),
    "document-item-unknown": Wording(
        N_("The type of this document could not be determined"),
        N_("Specify the item with --item, for example --item notice"),
        at_desk=N_("Choose which item it is"),
        in_sheet=N_("State the type of document in the title"),
        example="无题.txt",
    ),
    "document-no-table": Wording(
        N_("“{item}” requires a table, but this document does not contain one"),
        N_("Check the file and --item"),
        at_desk=N_("Check the file and the chosen item"),
        in_sheet=N_("Check the original"),
        example="通知.docx | item=财务收支",
    ),
    "document-field-unknown": Wording(
        N_("“{item}” has no field “{name}”"),
        N_(
            "To refer to a field in a list, use the form “candidates.1.votes” (list.row.field). The fields are: {names}"
        ),
        example="通知.docx | item=通知公告 | name=落款 | names=标题、日期、发布、文号、截止日、举行日、变更、正文",
    ),
    "document-format": Wording(
        N_("The corrected content cannot be stored in this record's current file format"),
        N_("Run git mv {files}, import again, and commit both changes together"),
        at_desk=N_("Ask the administrator to store this record as YAML, then correct it"),
        example="election/2026.csv | files=2026.csv 2026.yaml",
    ),
    "document-line-open": Wording(
        N_("Paragraph {number} has not been assigned to a field: {text}"),
        N_(
            "To publish it, keep it unchanged with --keep {number} or fill a field with --set; otherwise add --leave-out {number}"
        ),
        at_desk=N_(
            "Check the original. To publish the text, put it in a field or keep it unchanged; otherwise, leave it out"
        ),
        in_sheet=N_("Check the original"),
        example="选举结果.docx | number=7 | text=（图片）",
    ),
    "document-line-doubt": Wording(
        N_("Paragraph {number}: {why}"),
        N_("Check and correct the original, then import it again; {options}"),
        at_desk=N_(
            "Check the original. To publish the text, put it in a field or keep it unchanged; otherwise, leave it out"
        ),
        in_sheet=N_("Check the original"),
        example="资产负债表.xlsx | number=9 | why=「流动资产合计」写的是 1500.00，按各行算是 1400.00 | options=确实不用收的，加 --leave-out 9；照原样公开的，加 --keep 9",
    ),
    "document-line-unknown": Wording(
        N_("Paragraph {number} needs no decision: it has already been assigned or does not exist"),
        N_("Use the paragraph numbers shown in the errors"),
        example="通知.docx | number=3",
    ),
    "document-list-absent": Wording(
        N_(
            "This figure must be checked against the sum of the rows in “{part}”, but that list was not found in the document"
        ),
        N_(
            "Add it like this: {options}. For a second row, replace 1 with 2. If there is no breakdown, give a single row with the total, such as “Whole village”"
        ),
        example="收益分配表.xlsx 份额总数 | part=各组分配 | options=--set 各组分配.1.组=… --set 各组分配.1.份额=… --set 各组分配.1.金额=…",
    ),
    "document-inferred": Wording(
        N_("{what}"),
        N_("If it is wrong, change it with --set"),
        NOTICE,
        at_desk=N_("Change it if it is wrong"),
        in_sheet=N_("Check the original"),
        example="村规民约.docx | what=原文没有写明「通过日期」，先填了文中的 2026-10-12。请核对",
    ),
    "document-differs": Wording(
        N_("This document was submitted before with different content, and was not replaced"),
        N_(
            "To correct {path}, add --replace and, if the county requires the register, record the correction there. If this is a new edition, or a different document with the same date, name it with --slug"
        ),
        at_desk=N_(
            "Check this; if you do want to replace it, give the reason for the correction when you submit"
        ),
        in_sheet=N_(
            "Check this; if you do want to replace it, give the reason for the correction when you submit"
        ),
        example="通知.docx | path=content/qingxi/qingshi/notice/2026-10-15.yaml",
    ),
}
_COMPARE = N_(
    "Compare each figure with the photo. If they are all correct, tick the box at the desk, or add --looked-at on the command line"
)
PICTURES: dict[str, Wording] = {
    "picture-large": Wording(
        N_("The image has too many pixels and was not read"),
        N_("Resize it to at most 4,000 pixels on the longer side; an ordinary phone photo is usually fine"),
        example="照片.png",
    ),
    "picture-pages": Wording(
        N_("The scan has more than {limit} pages and was not read"),
        N_("Split it into several files, one for each period"),
        example="扫描.pdf | limit=40",
    ),
    "picture-figure": Wording(
        N_("“{column}” was read from the image as {read}, but the balances imply {fits}"),
        N_(
            "Compare it with the photo. If it was misread, enter the figure shown in the photo; if the original shows the same figure, check the accounts"
        ),
        example="照片.jpg 第 6 行「支出」 | column=支出 | fits=1260.00 | read=1200.00",
    ),
    "picture-unproved": Wording(
        N_(
            "The image has no balance or total against which to check {count} of the amounts under “{column}”"
        ),
        _COMPARE,
        at_desk=N_(
            "Compare it with the photo and fix any mistakes here; when everything is correct, tick the box and press “Compared”"
        ),
        in_sheet=N_("Compare it with the photo"),
        example="照片.jpg 第 3 行「金额」 | column=金额 | count=12",
    ),
    "picture-faint": Wording(
        N_("“{column}” is hard to make out in the image and was read as “{read}”"),
        N_(
            "Compare the table with the photo. If everything is correct, tick the box at the desk, or add --looked-at on the command line"
        ),
        at_desk=N_(
            "Compare it with the photo and fix any mistakes here; when everything is correct, tick the box and press “Compared”"
        ),
        in_sheet=N_("Compare it with the photo"),
        example="照片.jpg 第 4 行「日期」 | column=日期 | read=2026-10-03",
    ),
}
PROOFS: dict[str, Wording] = {
    "sheet-row-doubt": Wording(
        N_("It is unclear whether {amount} in this row is an entry or {what}"),
        N_(
            "If this is an entry, add --row {cell}=entry; otherwise, add --row {likely}. The possible answers are entry, total, opening, closing, part (of the row above) and skip"
        ),
        at_desk=N_("Choose what this row is"),
        in_sheet=N_(
            "If this is an entry, add its date or voucher number. If it is a total or a balance, label it as one. If it is unrelated, delete it"
        ),
        example="表.xlsx Sheet1 D5 | amount=550.00 | what=合计或结余 | cell=Sheet1:D5 | likely=Sheet1:D5=合计",
    ),
    "sheet-figure-unplaced": Wording(
        N_("This figure is not part of any row and does not match any calculated balance or total"),
        N_(
            "If this is the opening balance, add --row {cell}=opening. If it is unrelated to this table, add --row {cell}=skip. If it is the closing balance or a total, check the rows"
        ),
        at_desk=N_("Choose what this row is; if it is this period's balance or total, check the rows too"),
        in_sheet=N_("Add a label next to it, such as “Opening balance”; delete it if it is unrelated"),
        example="表.xlsx Sheet1 B2 | cell=Sheet1:B2",
    ),
    "sheet-row-answer": Wording(
        N_("“{cell}” is not a cell in this file"),
        N_("Use the form SHEET:CELL=TYPE, as shown in the message, for example --row Sheet1:C5=total"),
        at_desk=N_("Withdraw it under “Your answers” and answer again"),
        in_sheet=N_("The sheet does not need to be changed; answer the question again when you submit"),
        example="表.xlsx | cell=另一张:D5",
    ),
    "sheet-opening-differs": Wording(
        N_("{word} is given as {stated}, but the rows start from {counted}"),
        N_("Check which figure is right and correct the other"),
        example="表.xlsx Sheet1 A2 | word=上期结余 | stated=1200.00 | counted=1000.00",
    ),
    "sheet-households": Wording(
        N_("The number of households is given as {stated}, but the row count is {counted}"),
        N_(
            "Check for missing rows, and merge rows that belong to the same household. If this household count does not refer to this table, add --row {cell}=skip"
        ),
        at_desk=N_(
            "Check for missing rows. If this household count does not refer to this table, click to leave it out"
        ),
        in_sheet=N_(
            "Check for missing rows. If this household count does not refer to this table, delete it"
        ),
        example="表.xlsx Sheet1 A9 | stated=5 | counted=3 | cell=Sheet1:A9",
    ),
    "sheet-half": Wording(
        N_("This sheet says that it continues on another page, which was not included"),
        N_("Upload all pages together; if this really is the only one, delete this row"),
        example="表.xlsx 第 24 行",
    ),
    "sheet-sides-open": Wording(
        N_(
            "It is unclear whether debits are income (as in the village's ledger) or expenses (as on a bank statement)"
        ),
        N_(
            "For the village's own ledger, add --map {debit}=income --map {credit}=expense; for a bank statement, add --map {debit}=expense --map {credit}=income"
        ),
        at_desk=N_("Choose the type of table; your choice is remembered for next month"),
        in_sheet=N_("Change the heading of the money in to “income”, and that of the money out to “expense”"),
        example="表.xlsx Sheet1 C2 | debit=借方 | credit=贷方",
    ),
    "sheet-units-differ": Wording(
        N_("The amounts here would be read in {unit}, but others are read in {other}"),
        N_(
            "Write the unit into each column's heading, as in “Amount (10,000 yuan)”, and delete it elsewhere; if only this row has that unit, convert it"
        ),
        example="表.xlsx Sheet1 A9 | unit=万元 | other=元",
    ),
    "sheet-entries": Wording(
        N_("The number of {side} entries is given as {stated}, but the table has {counted}"),
        N_("Check for missing rows, and correct either the rows or the stated figure"),
        example="表.xlsx Sheet1 A9 | side=支出 | stated=3 | counted=2",
    ),
    "sheet-unit-applied": Wording(
        N_("The figures in {unit} were converted to {expected}"),
        N_("Check that this is correct"),
        NOTICE,
        example="表.xlsx | unit=万元 | expected=元",
    ),
    "sheet-names-masked": Wording(
        N_("The name was masked, so the text will be published as “{text}”"),
        N_("Check that this is correct"),
        NOTICE,
        example="表.xlsx Sheet1 C5 | text=付某某低保金",
    ),
    "sheet-given-differs": Wording(
        N_("{account}the sheet gives {counted} and your figure is {given}, a difference of {difference}"),
        N_(
            "Check whether an entry is missing or wrong; if the sheet and the passbook are both correct (outstanding items), give the reason with --outstanding"
        ),
        at_desk=N_(
            "Check for a missing or mistyped entry; if both are right (an outstanding item), give the reason"
        ),
        in_sheet=N_("Check for a missing or wrong entry; if both are right, give the reason when you submit"),
        example="表.xlsx | account=村集体 银行： | counted=1,114.50 | given=1,234.50 | difference=120.00",
    ),
    "sheet-option-unused": Wording(
        N_("{option} had no effect: {why}"),
        N_("Correct the option, or leave it out"),
        NOTICE,
        example="表.xlsx | option=--map 事由=摘要 | why=表里没有这个表头",
    ),
    "sheet-given-unused": Wording(
        N_(
            "cunwu computes no total or balance for this table that it could compare with your figure {given}"
        ),
        N_("Leave out --against, and check the figure yourself"),
        at_desk=N_("Clear the figure, and check it yourself"),
        in_sheet=N_("The sheet does not need to be changed; answer the question again when you submit"),
        example="表.xlsx | given=1,114.50",
    ),
    "sheet-given-unplaced": Wording(
        N_("It is not clear which table or account your figure {given} belongs to"),
        N_(
            "If the figure covers several lists, it must equal their sum. To check a single list or account, use --against NAME=AMOUNT, where NAME is one of these semicolon-separated choices: {choices}"
        ),
        at_desk=N_("Enter it again below this table's totals"),
        in_sheet=N_("The sheet does not need to be changed; answer the question again when you submit"),
        example="表.xlsx | given=1,114.50 | choices=青石村,财务收支,2026-03,村集体,银行；青石村,财务收支,2026-03,村集体,现金",
    ),
}
SHEETS: dict[str, Wording] = {
    # Files
    "sheet-password": Wording(
        N_("This workbook is password-protected and cannot be opened"),
        N_("Remove the password in WPS or Excel (File → Encrypt document), save, then import"),
        example="表.xlsx",
    ),
    "sheet-damaged": Wording(
        N_("This file is damaged, or is in a format that cannot be read"),
        N_("Try to open it in WPS or Excel; if it opens, save as xlsx and import; if not, use a backup"),
        example="表.xlsx",
    ),
    "sheet-bomb": Wording(
        N_("This file is larger than {limit} MB when unpacked; it was not read"),
        N_(
            "A normal table is never this large; create a new workbook and paste in only the table to be published"
        ),
        example="表.xlsx | limit=128",
    ),
    "sheets-too-many": Wording(
        N_("The file was not read because it has {count} worksheets; the limit is {limit}"),
        N_("Save the worksheet to be imported as a file of its own"),
        example="表.xlsx | count=61 | limit=60",
    ),
    "sheet-too-large": Wording(
        N_("Worksheet “{sheet}” is too large (more than {limit} cells); it was not read"),
        N_(
            "Select all empty rows below the last data row and all empty columns to the right of the last data column, delete them and save; if there really are this many, split it by period"
        ),
        example="表.xlsx | limit=400000 | sheet=Sheet1",
    ),
    "sheet-other": Wording(
        N_("This is {what}, which cannot be read"),
        N_(
            "Save tables as xlsx in WPS or Excel and import them again; upload documents such as village rules and notices to the desk"
        ),
        example="表.xlsx | what=Word 文档",
    ),
    "sheet-open-mark": Wording(
        N_("This is the lock file of an open workbook, not the workbook itself"),
        N_(
            "Do not submit this file: save and close the workbook in WPS or Excel, then submit the workbook itself"
        ),
        example="~$账.xlsx",
    ),
    "sheet-unscrambled": Wording(
        N_("The text in the file was garbled and has been decoded as Chinese"),
        N_("Check the text that was read; save as xlsx from now on"),
        NOTICE,
        example="账.xls",
    ),
    "sheet-empty": Wording(
        N_("The file has no text or figures"),
        N_(
            "Check that you chose the right file. If the table is an image in a workbook, type its figures into the cells"
        ),
        example="表.csv",
    ),
    **PICTURES,
    **DOCUMENTS,
    **CELL_MEANINGS,
    **BOOKS,
    "sheet-notes": Wording(
        N_("Some cells have comments; the comments were not imported"),
        N_("If a comment should be published, copy it to the remarks column"),
        NOTICE,
        example="表.xlsx",
    ),
    "sheet-pictures": Wording(
        N_("The table contains images, which were not imported"),
        N_(
            "If an image contains figures, enter them in the table. If it is a receipt, attach it to its entry after the import"
        ),
        NOTICE,
        example="表.xlsx",
    ),
    # Sheets
    "sheet-absent": Wording(
        N_("There is no such worksheet"), N_("Allowed: {names}"), example="表.xlsx | names=Sheet1"
    ),
    "sheet-hidden": Wording(
        N_("This worksheet is hidden; it was not read"),
        N_("To import it, unhide it, or name it with --sheet"),
        NOTICE,
        at_desk=N_("To import it, unhide it in the spreadsheet program and upload it again"),
        in_sheet=N_("To import it, unhide it"),
        example="表.xlsx",
    ),
    "sheet-hidden-rows": Wording(
        N_("Rows that are hidden or filtered out ({rows}) would be published"),
        N_("Delete the rows that should not be published. To publish all of them, add --row {cell}={role}"),
        at_desk=N_("Leave out each row that should not be published, and then confirm the rest"),
        in_sheet=N_("Show all rows, and delete those that should not be published"),
        example="表.xlsx Sheet1 A4 | rows=4 | cell=Sheet1:A4 | role=entry",
    ),
    "sheet-hidden-columns": Wording(
        N_("The column “{heading}” is hidden, but would be published as “{column}”"),
        N_("To leave it out, add --map {typed}=; to publish it, add --map {typed}={column}"),
        at_desk=N_("Under “Match columns”, leave this column out, or select “{column}” to publish it"),
        in_sheet=N_("Delete the column, or unhide it if it should be published"),
        example="表.xlsx Sheet1 K2 | heading=备注 | typed=备注 | column=备注",
    ),
    "sheet-others": Wording(
        N_(
            "The worksheet “{whole}” has a list of payments, and these others repeat it or cannot be read: {names}"
        ),
        N_(
            "If that list has every payment, import it alone with --sheet {typed}. To see why another worksheet cannot be read, name it with --sheet"
        ),
        at_desk=N_(
            "If that list has every payment, go on with the tables that can be submitted; otherwise, upload each worksheet by itself"
        ),
        in_sheet=N_("If that list has every payment, hide the other worksheets"),
        example="表.xlsx | whole=兑付清册 | names=附件1、附件2 | typed=兑付清册",
    ),
    "sheet-item-unknown": Wording(
        N_("It is unclear which disclosure item this is"),
        N_("Specify the item with --item. Judging by the column names, it may be: {items}"),
        at_desk=N_(
            "Under “This table is”, choose the disclosure item. Judging by the column names, it may be: {items}"
        ),
        in_sheet=N_("Put a title in the first row; judging by its columns, it looks like: {items}"),
        example="表.xlsx | items=财务收支、社区基金、财务收支报表",
    ),
    "sheet-item-several": Wording(
        N_("The title names several items: {titles}"),
        N_("Specify the item with --item"),
        at_desk=N_("Under “This table is”, choose the item"),
        in_sheet=N_("Name only this item in the title"),
        example="表.xlsx | titles=承包租赁合同、财务收支、救灾救助款物",
    ),
    "sheet-item-document": Wording(
        N_("“{item}” is a document, not a table; it cannot be imported from a spreadsheet"),
        N_("Open the desk and drop the file into the box on the home page; it will open as a web form"),
        at_desk=N_("Go back to the home page and upload this table by itself; it will open as a web form"),
        in_sheet=N_("This item cannot be entered as a table"),
        example="表.xlsx | item=通知公告",
    ),
    "sheet-village-unknown": Wording(
        N_("There is no village or community called “{name}”"),
        N_("Check the village name, or use --village to specify one of this county's villages"),
        at_desk=N_(
            "Check the village name; if it is a village of this county, choose it under “This table is”"
        ),
        in_sheet=N_("Check the village's name"),
        example="表.xlsx | name=红旗村",
    ),
    "sheet-village-absent": Wording(
        N_("It is unclear which village this table belongs to"),
        N_("Write the village name in the title, or state it with --village"),
        at_desk=N_("Under “This table is”, choose the village"),
        in_sheet=N_("Put the village's name in the title"),
        example="表.xlsx",
    ),
    "sheet-village-several": Wording(
        N_("More than one village is named: {names}"),
        N_("Specify the village with --village"),
        at_desk=N_("Under “This table is”, choose the village"),
        in_sheet=N_("Name only one village in the title"),
        example="表.xlsx | names=青石村、竹园村",
    ),
    "sheet-village-outside": Wording(
        N_("This sheet belongs to {name}, so you cannot submit it"),
        N_(
            "If the village's name is wrong, correct it in your file and upload it again; if the table is another village's, remove it from the file and upload again"
        ),
        example="表.xlsx | name=竹园村",
    ),
    "sheet-village-conflict": Wording(
        N_("One source says {one}, but another says {other}"),
        N_("Check which village this table belongs to, and correct whichever name is wrong"),
        example="表.xlsx | one=竹园村 | other=青石村",
    ),
    "sheet-path-conflict": Wording(
        N_("This table was identified as “{read}”, but the folder name, file name or title says “{name}”"),
        N_(
            "Correct the wrong name or move the file to the right folder; if neither is wrong, state “{read}” in the title, or import this file by itself"
        ),
        example="2023/账.xlsx | name=2023 | read=2024年3月",
    ),
    "sheet-period-absent": Wording(
        N_("It is unclear which period this table belongs to"),
        N_("State the year and month in the title, or with --period, for example {example}"),
        at_desk=N_("State the period under “This table is”, such as “{name}”"),
        in_sheet=N_("Put the period in the title, such as “{name}”"),
        example="表.xlsx | example=2026Q1",
    ),
    "sheet-period-other": Wording(
        N_("The title says {stated}, but “{item}” is not published for periods of that kind"),
        N_("State the period in the title, or with --period, such as {example}"),
        at_desk=N_("Choose the period of this table"),
        in_sheet=N_("State the period in the title, such as “2026 Q1”"),
        example="表.xlsx | example=2026Q1 | item=补贴发放 | stated=2026年3月",
    ),
    "sheet-period-conflict": Wording(
        N_("One source says {one}, but another says {other}"),
        N_("Check the title, worksheet name and file name, and correct whichever is wrong"),
        at_desk=N_(
            'Enter the period under "This table is". If you have already done so, click the cell that states the period and correct it'
        ),
        example="表.xlsx | one=2026年3月 | other=2026年4月",
    ),
    "sheet-title-overruled": Wording(
        N_(
            "The title or sheet name gives a different month. The table was filed under the month that the clerk chose, which matches the dates of the entries"
        ),
        N_("Check the month"),
        NOTICE,
        example="表.xlsx",
    ),
    "sheet-period-several": Wording(
        N_("{stated} covers more than one period"),
        N_("Submit one table for each period, or correct the wording"),
        example="表.xlsx | stated=「2026年第三、四季度」",
    ),
    "sheet-scheme-conflict": Wording(
        N_("This list would be filed as “{scheme}”, but it also mentions “{other}”"),
        N_(
            "If it is {scheme}, write that name there; if it is another scheme, import it alone and name it with --slug"
        ),
        at_desk=N_("Change this to the subsidy's name; if it is another one, submit it separately"),
        in_sheet=N_("Change this to the subsidy's name; if it is another one, submit it separately"),
        example="高龄津贴/第一季度.xlsx | other=残疾人两项补贴 | scheme=高龄津贴",
    ),
    "sheet-scheme-unknown": Wording(
        N_(
            "“{name}” is not one of the county's registered schemes for {item} ({known}), so it will not appear in the page title"
        ),
        N_(
            "If the table mixes several schemes, import them separately. If this is a registered scheme, use its exact name. If it is new, add “code: name” under schemes in {schema}. If the name comes from a column, you can keep it on each row with --map HEADING=remarks"
        ),
        NOTICE,
        at_desk=N_(
            "Submit each type separately under its registered name; if it is a new type, tell the county"
        ),
        in_sheet=N_(
            "Submit each type separately under its registered name; if it is a new type, tell the county"
        ),
        example="名单.csv | item=补贴发放 | known=高龄津贴 | name=农机购置补贴 | schema=schemas/subsidy.yaml",
    ),
    "sheet-scheme-withheld": Wording(
        N_(
            "Only totals are shown for “{name}”, because the county has not yet confirmed that the scheme's name does not reveal illness or hardship"
        ),
        N_(
            "If names may be shown, ask the county administrator to add it to subsidies in county.yaml; the list need not be submitted again"
        ),
        NOTICE,
        at_desk=N_(
            "If names may be shown, ask the county administrator to add it under Settings, Subsidies; the list need not be submitted again"
        ),
        example="名单.csv | name=透析补助",
    ),
    "sheet-words-unknown": Wording(
        N_(
            "“{words}” in the title, sheet name or path was not recognised, so this may not be this period's {item} for {village}"
        ),
        N_(
            'If it is, add --map "title-words:{words}=accept", which applies to all sheets with these words; if not, remove it'
        ),
        at_desk=N_("If it is, delete these words; if not, do not submit it"),
        in_sheet=N_("If it is, delete these words; if not, do not submit it"),
        example="表.xlsx | item=高龄津贴 | village=青石村 | words=申请",
    ),
    "sheet-words-unread": Wording(
        N_(
            "“{words}” in the title, sheet name or file name was not recognised; the table was imported as this period's {item} for {village}"
        ),
        N_(
            'If it is not, do not submit it; if it is, delete these words or add --map "title-words:{words}=accept"'
        ),
        NOTICE,
        at_desk=N_("If it is, press “Yes, take it” or delete these words; if not, do not submit it"),
        in_sheet=N_("If it is, delete these words; if not, do not submit it"),
        example="表.xlsx | item=高龄津贴 | village=青石村 | words=申请",
    ),
    "sheet-not-final": Wording(
        N_("This sheet says “{word}”"),
        N_("Submit the final version; if this is the final version, delete those words"),
        example="表.xlsx | word=草稿",
    ),
    "sheet-note-unclear": Wording(
        N_("A title or note with “{word}” may change what this record means"),
        N_(
            "If it says that the record does not count, is not the village's, or has other figures than those written, correct the record"
        ),
        at_desk=N_(
            "If it changes what the figures or articles mean, correct them; if it does not, delete it and upload the file again"
        ),
        example="表.xlsx 第 9 行 | word=没",
    ),
    "sheet-period-row": Wording(
        N_("There is no date, so the period is unclear"),
        N_("Add the date"),
        example="表.xlsx 第 4 行「日期」",
    ),
    "sheet-date-outside": Wording(
        N_("The date is outside the range in the title, {first} to {last}"),
        N_("Correct this date, or the title if its range is wrong"),
        example="表.xlsx 第 3 行「日期」 | first=2026-04-01 | last=2026-06-30",
    ),
    **HEADINGS,
    **COLUMN_CONTENTS,
    **PROOFS,
    # Rows
    "sheet-cell-outside": Wording(
        N_(
            "This cell has no heading or was not understood, so it cannot be imported; the cells below it may be the same"
        ),
        N_("Move anything that should be published into a column with a heading, and delete the rest"),
        example="表.xlsx L5",
    ),
    "sheet-row-unplaced": Wording(
        N_("This row could not be classified, because only one of its cells has content"),
        N_(
            "If it is the heading of the rows below, move what it says into a column of each of them; if it is a note, begin it with “Note:”; if it is an entry, fill in the other cells"
        ),
        example="表.xlsx 第 4 行",
    ),
    "sheet-above-heading": Wording(
        N_("This row contains figures but is above the header row, so it was not imported"),
        N_(
            "Check this. Opening balances, period totals and similar figures are calculated automatically, so you do not need to enter them"
        ),
        NOTICE,
        example="表.xlsx 第 2 行",
    ),
    "sheet-table-above": Wording(
        N_("This row is above the detected header row and could not be classified"),
        N_(
            "If a worksheet contains two kinds of table, move one of them to a separate worksheet; if the headings are worded differently, map them with --map HEADING=COLUMN"
        ),
        at_desk=N_(
            "If a worksheet contains two kinds of table, move one of them to a separate worksheet; if the headings are worded differently, map them under “Match columns”"
        ),
        in_sheet=N_("If a worksheet contains two kinds of table, move one of them to a separate worksheet"),
        example="表.xlsx 第 2 行",
    ),
    "sheet-total-unread": Wording(
        N_("“{column}” in the total row could not be read, so it was not checked"),
        N_("Enter digits only"),
        NOTICE,
        example="表.xlsx 第 6 行「支出」 | column=支出",
    ),
    "sheet-note": Wording(
        N_("There is a note below the table, which will not appear on the site"),
        N_(
            "If the note changes the meaning of the figures, correct the sheet first. To publish the note, put it in the register's “note” column, or in a notice"
        ),
        NOTICE,
        example="表.xlsx 第 6 行",
    ),
    "sheet-merged-amount": Wording(
        N_("“{column}” is in a cell merged with row {first}, so the figure for each row is unclear"),
        N_("Unmerge the cells and enter a value in each row"),
        example="表.xlsx 第 5 行「收入」 | column=收入 | first=4",
    ),
    "sheet-total": Wording(
        N_("{word} gives “{column}” as {stated}, but the rows add up to {counted}"),
        N_("Check whether a row is wrong, a row was left out, or the total was not updated"),
        example="表.xlsx 第 6 行「支出」 | column=支出 | counted=120.00 | stated=130.00 | word=本月合计",
    ),
    "sheet-total-balance": Wording(
        N_("{word} gives “{column}” as {stated}, but the rows give {counted}"),
        N_("Check whether a row is wrong or missing, or the balance was not updated"),
        example="表.xlsx 第 6 行「结余」 | column=结余 | counted=1114.50 | stated=2000.00 | word=本月合计",
    ),
    # Cells
    "sheet-formula-uncounted": Wording(
        N_("This cell contains a formula, but its result is not stored in the file"),
        N_("Open the file in WPS or Excel, press F9 to recalculate, save, then import"),
        example="表.xls 第 4 行「结余」",
    ),
    "sheet-amount": Wording(
        N_("“{value}” is not a number"),
        N_(
            "Enter digits only{example}. For no amount, enter 0 or leave the cell empty. Convert amounts written in words to figures"
        ),
        example="表.csv 第 5 行「收入」 | example=，例如 18000.00 | value=维修养护",
    ),
    "sheet-cell-unit": Wording(
        N_('"{value}" is in "{unit}", while the column "{column}" is in {expected}'),
        N_(
            'The cell\'s format probably adds the unit: check what the number really is, set the format to "General", convert the number, then import again'
        ),
        example="债务.xlsx F3「期末余额」 | value=30.00万元 | unit=万元 | column=期末余额 | expected=元",
    ),
    "sheet-shown-otherwise": Wording(
        N_("This cell's format hides the stored number, or shows another value"),
        N_('Set the format to "General", check the number, then import again'),
        example="债务.xlsx F3「期末余额」",
    ),
    "sheet-rounded": Wording(
        N_(
            "“{column}” is displayed rounded in {count} of the cells, starting with this one. Values more precise than the smallest unit were read as displayed, and the rest as stored"
        ),
        N_("Compare with the printed sheet; use ROUND in formulas"),
        NOTICE,
        example="账.xlsx I4「支出」 | column=支出 | count=12",
    ),
    "sheet-struck-cells": Wording(
        N_("The text in {cells} is struck out or is white and cannot be seen, but would be published"),
        N_(
            "Delete what no longer applies, and update the total. To publish the row as it is, add --row {cell}={role}"
        ),
        at_desk=N_(
            "If the row no longer applies, leave it out; otherwise, correct the cell or mark the row as a record"
        ),
        in_sheet=N_(
            "Delete anything that no longer applies, and remove the strikethrough or the white colour from the rest"
        ),
        example="账.xlsx Sheet1 D6 | cells=D6 | cell=Sheet1:D6 | role=entry",
    ),
    "sheet-struck-by-rule": Wording(
        N_("Rows that conditional formatting may strike out ({rows}) would be published"),
        N_("Delete the rows that should not be published. To publish all of them, add --row {cell}={role}"),
        at_desk=N_("Leave out each row that should not be published, and then confirm the rest"),
        in_sheet=N_("Delete the rows that no longer apply, and remove the conditional formatting"),
        example="账.xlsx Sheet1 A4 | rows=4 | cell=Sheet1:A4 | role=entry",
    ),
    "sheet-date": Wording(
        N_("“{value}” cannot be read as a date"),
        N_("Use a format such as 2026-03-05"),
        example="表.xlsx「日期」 | value=三月",
    ),
    "sheet-date-year": Wording(
        N_("Neither “{value}” nor the title includes a year"),
        N_("State the year in the title, or write the date in full in this cell"),
        example="表.xlsx 第 3 行「日期」 | value=3月1日",
    ),
    "sheet-year-unseen": Wording(
        N_('This cell shows "{value}" but holds the year {year}, while the title says {stated}'),
        N_("Enter the date again with its year, for example 2026-03-05"),
        example="账.xlsx B4「日期」 | value=12月28日 | year=2027 | stated=2026",
    ),
    "sheet-cell-damaged": Wording(
        N_(
            "A spreadsheet program seems to have damaged this cell: it has a formula error or only #, or a number was cut short or turned into a date"
        ),
        N_(
            "Type the value again from the original. For a long number or a reference such as 3-1, first set the cell's format to “Text”"
        ),
        example="表.xlsx 第 4 行「凭证号」",
    ),
    # Writing the record
    "sheet-no-private-root": Wording(
        N_("“{item}” lists individuals, so it cannot be stored in the public folder and was not written"),
        N_(
            "First run cunwu sync to fetch the private repository; if there is none, have the administrator create it and set private_content and private_hosts"
        ),
        example="账.xlsx | item=补贴发放",
        in_sheet=N_("The table does not need to be changed; report this to the county"),
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
    "sheet-twice": Wording(
        N_("There are two tables for {period}: this one and {other}"),
        N_("Keep only one; to keep both, import twice with --sheet and --slug"),
        at_desk=N_(
            "Keep only one; to keep both, enter 2 for one of them in the “Which one” field under “This table is”"
        ),
        in_sheet=N_("Keep only one"),
        example="账.xlsx | other=账.xlsx Sheet1 | period=2026年3月",
    ),
    "sheet-differs": Wording(
        N_(
            "{path} already exists with different content and was not overwritten (rows added: {added}, removed: {removed}, changed: {changed})"
        ),
        N_(
            "Check the differences listed below; to replace it, add --replace and, if the county requires the register, record a correction there"
        ),
        at_desk=N_("Check the differences listed"),
        in_sheet=N_(
            "Check this; if you do want to replace it, give the reason for the correction when you submit"
        ),
        example="finance/2026-03.csv | added=0 | changed=1 | path=content/qingxi/qingshi/finance/2026-03.csv | removed=0",
    ),
    **CONSEQUENCES,
    "sheet-receipts-alike": Wording(
        N_(
            "Rows with the same date, description and amount as row {key} were added or removed, so its receipt may belong to another row"
        ),
        N_(
            "Compare the entry with the receipt; if the receipt belongs to another entry, remove it with cunwu attach --detach"
        ),
        NOTICE,
        at_desk=N_(
            "Compare them under “Attach receipt”; if one does not belong to this entry, detach it there"
        ),
        in_sheet=N_("Compare with the receipts"),
        example="key=014",
    ),
    "sheet-receipts-gone": Wording(
        N_("A row that had receipts ({key}) is not in this table; its receipts will no longer be published"),
        N_(
            "Check whether this row was left out by mistake. If you deleted it on purpose, no action is needed. If its number changed, attach the receipt to the new row with cunwu attach"
        ),
        NOTICE,
        at_desk=N_(
            "Check whether this row was left out; if its reference changed, attach the receipt to the new row under “Attach receipt”"
        ),
        in_sheet=N_("Check whether this row was left out by mistake"),
        example="key=014",
    ),
    "sheet-receipts-moved": Wording(
        N_(
            "The receipts for row {key} were kept, but {columns} has changed, so it may no longer be the same entry"
        ),
        N_(
            "Compare the entry with the receipt; if the receipt belongs to another entry, remove it with cunwu attach --detach"
        ),
        NOTICE,
        at_desk=N_(
            "Compare them under “Attach receipt”; if one does not belong to this entry, detach it there"
        ),
        in_sheet=N_("Compare with the receipts"),
        example="columns=支出 | key=014",
    ),
    "sheet-receipts-unread": Wording(
        N_("The existing table has receipts but cannot be read; it was not replaced"),
        N_("First run cunwu check and fix the existing table, then import"),
        at_desk=N_("The table does not need to be changed; report this to the county"),
        in_sheet=N_("The table does not need to be changed; report this to the county"),
    ),
    "sheet-register-open": Wording(
        N_("This period is not in the register yet, and the table does not state {missing}"),
        N_("Add a row to {path}: {line}"),
        CONDUCT,
        example="publications.csv | line=财务收支,2026-03,1,公开,,,,,,, | missing=编制、审核 | path=content/qingxi/qingshi/publications.csv",
    ),
}
