#!/bin/sh
# How ca2d3983-waiting was made: sh make-4-waiting.sh, in an empty folder, with that commit's checkout on PYTHONPATH.
# It goes on from the county ca2d3983, whose posting of October waits already. Never make it anew.
set -eu
from=$(dirname "$0")/ca2d3983 kept=$(dirname "$0")/ca2d3983-waiting
git clone --quiet --branch main "$from/county.bundle" county
git -C county remote remove origin
start=$(git -C county rev-parse HEAD)
mkdir -p county-private "$kept/desk"
cp -r "$from/private" county-private/content
cp -r "$from/desk" desk

python - "$from" <<'END'
import sqlite3, sys
from pathlib import Path
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import hand_in

sqlite3.connect("desk/accounts.sqlite").executescript(Path(sys.argv[1], "accounts.sql").read_text("utf-8"))
desk = Desk(Path("county").resolve(), Path("desk").resolve())
clerk, supervisor = desk.browser(), desk.browser()
clerk.sign_in("clerk")
supervisor.sign_in("supervisor")

def debts(quarter, amount):
    sheet = f"编号,主体,类别,对方单位,欠款事由,欠款金额\nZ01,村集体,应收款,承包户三户,承包费旧欠,{amount}\n合计,,,,,{amount}\n"
    return clerk.put_in(f"溪口村2026年第{quarter}季度债权债务.csv", sheet.encode())

def handed(draft):
    return hand_in(clerk, draft, posted_from="", posted_to="", place="").onward

# A posting that was declined, a revert and a table that wait, and a draft.
first, second = (supervisor.post(handed(debts(*one)), {"passphrase": PASSWORD}).onward for one in (("一", 1100), ("二", 2200)))
clerk.follow(clerk.post(f"{first}/ask-posting", {"posted_from": "2026-04-01", "place": "老地方"}))
supervisor.follow(supervisor.post(f"{first}/decline", {"kind": "posting"}))
clerk.follow(clerk.post(f"{second}/undo", {"reason": "拿错了表"}))
sheet = "日期,摘要,收入,支出,余额\n2026-11-01,上月结转,,,71914.25\n2026-11-09,修水渠,,900,71014.25\n"
assert handed(clerk.put_in("溪口村2026年11月财务收支.csv", sheet.encode()))
debts("三", 3300)
END

git -C county bundle create --quiet "$kept/more.bundle" --branches "^$start"
cp -r desk/follow-ups desk/works desk/originals "$kept/desk"
