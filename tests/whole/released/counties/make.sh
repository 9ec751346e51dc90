#!/bin/sh
# How the counties here were made: sh make.sh COMMIT CHECKOUT, in an empty folder, with that commit's cunwu and
# python on the PATH. Never make them anew. All people and sums are made up.
set -eu
release=$1 sample=$2/content/qingxi/qingshi kept=$(dirname "$0")/$1
export GIT_AUTHOR_NAME=文书 GIT_COMMITTER_NAME=文书 GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid
village=content/dong/xi
lists=../county-private/$village

put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
post() { echo "$1,$2,1,公开,报账员,村务监督委员会,2026-10-08,2026-10-09,2099-12-31,公开栏," >>$village/publications.csv; }
ledger() { { echo 序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注 && cat; } | put "$village/finance/$1.csv" && post 财务收支 "$1"; }
water() { { echo 组,水费,已交,实交 && cat; } | put "$village/water/$1.csv" && post 集体供水 "$1"; }

cunwu init county --code 999900 --name 示范县 --township 东镇=999901000000 --start 2026-08-01
cd county
cunwu new-village dong xi 溪口村 999901201000
for schema in schemas/*.yaml; do
    case $(basename "$schema" .yaml) in
    finance | subsidy | debts | cadre_pay | election | village_rules | publications) ;;
    *) rm "$schema" ;;
    esac
done
find schemas/codes -type f ! -name holidays.yaml ! -name accounts_2024.yaml -delete
rm -f ci/requirements.txt
sed -i '/^items:/d' site_config/county.yaml
printf 'demo: "true"\nas_of: "2026-10-20"\n' >>site_config/county.yaml

ledger 2026-08 <<END
001,2026-08-01,,期初余额,村集体,银行,期初,,,90000.00,
002,2026-08-05,记-001,收鱼塘承包费,村集体,银行,发包收入,1800.00,,91800.00,
003,2026-08-27,记-002,修二组水渠,村集体,银行,维修养护,,60000.00,31800.00,
END
put $lists/subsidy/2026Q3--elderly.csv <<END
编号,组,户主,数量,单位,标准,金额,备注
001,一组,田某甲,3,月,50.00,150.00,
002,二组,冉某乙,2,月,50.00,100.00,
END
post subsidy 2026Q3--elderly
put $village/election/2026-04-18.yaml <"$sample/election/2026-04-18.yaml"
put $village/village_rules/2026.yaml <"$sample/village_rules/2026.yaml"
post election 2026-04-18
post village_rules 2026

if [ "$release" = 172c05c ]; then
    # What later versions judge more strictly.
    echo 003,合计,合计,5,月,50.00,250.00, >>$lists/subsidy/2026Q3--elderly.csv
    ledger 2026-09 <<END
001,2026-09-01,,上月结转,村集体,银行,上月结转,,,31800.00,
002,2026-09-05,记-001,买打印纸,村集体,银行,办公费,,120.00,31680.00,
003,2026-09-08,记-002,交路灯电费,村集体,银行,水电费,,310.00,31370.00,
004,2026-09-30,,合计,村集体,银行,其他支出,,430.00,30940.00,
END
    put $village/debts/2026Q3.csv <<END
编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注
Z01,村集体,应收款,承包户三户,承包费旧欠,15200.00,0.00,0.00,15200.00,,
Z02,村集体,应收款,用机农户七户,农机作业费,9000.00,0.00,0.00,9000.00,,
Z03,村集体,应收款,合计,合计,24200.00,0.00,0.00,24200.00,,
END
    post debts 2026Q3
    put $village/cadre_pay/2026Q3.csv <<END
编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注
B01,村委会,村干部,4,1500.00,月,3,18000.00,镇定标准,
B02,村委会,其中：文书,1,1500.00,月,3,4500.00,镇定标准,
B03,村委会,组长,6,200.00,月,3,3600.00,镇定标准,
END
    post cadre_pay 2026Q3
    put schemas/water.yaml <<END
name: water
title: 集体供水
description: 各组的水费
fields:
  - {name: 组, type: string, example: 一组, role: lead, constraints: {required: true}}
  - {name: 水费, type: number, unit: 元, step: "0.01", role: amount, example: "180.00"}
  - {name: 已交, type: boolean, example: "true"}
  - {name: 实交, type: number, unit: 元, step: "0.01", example: "180.00"}
disclosure:
  category: assets
  question: 各组交多少水费？
  layout: list
  cadence: monthly
  applies_to: [village]
  basis: {village: [VC25-35]}
  laws:
    limits: {rules: [{less: 水费, more: 实交, where: {已交: [是, 交了]}}]}
END
    echo 一组,一百八,false, | water 2026-07
    echo 一组,180.00,true,18.00 | water 2026-08
    printf '一组,180.00,false,\n其中：养殖场,60.00,false,\n二组,114.00,false,\n' | water 2026-09
else
    ledger 2026-09 <<END
001,2026-09-01,,上月结转,村集体,银行,上月结转,,,,
002,2026-09-05,记-001,买打印纸,村集体,银行,办公费,,120.00,,
END
    put ../statement.csv <<END
户名：溪口村股份经济合作社
起止日期：2026-08-01 至 2026-08-31
交易日期,摘要,收入,支出,余额
2026-08-05,鱼塘承包费,1800.00,,91800.00
2026-08-27,修水渠,,60000.00,31800.00
END
    cunwu bank import ../statement.csv --village xi --entity 村集体
fi

cunwu privacy seal
git add --all
git commit --quiet --amend --message 三季度的公开
cunwu build || :
cunwu publish ../www
git add --all
git commit --quiet --message 登记
mkdir -p "$kept"

if [ "$release" = 88cd3edd ]; then
    for flag in $(cunwu flags --format json | sed -n 's/.*"id": "\(.*\)".*/\1/p'); do
        cunwu flags --ask "$flag" --by 镇审计 --text 请提供会议记录
        cunwu flags --answer "$flag" --by 报账员 --text 村民代表会议通过，记录在村里
    done
    cunwu flags --close "$flag" --by 镇审计 --text 看过原件
    cunwu flags --format json >"$kept/flags.json"
    python - >"$kept/accounts.sql" <<END
import sqlite3
from pathlib import Path
from tests.support.desk.accounts import Desk

desk = Desk(Path.cwd(), Path("../desk").resolve())
for role in ("clerk", "auditor"):
    desk.person(role, "dong/xi" if role == "clerk" else "dong", role)
(file,) = Path("../desk").rglob("accounts.sqlite")
database = sqlite3.connect(file)
print(*database.iterdump(), sep="\n")
for name in ("user_version", "application_id"):
    print(f"PRAGMA {name} = {database.execute(f'PRAGMA {name}').fetchone()[0]};")
END
fi

git fast-export main >"$kept/county.fast-export"
cp -r ../county-private/content "$kept/private"
[ "$release" = 172c05c ] ||
    (cd ../www/current && find . -name '*.html' -o -name '*.csv' -o -name '*.xml' | cut -c3- | sort) >"$kept/addresses.txt"
