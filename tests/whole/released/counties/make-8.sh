#!/bin/sh
# How 29364e62a and 29364e62a-waiting were made. Run this script by its absolute path in an empty folder, with that
# commit's checkout as PYTHONPATH, where git's hooks find it too. Never regenerate these counties. All people, sums and
# keys are made up.
set -eu
kept=$(dirname "$0")/29364e62a
waiting=$kept-waiting
export GIT_AUTHOR_NAME=文书 GIT_COMMITTER_NAME=文书 GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid
export CUNWU="python -P -m generator.cli"

cunwu() { $CUNWU "$@"; }
put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
ledger() { put "content/dong/$1/finance/$2.csv"; }
list() {
    put ../list.csv
    cunwu import --display ../list.csv --village bei --item subsidy --period "$1" --slug "$2" --against "$3" --until "$4"
}
commit() {
    git add --all
    git commit --quiet "$@"
}
publish() { sh ci/publish.sh ../www; }

cunwu init county --code 999900 --name 示范县 --township 东镇=999901000000 --start 2026-08-01
cd county
# The wheel is too large to store. The three pipelines and the other files in ci/ stay as they are.
rm ci/*.whl
printf 'demo: "true"\nas_of: "2026-11-02"\n' >>site_config/county.yaml
mkdir -p "$kept/desk" "$waiting/desk"
cunwu new-village dong xi 溪口村 999901201000
cunwu new-village dong bei 北坡村 999901202000

# Three templates are unedited copies.
for template in templates/layouts/ledger templates/layouts/document village/home; do
    copy=site_config/theme/${template#*/}.html.j2
    put "$copy" <"$PYTHONPATH/generator/_internal/site/$template.html.j2"
done

# In xi, August raises flags, and September is imported.
ledger xi 2026-08 <<END
日期,摘要,类别,收入,支出,余额
2026-08-01,上月结转,上月结转,,,180254.25
2026-08-05,收鱼塘承包费,发包收入,1800,,182054.25
2026-08-12,修一组机耕道,维修养护,,52000,130054.25
2026-08-27,修二组水渠,维修养护,,60000,70054.25
END
put ../september.csv <<END
日期,摘要,收入,支出,余额
2026-09-01,上月结转,,,70054.25
2026-09-08,收农机作业费,1800,,71854.25
2026-09-20,换水泵,,2300,69554.25
END
cunwu import ../september.csv --village xi --item finance --period 2026-09

# The release publishes the amendment as a new edition, which has one article.
put content/dong/xi/village_rules/2026-08-08.yaml <<END
名称: 溪口村村规民约
通过日期: 2026-08-08
条款:
  - 第一条 不乱倒垃圾。
  - 第二条 婚宴不超过30桌。
  - 第三条 不在田里烧秸秆。
END
put content/dong/xi/village_rules/2026-09-25.yaml <<END
名称: 溪口村村规民约修正案
通过日期: 2026-09-25
条款:
  - 第二条 婚宴不超过20桌。
END

# In bei, the release cuts a name from a cell, ignores a name in a comment, and shows a date of birth.
ledger bei 2026-08 <<END
日期,摘要,科目,收入,支出
2026-08-01,上月结转,,30000,
2026-08-06,借款,内部往来-何秀英,,300
2026-08-14,付赵德福家误工费,,,260
2026-08-19,付电费,,,230
END
put content/dong/bei/finance/2026-09.yaml <<END
- {日期: 2026-09-01, 摘要: 上月结转, 收入: 29210}
# 付给吴春梅
- {日期: 2026-09-20, 摘要: 大病慰问, 支出: 500}
END
ledger bei 2026-10 <<END
日期,摘要,收入,支出
2026-10-01,上月结转,28710,
2026-10-21,杨秀芝 1951年3月4日出生 祝寿,,100
END

# The first list is imported. The second is placed by hand, and nobody confirmed its scheme.
list 2026Q3 farmland 893.75 2099-12-31 <<END
组别,户主姓名,面积（亩）,补贴标准,补贴金额
一组,田某甲,5.125,110,563.75
二组,冉某乙,3,110,330
END
put ../county-private/content/dong/bei/subsidy/2026Q3--longzhou.csv <<END
组,户主,金额
一组,龚某壬,180
二组,邵某子,210
END
cunwu register bei subsidy 2026Q3--longzhou --posted-from 2026-11-02 --posted-to 2026-12-02
cunwu privacy seal
commit --amend --message 公开
cunwu check
publish

# The clerk corrects an amount and removes a name. The release quotes the name on the page of corrections.
sed -i 's/付赵德福家误工费/付误工费/; s/付电费,,,230/付电费,,,320/; s/,,,260$/,,,170/' content/dong/bei/finance/2026-08.csv
sed -i '/^as_of:/s/2026-11-02/2026-11-22/' site_config/county.yaml
commit --message 更正 --message "更正原因: 两笔金额抄错了"

# Every flag of xi is answered.
for flag in $(cunwu flags xi --format json | sed -n 's/.*"id": "\(.*\)".*/\1/p'); do
    cunwu flags --ask "$flag" --by 镇审计 --text 请提供会议记录
    cunwu flags --answer "$flag" --by 报账员 --text 村民代表会议通过，记录在村里
done
(cd ../county-private && commit --allow-empty --message 答复)

# At the desk, the clerk submits October.
python -P - <<'END'
from pathlib import Path
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import hand_in, waiting

desk = Desk(Path.cwd(), Path("../desk").resolve(), Path("../www").resolve())
clerk = desk.person("clerk", "dong/xi", "clerk")
supervisor = desk.person("supervisor", "dong/xi", "supervisor")
desk.person("auditor", "dong", "auditor")

sheet = """日期,摘要,收入,支出,余额
2026-10-01,上月结转,,,69554.25
2026-10-09,收仓库租金,3000,,72554.25
2026-10-26,修路灯,,640,71914.25
"""
draft = clerk.put_in("溪口村2026年10月财务收支.csv", sheet.encode())
clerk.follow(hand_in(clerk, draft, posted_from="", posted_to="", place=""))
approved = supervisor.post(waiting(supervisor), {"passphrase": PASSWORD})
Path("../october").write_text(approved.onward)
END
publish
cunwu flags --format json >"$kept/flags.json"

# The dates on which October was posted wait for the supervisor's signature.
python -P - >"$kept/accounts.sql" <<'END'
import sqlite3
from pathlib import Path
from tests.support.desk.accounts import Desk

clerk = Desk(Path.cwd(), Path("../desk").resolve(), Path("../www").resolve()).browser()
clerk.sign_in("clerk")
october = Path("../october").read_text()
dates = {"posted_from": "2026-11-22", "posted_to": "2026-12-07", "place": "村口公开栏"}
clerk.follow(clerk.post(f"{october}/ask-posting", dates))

database = sqlite3.connect("../desk/accounts.sqlite")
print(*database.iterdump(), sep="\n")
for name in ("user_version", "application_id"):
    (value,) = database.execute(f"PRAGMA {name}").fetchone()
    print(f"PRAGMA {name} = {value};")
END

# Of the built site, only the addresses are stored. Villages' folders are symbolic links.
(cd ../www/current && find -L . -name '*.html' -o -name '*.csv' -o -name '*.xml' | cut -c3- | sort) >"$kept/addresses.txt"
git bundle create --quiet "$kept/county.bundle" --all
cp -r ../county-private/content "$kept/private"
cp -r ../desk/keys "$kept/desk"
start=$(git rev-parse HEAD)

# 29364e62a-waiting adds a declined posting, a waiting revert, a waiting table and a draft.
python -P - <<'END'
from pathlib import Path
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import hand_in

desk = Desk(Path.cwd(), Path("../desk").resolve())
clerk = desk.browser()
clerk.sign_in("clerk")
supervisor = desk.browser()
supervisor.sign_in("supervisor")

def debts(quarter, amount):
    sheet = f"编号,主体,类别,对方单位,欠款事由,欠款金额\nZ01,村集体,应收款,承包户三户,承包费旧欠,{amount}\n合计,,,,,{amount}\n"
    return clerk.put_in(f"溪口村2026年第{quarter}季度债权债务.csv", sheet.encode())

def submit(draft):
    return clerk.follow(hand_in(clerk, draft, posted_from="", posted_to="", place="")).onward

def approve(address):
    return supervisor.follow(supervisor.post(address, {"passphrase": PASSWORD})).onward

first = approve(submit(debts("一", 1100)))
second = approve(submit(debts("二", 2200)))
clerk.follow(clerk.post(f"{first}/ask-posting", {"posted_from": "2026-04-01", "place": "老地方"}))
supervisor.follow(supervisor.post(f"{first}/decline", {"kind": "posting"}))
clerk.follow(clerk.post(f"{second}/undo", {"reason": "拿错了表"}))
sheet = "日期,摘要,收入,支出,余额\n2026-11-01,上月结转,,,71914.25\n2026-11-09,修水渠,,900,71014.25\n"
submit(clerk.put_in("溪口村2026年11月财务收支.csv", sheet.encode()))
debts("三", 3300)
END

git bundle create --quiet "$waiting/more.bundle" --all "^$start"
cp -r ../desk/works ../desk/originals "$waiting/desk"
