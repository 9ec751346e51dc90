#!/bin/sh
# How the two counties of ca2d3983 were made: sh make-4.sh ca2d3983|ca2d3983-doubtful, in an empty folder, with that
# commit's cunwu and python on the PATH and its checkout on PYTHONPATH. Never make them anew. All people, sums and
# keys are made up.
set -eu
county=$1 kept=$(dirname "$0")/$1
export GIT_AUTHOR_NAME=文书 GIT_COMMITTER_NAME=文书 GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid

put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
windows() { sed 's/$/\r/' | iconv -f UTF-8 -t "$1"; }
ledger() { put "content/dong/$1/finance/$2.csv"; }
publish() {
    git add --all
    git commit --quiet "$@" --message 公开
    cunwu check
    cunwu build
    cunwu publish ../www
    git add --all
    git commit --quiet --message 登记
}

[ "$county" = ca2d3983 ] && start=2026-01-01 || start=2026-10-01
cunwu init county --code 999900 --name 示范县 --township 东镇=999901000000 --start $start
cd county
for schema in schemas/*.yaml; do
    case $(basename "$schema" .yaml) in
    finance | subsidy | debts | cadre_pay | election | village_rules | publications) ;;
    *) rm "$schema" ;;
    esac
done
find schemas/codes -type f ! -name holidays.yaml ! -name accounts_2024.yaml -delete
rm -f ci/requirements.txt ci/*.whl
sed -i '/^items:/d' site_config/county.yaml
printf 'demo: "true"\nas_of: "2026-11-22"\n' >>site_config/county.yaml
mkdir -p "$kept"

if [ "$county" = ca2d3983-doubtful ]; then
    # The release found nothing in these. It counted the last rows of yuejie and kucun as entries.
    cunwu new-village dong yuejie 月岭村 999901201000
    cunwu new-village dong kucun 库塘村 999901202000
    cunwu new-village dong zujin 竹径村 999901203000
    cunwu new-village dong yongwan 永湾村 999901204000
    ledger yongwan 2026-10 <<END
日期,摘要,收入,支出
2026-10-01,上月结转,2000,
2026-10-08,收修路拨款,50000,
2026-10-12,买水泥,,7000
2026-10-20,村道工程款,,45000
END
    ledger yuejie 2026-10 <<END
日期,摘要,收入,支出
2026-10-01,上月结转,52000,
2026-10-08,收鱼塘承包费,8000,
2026-10-20,修水渠,,3200
2026-10-31,月结,8000,3200
END
    ledger kucun 2026-10 <<END
日期,摘要,收入,支出
2026-10-01,上月结转,52000,
2026-10-08,收鱼塘承包费,8000,
2026-10-20,修水渠,,3200
2026-10-31,库存现金,56800,
END
    ledger zujin 2026-10 <<END
日期,摘要,收入,支出
2026-10-01,上月结转,52000,
2026-10-08,收东头门面租金,6000,
2026-10-15,收西头门面租金,6000,
2026-10-20,修水渠,,3200
END
    publish --amend
    git fast-export main >"$kept/county.fast-export"
    cp -r ../county-private/content "$kept/private"
    exit
fi

cunwu new-village dong xi 溪口村 999901201000
cunwu new-village dong bei 北坡村 999901202000

windows GB18030 <<END | ledger xi 2026-01
溪口村2026年1月财务收支公开表,,,,,
单位：元,,,,,
序号,日期,摘要,收入,支出,余额
1,2026/1/1,上年结转,,,50000
2,2026/1/5,收鱼塘承包费,8000,,58000
3,2026/1/20,修水渠,,3200.5,54799.5
,,合计,8000,3200.5,54799.5
,,,,,
制表：报账员,,审核：村务监督委员会,,,
END
tr '|' '\t' <<END | windows UTF-16 | ledger xi 2026-02
记账日期|凭证字号|事由|收入金额|支出金额|结存
2026年2月1日||上月结转|||54,799.50
2026年2月3日|记-001|收门面租金|￥1,200.00||55,999.50
2026年2月14日|记-002|春节慰问||"2,000.00"|53,999.50
END
ledger xi 2026-03 <<END
月,日,摘要,收入,支出
3,1,上月结转,53999.50,
,6,收林地承包费,4500,
,18,买打印纸,,120
,,合计,58499.50,120
END
ledger xi 2026-04 <<END
日期;摘要;收入;支出;结余
2026.4.8;银行结息;35,25;;58414,75
2026.4.21;交路灯电费;;310,5;58104,25
END
{ printf '\357\273\277' && cat; } <<END | ledger xi 2026-05
日期，摘要，收入，支出
5月8日，收果园承包费，2600，
5月19日，清运垃圾，，900
END
ledger xi 2026-06 <<END
日期|摘要|收入（万元）|支出（万元）
20260608|镇拨运转经费|1.5|
20260625|修机耕道||0.48
END
ledger xi 2026-07 <<END

摘要, 支出, 收入, 日期, 余额,,
上月结转, , , , 70004.25,,
 收摊位费 , , 700, 2026-07-02, 70704.25,,
订报刊, 360, , 2026-07-09, 70344.25,,
小计, 360, 700, , ,,

防汛沙袋, 540, , 2026-07-22, 69804.25,,
本月合计, 900, 700, , ,,
本年累计, 12251, 32035.25, , ,,
本月结余, , , , 69804.25,,
END
ledger xi 2026-08 <<END
日期,摘要,借方,贷方,余额
7/31/2026,期初余额,,,69804.25
8/4/2026,买扫帚,,260,69544.25
日期,摘要,借方,贷方,余额
8/15/2026,退回多付的扫帚款,,-60,69604.25
8/28/2026,收晒场租金,450,,70054.25
END
ledger xi 2026-09 <<END
日期,摘要,收入,支出
2026-09-01,上月结转,70054.25,
2026-09-08,收农机作业费,1800,
2026-09-20,换水泵,,2300
END

windows GB18030 <<END | ledger bei 2026-09
北坡村2026年9月收支明细
日期,摘要,核算主体,资金账户,收支类别,收入,支出,余额,附注
2026/9/1,期初余额,村集体,银行,期初,,,30000,
2026/9/1,期初余额,村集体,现金,期初,,,500,
2026/9/7,收茶园承包费,村集体,银行,发包收入,7000,,37000,一年一交
2026/9/12,买文具,村集体,现金,办公费,,85,415
,合计,,,,7000,85,37415,
END
windows GB18030 <<END | put content/dong/bei/debts/2026Q3.csv
北坡村2026年第三季度债权债务公开表,,,,,
编号,主体,类别,对方单位,欠款事由,欠款金额,到期日
Z01,村集体,应收款,承包户三户,承包费旧欠,"15,200",2026/12/31
Z02,村集体,应收款,用机农户七户,农机作业费,"9,000",
合计,,,,,"24,200",
END
put content/dong/bei/cadre_pay/2026Q3.csv <<END
编号,主体,职务,人数,月标准,计算单位,月数,金额（元）,标准依据
B01,村委会,村干部,4,1500,月,3,18000,镇定标准
B02,村委会,组长,6,200,月,3,3600,镇定标准
,,合计,10,,,,21600,

负责人：村委会主任
END
windows GB18030 <<END | put ../county-private/content/dong/bei/subsidy/2026Q3--farmland.csv
北坡村2026年第三季度耕地地力保护补贴
序号,组别,户主姓名,面积（亩）,补贴标准,补贴金额
1,一组,田某甲,5.2,110,572
2,二组,冉某乙,3,110,330
合计,,,8.2,,902
END
echo subsidy,2026Q3--farmland,1,公开,报账员,村务监督委员会,2026-10-08,2026-10-09,2099-12-31,公开栏, >>content/dong/bei/publications.csv
windows GB18030 <<END | put content/dong/bei/election/2026-04-18.yaml
名称: 第十二届村民委员会选举
选举日: 2026年4月18日
候选人:
  - {姓名: 向某丙, 职务: 主任, 得票: 412, 结果: 当选}
  - {姓名: 覃某丁, 职务: 主任, 得票: 188, 结果: 未当选}
END
put content/dong/bei/village_rules/2026.yaml <<END
名称: 北坡村村规民约
通过日期: 2026/3/28
条款:
  - 第一条 本约由全体村民商定。
  - 第二条 门前的路各家自己扫。
END
cunwu privacy seal
publish --amend

# October comes through the desk. Its days of posting wait for the supervisor.
python - "$kept" <<'END'
import shutil, sqlite3, sys
from pathlib import Path
from tests.support.cli import cunwu
from tests.support.desk.accounts import PASSWORD, Desk
from tests.support.desk.clerks import git, hand_in, waiting

county, home, kept = Path.cwd(), Path("../desk").resolve(), Path(sys.argv[1])
desk = Desk(county, home, Path("../www").resolve())
clerk, supervisor = (desk.person(role, "dong/xi", role) for role in ("clerk", "supervisor"))
desk.person("auditor", "dong", "auditor")
sheet = """日期,摘要,收入,支出,余额
2026-10-01,上月结转,,,69554.25
2026-10-09,收仓库租金,3000,,72554.25
2026-10-26,修路灯,,640,71914.25
"""
draft = clerk.put_in("溪口村2026年10月财务收支.csv", sheet.encode())
clerk.follow(hand_in(clerk, draft, posted_from="", posted_to="", place=""))
address = supervisor.post(waiting(supervisor), {"act": "pass", "passphrase": PASSWORD}).onward
for verb in (["build"], ["publish", "../www"]):
    assert cunwu(*verb, cwd=county).returncode == 0
git(county, "commit", "--quiet", "--all", "--message=登记")
days = {"posted_from": "2026-11-22", "posted_to": "2026-12-07", "place": "村口公开栏"}
clerk.follow(clerk.post(f"{address}/ask-posting", days))

database = sqlite3.connect(home / "accounts.sqlite")
lines = [*database.iterdump()]
for name in ("user_version", "application_id"):
    lines.append(f"PRAGMA {name} = {database.execute(f'PRAGMA {name}').fetchone()[0]};")
(kept / "accounts.sql").write_text("\n".join((*lines, "")), "utf-8")
for folder in ("follow-ups", "keys"):
    shutil.copytree(home / folder, kept / "desk" / folder)
END

# An export would drop the supervisor's signature.
git bundle create --quiet "$kept/county.bundle" main
cp -r ../county-private/content "$kept/private"
(cd ../www/current && find . -name '*.html' -o -name '*.csv' -o -name '*.xml' | cut -c3- | sort) >"$kept/addresses.txt"
