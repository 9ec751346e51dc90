#!/bin/sh
# How 0f269dcc-withdrawal was made. Run this script by its absolute path in an empty folder, with that commit's
# checkout on PYTHONPATH. Never regenerate this county. All sums are made up.
set -eu
kept=$(dirname "$0")/0f269dcc-withdrawal
export GIT_AUTHOR_NAME=文书 GIT_COMMITTER_NAME=文书 GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid

cunwu() { python -P -m generator.cli "$@"; }
ledger() { mkdir -p "content/dong/$1/finance" && cat >"content/dong/$1/finance/$2.csv"; }

cunwu init county --code 999900 --name 示范县 --township 东镇=999901000000 --start 2026-10-01
cd county
find schemas schemas/codes -maxdepth 1 -type f ! -name finance.yaml ! -name publications.yaml ! -name holidays.yaml ! -name accounts_2024.yaml -delete
rm -f ci/requirements.txt ci/*.whl
sed -i '/^items:/d' site_config/county.yaml
printf 'demo: "true"\nas_of: "2026-11-22"\n' >>site_config/county.yaml
cunwu new-village dong xi 溪口村 999901201000
cunwu new-village dong bei 北坡村 999901202000

# The withdrawal of 3,000 is counted as income in the cash book, and as spending in the bank book.
ledger xi 2026-10 <<END
日期,摘要,收入,支出,余额
2026-10-01,上月结转,,,500
2026-10-03,收摊位费,1700,,2200
2026-10-06,提现,3000,,5200
END
ledger xi 2026-10--2 <<END
日期,摘要,收入,支出,余额
2026-10-01,上月结转,,,47000
2026-10-06,提现,,3000,44000
2026-10-20,修水渠,,1200,42800
END

# Two files that state every cell share an entry.
for name in 2026-10 2026-10--2; do
    ledger bei $name <<END
序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注
1,2026-10-08,记-1,收鱼塘承包费,村集体,银行,发包收入,8000.00,,9000.00,
END
done

git add --all
git commit --quiet --amend --message 公开
cunwu build --workers 1
cunwu publish ../www
git add --all
git commit --quiet --message 登记
mkdir -p "$kept"
git bundle create --quiet "$kept/county.bundle" --all
