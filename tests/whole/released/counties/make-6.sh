#!/bin/sh
# How 1522c920f and 1522c920f-waiting were made. Run this script by its absolute path in an empty folder, with that
# commit's checkout as PYTHONPATH, where git's hooks find it too. Never regenerate these counties. All people, sums and
# keys are made up.
set -eu
kept=$(dirname "$0")/1522c920f
waiting=$kept-waiting
export GIT_AUTHOR_NAME=文书 GIT_COMMITTER_NAME=文书 GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid

cunwu() { python -P -m generator.cli "$@"; }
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
publish() {
    cunwu build --workers 1
    cunwu publish ../www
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
printf 'demo: "true"\nas_of: "2026-10-09"\nlanguages: [zh-Hans, en]\n' >>site_config/county.yaml
mkdir -p "$kept/desk" "$waiting/desk"
cunwu new-village dong xi 溪口村 999901201000
cunwu new-village dong bei 北坡村 999901202000
cunwu new-village dong nan 南湾村 999901203000
cunwu new-village dong willow Willow 999901204000

# The county adds a heading to the ledger's schema, removes 咖啡 from the harmless words, and adds an item.
sed -i '/name: 摘要,/s/aliases: \[/aliases: [做啥, /' schemas/finance.yaml
sed -i 's/ 咖啡,//' schemas/subsidy.yaml
put schemas/water.yaml <<END
title: 集体供水
fields:
  - {name: 组, type: string, constraints: {required: true}}
  - {name: 吨数, type: integer}
END

# Three layouts are unedited copies. The custom template uses both built-in messages and the county's.
for layout in ledger list election; do
    put site_config/theme/layouts/$layout.html.j2 <"$PYTHONPATH/generator/_internal/site/templates/layouts/$layout.html.j2"
done
put site_config/theme/items/water.html.j2 <<'END'
{% extends "layouts/_page.html.j2" %}
{% block body %}
{{ super() }}
<ul>
<li data-custom>{{ _("筛选") }}</li>
<li data-custom>{% trans %}按类别看{% endtrans %}</li>
<li data-custom>{{ _("%(group)s小计", group="A") }}</li>
<li data-custom>{% trans group="B" %}{{ group }}小计{% endtrans %}</li>
<li data-custom>{{ ngettext("公开以后改过 %(count)s 次", "公开以后改过 %(count)s 次", 1, count=1) }}</li>
<li data-custom>{% trans count=2 %}公开以后改过 {{ count }} 次{% pluralize %}公开以后改过 {{ count }} 次{% endtrans %}</li>
<li data-custom>{{ _("每一笔") }}</li>
<li data-custom>{{ _("水表每月抄一次") }}</li>
<li data-custom>{% trans %}漏水请找管水员{% endtrans %}</li>
<li data-custom>{{ _("节约用水") }}</li>
<li data-custom>{{ _("Filter") }}</li>
</ul>
{% endblock %}
END
put site_config/theme/main.html <<'END'
{% extends "base.html" %}
{% block announce %}星期一不办公。{% endblock %}
END
# The first three entries override built-in messages: a template's, a module's, and one with plural forms.
put site_config/locale/en.po <<'END'
msgid ""
msgstr ""
"Language: en\n"
"Content-Type: text/plain; charset=utf-8\n"
"Plural-Forms: nplurals=2; plural=(n != 1);\n"

msgid "每一笔"
msgstr "Line by line"

msgid "{year}年{month}月"
msgstr "{month_name} of {year}"

msgid "%(count)s票"
msgid_plural "%(count)s票"
msgstr[0] "%(count)s tick"
msgstr[1] "%(count)s ticks"

msgid "水表每月抄一次"
msgstr "Meters are read monthly"

msgid "漏水请找管水员"
msgstr "Report leaks to the warden"

msgctxt "schemas"
msgid "集体供水"
msgstr "Village waterworks"
END
put content/dong/xi/water/2026Q3.csv <<END
组,吨数
一组,120
二组,95
END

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

# bei keeps two books in each month. The first has the village's own categories, and the second the added heading.
put content/dong/bei/words.csv <<END
项目,列,写法,算作
finance,类别,环卫费,环境卫生
finance,类别,贷款,借入款
END
ledger bei 2026-08 <<END
日期,摘要,类别,收入,支出,余额
2026-08-01,上月结转,上月结转,,,30000
2026-08-06,信用社放款,贷款,20000,,50000
2026-08-11,清运垃圾,环卫费,,650,49350
END
ledger bei 2026-08--2 <<END
日期,做啥,收入,支出,余额
2026-08-01,上月结转,,,1500
2026-08-14,买扫帚,,260,1240
END
ledger bei 2026-09 <<END
日期,摘要,类别,收入,支出
2026-09-06,收茶园承包费,发包收入,7000,
END
ledger bei 2026-09--2 <<END
日期,做啥,收入,支出
2026-09-09,收摊位费,700,
END

# The release ignores 对方科目, so it never published the name in the sub-account.
ledger nan 2026-09 <<END
日期,摘要,对方科目,收入,支出,余额
2026-09-01,上月结转,,,,12000
2026-09-10,收藕塘承包费,经营收入,4300,,16300
2026-09-15,收回垫款,内部往来-覃某庚,500,,16800
2026-09-24,买打印纸,管理费用-办公费,,850,15950
END

put content/dong/willow/words.csv <<END
item,column,word,standard
finance,category,Bank loan,Borrowed
END
ledger willow 2026-09 <<END
date,description,category,income,expense,balance
2026-09-01,Opening balance,,52000,,52000
2026-09-08,Fish pond rent,Rental income,8000,,60000
2026-09-12,Credit union,Bank loan,5000,,65000
2026-09-20,Canal repair,Repairs,,3200,61800
2026-09-25,Printer paper,Office costs,,120,61680
END

# The first four lists stay open, but the edited schema hides the names of the fourth. The last two expire.
list 2026Q3 farmland 893.75 2099-12-31 <<END
组别,户主姓名,面积（亩）,补贴标准,补贴金额
一组,田某甲,5.125,110,563.75
二组,冉某乙,3,110,330
END
list 2026Q3 farmland-2 660 2099-12-31 <<END
组别,户主姓名,面积（亩）,补贴标准,补贴金额
三组,向某丙,2,110,220
三组,谭某丁,4,110,440
END
list 2026Q3 油菜种植补贴 750 2099-12-31 <<END
组别,户主姓名,补贴金额
一组,彭某戊,300
二组,黎某己,450
END
list 2026Q3 咖啡种植补贴 1400 2099-12-31 <<END
组别,户主姓名,补贴金额
一组,岑某庚,600
二组,蒙某辛,800
END
list 2026Q2 elderly 250 2026-10-31 <<END
组别,户主姓名,补贴金额
一组,龚某壬,150
二组,侯某癸,100
END
list 2026Q3 elderly 390 2026-11-15 <<END
组别,户主姓名,补贴金额
一组,龚某壬,180
二组,邵某子,210
END

put content/dong/xi/election/2026-04-18.csv <<END
溪口村第十二届村民委员会换届选举计票表,,,
登记选民：812,,,
参加投票：610,,,
职务,姓名,得票,结果
主任,周某甲,412,当选
,吴某乙,188,未当选
委员,郑某戊,455,当选
,孙某己,140,未当选
END
put content/dong/xi/election/2026-09-20.yaml <<END
名称: 溪口村补选村民委员会委员
类型: 补选
选举日: 2026-09-20
投票:
  - {轮次: 首次投票, 投票日: 2026-09-20, 登记选民: 815, 参加投票: 560, 发出选票: 560, 收回选票: 558, 有效票: 550, 废票: 8}
  - {轮次: 另行选举, 投票日: 2026-09-27, 登记选民: 815, 参加投票: 530, 发出选票: 530, 收回选票: 529, 有效票: 520, 废票: 9}
职数:
  - {轮次: 首次投票, 职务: 委员, 应选: 1}
  - {轮次: 另行选举, 职务: 委员, 应选: 1}
候选人:
  - {轮次: 首次投票, 职务: 委员, 姓名: 钱某庚, 得票: 276, 结果: 未当选}
  - {轮次: 首次投票, 职务: 委员, 姓名: 冯某辛, 得票: 270, 结果: 未当选}
  - {轮次: 另行选举, 职务: 委员, 姓名: 钱某庚, 得票: 301, 结果: 当选}
  - {轮次: 另行选举, 职务: 委员, 姓名: 冯某辛, 得票: 214, 结果: 未当选}
END
put content/dong/willow/election/2026-09-20.yaml <<END
registered_voters: 812
turnout: 702
candidates:
  - {name: Zhou Jia, post: Chair, votes: 421, result: elected}
  - {name: Wu Yi, post: Chair, votes: 251, result: not elected}
END
put content/dong/xi/village_rules/2026.md <<END
# 溪口村村规民约

第一条 垃圾按[分类办法](https://example.org/sorting)投放。

第二条 建房先申请，表格见 <https://example.org/forms>。
END
put content/dong/bei/village_rules/2026.md <<END
# 北坡村村规民约

门前的路各家自己扫。

不在田里烧秸秆。

红白喜事从简。
END
commit --amend --message 公开
cunwu check
publish

# Both lists of elderly have now expired. Only the rows of the earlier one are deleted.
sed -i '/^as_of:/s/2026-10-09/2026-11-22/' site_config/county.yaml
cunwu privacy expire --as-of 2026-11-05
commit --message 公示期满

# Every flag is answered, and the last one is closed.
for flag in $(cunwu flags --format json | sed -n 's/.*"id": "\(.*\)".*/\1/p'); do
    cunwu flags --ask "$flag" --by 镇审计 --text 请提供会议记录
    cunwu flags --answer "$flag" --by 报账员 --text 村民代表会议通过，记录在村里
done
cunwu flags --close "$flag" --by 镇审计 --text 看过原件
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

# 1522c920f-waiting adds a declined posting, a waiting revert, a waiting table and a draft.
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
