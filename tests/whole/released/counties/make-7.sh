#!/bin/sh
# How 359aa3a77 and 359aa3a77-waiting were made. Run this script by its absolute path in an empty folder, with that
# commit's checkout as PYTHONPATH, where git's hooks find it too. Never regenerate these counties. All people, sums and
# keys are made up.
set -eu
kept=$(dirname "$0")/359aa3a77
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

cunwu init county --code 999900 --name 示范县 --township 东镇=999901000000 --start 2026-04-01
cd county
# The wheel is too large to store. The three pipelines and the other files in ci/ stay as they are.
rm ci/*.whl
printf 'demo: "true"\nas_of: "2026-11-02"\n' >>site_config/county.yaml
mkdir -p "$kept/desk" "$waiting/desk"
cunwu new-village dong xi 溪口村 999901201000
cunwu new-village dong bei 北坡村 999901202000
cunwu new-village dong nan 南湾村 999901203000
cunwu new-village dong gou 沟头村 999901204000
cunwu new-village dong ping 坪上村 999901205000
cunwu new-village dong he 河边村 999901206000

# The county adds a heading to the ledger's schema, and deletes the schema of an item that it does not use.
sed -i '/^  - name: 摘要$/a\    aliases: [做啥]' schemas/finance.yaml
rm schemas/homesteads.yaml

# Four templates are unedited copies.
for template in templates/layouts/ledger templates/layouts/list templates/layouts/election village/home; do
    copy=site_config/theme/${template#*/}.html.j2
    put "$copy" <"$PYTHONPATH/generator/_internal/site/$template.html.j2"
done

# In xi, August is reconciled and raises flags, and September is imported with a mapping.
ledger xi 2026-08 <<END
日期,凭证号,摘要,主体,账户,类别,收入,支出,结余
2026-08-01,,期初余额,村集体,银行,期初,,,180254.25
2026-08-05,记-001,收鱼塘承包费,村集体,银行,发包收入,1800,,182054.25
2026-08-12,记-002,修一组机耕道,村集体,银行,维修养护,,52000,130054.25
2026-08-27,记-003,修二组水渠,村集体,银行,维修养护,,60000,70054.25
END
put ../statement.csv <<END
户名：溪口村股份经济合作社
起止日期：2026-08-01 至 2026-08-31
交易日期,摘要,收入,支出,余额
2026-08-05,鱼塘承包费,1800.00,,182054.25
2026-08-12,修机耕道,,52000.00,130054.25
2026-08-27,修水渠,,60000.00,70054.25
END
cunwu bank import ../statement.csv --village xi --entity 村集体
put ../september.csv <<END
日期,摘要,票子,类别,收入,支出,余额
2026-09-01,上月结转,,上月结转,,,70054.25
2026-09-08,收农机作业费,甲1,经营收入,1800,,71854.25
2026-09-20,换水泵,甲2,维修养护,,2300,69554.25
END
cunwu import ../september.csv --village xi --item finance --period 2026-09 --map 票子=凭证号 --set 主体=村集体 --set 账户=银行

# The run-off has its own file, and only its name says that it is one.
put content/dong/xi/election/2026-04-18.yaml <<END
名称: 溪口村村民委员会换届选举
类型: 换届
登记选民: 1000
参加投票: 860
应选名额: {主任: 1, 委员: 2}
候选人:
  - {姓名: 周某甲, 职务: 主任, 得票: 560, 结果: 当选}
  - {姓名: 吴某乙, 职务: 主任, 得票: 270, 结果: 未当选}
  - {姓名: 郑某丙, 职务: 委员, 得票: 700, 结果: 当选}
  - {姓名: 冯某丁, 职务: 委员, 得票: 410, 结果: 未当选}
  - {姓名: 陈某戊, 职务: 委员, 得票: 380, 结果: 未当选}
END
put content/dong/xi/election/2026-04-25.yaml <<END
名称: 溪口村村民委员会另行选举
登记选民: 1000
参加投票: 700
收回选票: 700
候选人:
  - {姓名: 冯某丁, 职务: 委员, 得票: 330, 结果: 当选}
  - {姓名: 陈某戊, 职务: 委员, 得票: 290, 结果: 未当选}
END

# The rules are revised in the year of their adoption.
put content/dong/xi/village_rules/2026.yaml <<END
名称: 溪口村村规民约
通过日期: 2026-05-08
条款:
  - 第一条 不乱倒垃圾。
  - 第二条 婚宴不超过30桌。
END
put content/dong/xi/village_rules/2026--xiuding.yaml <<END
名称: 溪口村村规民约（修订）
通过日期: 2026-09-25
条款:
  - 第一条 不乱倒垃圾。
  - 第二条 婚宴不超过20桌。
  - 第三条 不办升学宴。
END

# bei names its books and has its own categories. September omits the deposit, and uses the added heading.
put content/dong/bei/words.csv <<END
项目,列,写法,算作
finance,类别,环卫费,环境卫生
finance,类别,贷款,借入款
END
ledger bei 2026-08 <<END
日期,主体,账户,摘要,类别,收入,支出,余额
2026-08-01,村集体,银行,上月结转,上月结转,,,30000
2026-08-01,村集体,定期存款,上月结转,上月结转,,,100000
2026-08-01,二组,现金,上月结转,上月结转,,,1500
2026-08-06,村集体,银行,信用社放款,贷款,20000,,50000
2026-08-14,二组,现金,清运垃圾,环卫费,,260,1240
END
ledger bei 2026-09 <<END
日期,主体,账户,做啥,类别,收入,支出,余额
2026-09-01,村集体,银行,上月结转,上月结转,,,50000
2026-09-01,二组,现金,上月结转,上月结转,,,1240
2026-09-06,村集体,银行,收茶园承包费,发包收入,7000,,57000
2026-09-09,二组,现金,清运垃圾,环卫费,,140,1100
END

# The first list stays open, and the other two expire.
list 2026Q3 farmland 893.75 2099-12-31 <<END
组别,户主姓名,面积（亩）,补贴标准,补贴金额
一组,田某甲,5.125,110,563.75
东三组,冉某乙,3,110,330
END
list 2026Q2 elderly 250 2026-11-17 <<END
组别,户主姓名,补贴金额
一组,龚某壬,150
二组,侯某癸,100
END
list 2026Q3 elderly 390 2026-11-20 <<END
组别,户主姓名,补贴金额
一组,龚某壬,180
二组,邵某子,210
END

# nan imports a voucher register and a group's sheet. The release stores 东三组 as 三组, and drops 应付款.
put ../南湾村2026年8月凭证序时簿.csv <<END
记账凭证序时簿,,,,,,
日期,凭证字号,摘要,科目编码,科目名称,借方金额,贷方金额
2026-08-04,记-1,收藕塘承包款,102,银行存款,8000.00,
,,收藕塘承包款,501,经营收入,,8000.00
2026-08-11,记-2,收绿源公司土地流转租金,102,银行存款,9600.00,
,,收绿源公司土地流转租金,211,应付款,,9600.00
2026-08-20,记-3,付村部电费,513,管理费用,400.00,
,,付村部电费,102,银行存款,,400.00
,,合计,,,18000.00,18000.00
END
cunwu import ../南湾村2026年8月凭证序时簿.csv
put ../东三组.csv <<END
南湾村东三组2026年9月财务收支明细表
日期,摘要,收入,支出,余额
2026-09-01,上月结余,,,6400
2026-09-09,鱼塘租金,900,,7300
END
cunwu import ../东三组.csv

# gou commits ledgers with titles. The release ignores them, although its importer refuses the last two.
ledger gou 2026-07 <<END
现金日记账
日期,摘要,收入,支出
2026-07-01,上月结转,5000,
2026-07-08,鱼塘租金,800,
2026-07-20,修水渠,,300
END
ledger gou 2026-08 <<END
2026年8月财务收支预算表
日期,摘要,收入,支出
2026-08-01,上月结转,5500,
2026-08-10,摊位费,2000,
2026-08-25,修路灯,,1200
END
ledger gou 2026-09 <<END
老年协会2026年9月收支明细
日期,摘要,收入,支出
2026-09-01,上月结转,6300,
2026-09-12,会费,450,
2026-09-18,买象棋,,90
END

# ping will correct August and split September.
ledger ping 2026-08 <<END
日期,账户,摘要,收入,支出,余额
2026-08-01,银行,上月结转,,,52500
2026-08-01,现金,上月结转,,,900
2026-08-07,银行,付电费,,230,52270
2026-08-19,银行,买打印纸,,270,52000
END
ledger ping 2026-09 <<END
日期,账户,摘要,收入,支出,余额
2026-09-01,银行,上月结转,,,52000
2026-09-01,现金,上月结转,,,900
2026-09-08,银行,收鱼塘租金,8000,,60000
2026-09-09,现金,买扫帚,,60,840
2026-09-20,银行,修水渠,,3200,56800
END

# The release lets personal data through in a file's name and in Markdown.
ledger he "2026-10 吴春梅大病救助专户" <<END
日期,摘要,收入,支出
2026-10-01,上月结转,5000,
2026-10-08,医药费,,300
END
put content/dong/he/village_rules/2026.md <<END
# 河边村村规民约

1. 不乱倒垃圾。
2. 每户每年交卫生费60元。低保户杨秀芝免收卫生费。
END
commit --amend --message 公开
cunwu check
publish

sed -i 's/付电费,,230,52270/付电费,,320,52180/; s/买打印纸,,270/买打印纸,,180/' content/dong/ping/finance/2026-08.csv
commit --message 更正 --message "更正原因: 两笔金额抄错了"
rm content/dong/ping/finance/2026-09.csv
ledger ping "2026-09 银行" <<END
日期,摘要,收入,支出,余额
2026-09-01,上月结转,,,52000
2026-09-08,收鱼塘租金,8000,,60000
2026-09-20,修水渠,,3200,56800
END
ledger ping "2026-09 现金" <<END
日期,摘要,收入,支出,余额
2026-09-01,上月结转,,,900
2026-09-09,买扫帚,,60,840
END
commit --message 分开 --message "更正原因: 每个账户一张表"
publish

# Both lists of elderly have now expired. Only the rows of the earlier one are deleted.
sed -i '/^as_of:/s/2026-11-02/2026-11-22/' site_config/county.yaml
cunwu privacy expire --as-of 2026-11-19
commit --message 公示期满

# Every flag of xi is answered, and the last one is closed.
for flag in $(cunwu flags xi --format json | sed -n 's/.*"id": "\(.*\)".*/\1/p'); do
    cunwu flags --ask "$flag" --by 镇审计 --text 请提供会议记录
    cunwu flags --answer "$flag" --by 报账员 --text 村民代表会议通过，记录在村里
done
cunwu flags --close "$flag" --by 镇审计 --text 看过原件

# The flag about ping's split month is answered too.
for flag in $(cunwu flags ping --format json | sed -n 's/.*"id": "\(.*\)".*/\1/p'); do
    cunwu flags --ask "$flag" --by 镇审计 --text 请说明原因
    cunwu flags --answer "$flag" --by 报账员 --text 已对照原始凭证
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

# 359aa3a77-waiting adds a declined posting, a waiting revert, a waiting table and a draft.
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
