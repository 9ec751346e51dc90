#!/bin/sh
# A county's own script, written for the first release and never brought up to date. Run in the county.
set -eu

cunwu verify --format json >../verify.json
cunwu items --format json >../items.json

cat >../march.csv <<END
序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注
001,2026-03-01,,上月结转,村集体,银行,上月结转,,,11479.50,
002,2026-03-01,,上月结转,村集体,现金,上月结转,,,150.00,
003,2026-03-06,记-001,修二组水渠,村集体,银行,维修养护,,479.50,11000.00,
END
cunwu import ../march.csv --village 溪口村 --item finance --period 2026-03 --format json >../import.json
echo '财务收支,2026-03,1,公开,报账员,村务监督委员会,2026-04-03,2026-04-05,2026-04-20,村委会公开栏,' >>content/dong/xi/publications.csv
cunwu check --format json --output ../check.json
git add --all
git commit --quiet --message 三月的账
cunwu diff HEAD~1 HEAD --format json >../diff.json

sh ci/publish.sh ../www
cunwu export ../export --format csv
