#!/bin/sh
# How 0f269dcc and 0f269dcc-waiting were made. Run this script by its absolute path in an empty folder, with that
# commit's checkout on PYTHONPATH, where git's hooks find it too. Never regenerate these counties. All people, sums and
# keys are made up.
set -eu
kept=$(dirname "$0")/0f269dcc
waiting=$kept-waiting
export GIT_AUTHOR_NAME=文书 GIT_COMMITTER_NAME=文书 GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid

cunwu() { python -P -m generator.cli "$@"; }
put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
windows() { sed 's/$/\r/' | iconv -f UTF-8 -t GB18030; }
ledger() { put "content/dong/$1/finance/$2.csv"; }
commit() {
    git add --all
    git commit --quiet "$@"
}
publish() {
    cunwu publish ../www --branch gh-pages --forget
    commit --message 登记
}

cunwu init county --code 999900 --name 示范县 --township 东镇=999901000000 --start 2026-04-01
cd county
for schema in schemas/*.yaml; do
    case $(basename "$schema" .yaml) in
    finance | finance_summary | subsidy | subsidy_totals | debts | election | village_rules | publications) ;;
    *) rm "$schema" ;;
    esac
done
find schemas/codes -type f ! -name holidays.yaml ! -name accounts_2024.yaml -delete
rm -f ci/requirements.txt ci/*.whl
sed -i '/^items:/d' site_config/county.yaml
printf 'demo: "true"\nas_of: "2026-11-22"\n' >>site_config/county.yaml
mkdir -p "$kept/desk" "$waiting/desk"
cunwu new-village dong xi 溪口村 999901201000
cunwu new-village dong bei 北坡村 999901202000
cunwu new-village dong nan 南湾村 999901203000

# The ledgers of xi have no categories, and each has a different layout.
ledger xi 2026-04 <<END
日期,摘要,收入,支出,余额
2026-04-01,上月结转,,,50000
2026-04-07,收鱼塘承包费,8000,,58000
2026-04-15,交路灯电费,,310.5,57689.5
,买打印纸,,120,57569.5
,合计,8000,430.5,
END
windows <<END | ledger xi 2026年5月财务收支
溪口村2026年5月财务收支公开表,,,,
日期,摘要,类型,金额,经手人
5月8日,收果园承包费,收入,2600,报账员
5月19日,清运垃圾,支出,900,报账员
END
ledger xi 2026-06 <<END
date,description,amount
2026-06-25,修机耕道,-4800
2026-06-21,银行结息,34.75
2026-06-08,镇拨运转经费,15000
END
ledger xi 2026-07 <<END
日期,摘要,金额
,一、收入,
2026-07-02,收摊位费,700
,二、支出,
2026-07-09,订报刊,360
2026-07-22,防汛沙袋,540
END
ledger xi 2026-08 <<END
日期,收入项目,金额,日期,支出项目,金额
2026-08-03,收晒场租金,1010,2026-08-14,买扫帚,260
END
ledger xi 2026-09 <<END
溪口村现金日记账,,,,,,
月,日,凭证号,摘要,借方,贷方,余额
9,1,,上月结转,,,70054.25
9,8,记-001,收农机作业费,1800,,71854.25
9,20,记-002,换水泵,,2300,69554.25
END

# The categories of bei are the village's own words; words.csv does not list 茶山管护.
put content/dong/bei/words.csv <<END
项目,列,写法,算作
finance,类别,环卫费,环境卫生
finance,类别,贷款,借入款
finance,类别,贷款,归还借款
END
ledger bei 2026Q3 <<END
日期,摘要,类别,收入,支出
2026-07-01,上月结转,上月结转,30000,
2026-07-06,收茶园承包费,发包收入,7000,
2026-07-20,信用社放款,贷款,20000,
2026-08-11,清运垃圾,环卫费,,650
2026-08-25,茶山除草,茶山管护,,1400
2026-09-18,还信用社本金,贷款,,5000
END
ledger bei 2026Q2 <<END
项目,收入,支出
茶园承包费,6400,
办公费,,380
修桥,,2100
合计,6400,2480
END
put content/dong/bei/subsidy/2026Q2.csv <<END
补贴项目,户数,金额
耕地地力保护补贴,86,41800
农机购置补贴,12,9600
END
put ../county-private/content/dong/bei/subsidy/2026Q3--farmland.csv <<END
序号,组别,户主姓名,面积（亩）,补贴标准,补贴金额
1,一组,田某甲,5.125,110,563.75
2,二组,冉某乙,3,110,330
END
echo subsidy,2026Q3--farmland,1,公开,报账员,村务监督委员会,2026-10-08,2026-10-09,2099-12-31,公开栏, >>content/dong/bei/publications.csv

put content/dong/bei/village_rules/村规民约2026.md <<END
# 北坡村村规民约

2026年6月8日村民会议通过

为把村里的事办好，订立本约。

## 第一章 总则

**第一条** 本约由全体村民商定。

## 第二章 环境卫生

**第二条** 门前的路各家自己扫。

**第三条** 养狗的人家要做到：

- 出门拴绳；
- 每年打疫苗。
END
put content/dong/xi/village_rules/2026.md <<END
# 溪口村村规民约

1. 红白喜事从简。
2. 不往溪里倒垃圾。
END
windows <<END | put content/dong/nan/village_rules/2026.txt
南湾村村规民约
第一条 灌溉用水按组轮流。
第二条 不在田里烧秸秆。
END
put content/dong/bei/election/2026-09-20.csv <<END
轮次,投票日,参加投票,职务,姓名,得票,结果
1,2026-09-20,702,主任,向某丙,340,未当选
,,,,覃某丁,322,未当选
2,2026-09-27,680,主任,向某丙,380,当选
,,,,覃某丁,291,未当选
END
windows <<END | put content/dong/xi/election/2026年4月18日选举.csv
溪口村第十二届村民委员会选举计票表,,
登记选民：812,,
参加投票：610,,
职务,姓名,得票
主任,周某甲,412
,吴某乙,188
委员,郑某戊,455
END
ledger nan 2026-09 <<END
日期,摘要,收入,支出
2026-09-01,上月结转,12000,
2026-09-10,收藕塘承包费,4300,
2026-09-24,修抽水机,,850
END
cunwu privacy seal
commit --amend --message 公开
cunwu check
cunwu build
publish

# At the desk, the administrator changes settings on every page, and the clerk submits October.
python -P - <<'END'
from pathlib import Path
from tests.desk.web.test_settings_pages import save
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import hand_in, waiting

desk = Desk(Path.cwd(), Path("../desk").resolve(), Path("../www").resolve())
clerk = desk.person("clerk", "dong/xi", "clerk")
supervisor = desk.person("supervisor", "dong/xi", "supervisor")
desk.person("auditor", "dong", "auditor")
administrator = desk.person("administrator", name="administrator")

save(administrator, "county", {"county.name": "青禾县", "title": "青禾村务"})
save(administrator, "contacts", {"contactstitle": "县纪委", "contactsphone": "12388", "contactshours": "工作日"})
save(administrator, "items", {"items": ["finance", "debts"]})
save(administrator, "subsidies", {"subsidies": "龙舟训练补助"})
save(administrator, "words", {"expense_wordsword": "砌堡坎", "expense_wordscategory": "工程建设", "unshown": "装订册"})
save(administrator, "thresholds", {"thresholds.large_expense": "2.5万元"})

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

# A typo breaks the published ledger of nan. The build reports the error, and the site keeps the published version.
sed -i 's/,850$/,58O/' content/dong/nan/finance/2026-09.csv
commit --message 更正
cunwu build || [ $? = 1 ]
publish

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

# Of the built site, only the addresses and the note of its mirror are stored. Villages' folders are symbolic links.
git branch --quiet --delete --force gh-pages
cp ../www/releases/.mirrors "$kept/mirrors.jsonl"
(cd ../www/current && find -L . -name '*.html' -o -name '*.csv' -o -name '*.xml' | cut -c3- | sort) >"$kept/addresses.txt"
git bundle create --quiet "$kept/county.bundle" --all
cp -r ../county-private/content "$kept/private"
cp -r ../desk/keys "$kept/desk"
start=$(git rev-parse HEAD)

# 0f269dcc-waiting adds a declined posting, a waiting revert, a waiting table and a draft.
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
