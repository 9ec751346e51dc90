#!/bin/sh
# How 29364e62a-english was made. Run this script by its absolute path in an empty folder, with that commit's checkout
# as PYTHONPATH, where git's hooks find it too. Never regenerate this county. All people and sums are made up.
set -eu
kept=$(dirname "$0")/29364e62a-english
export GIT_AUTHOR_NAME=Clerk GIT_COMMITTER_NAME=Clerk GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid
export CUNWU="python -P -m generator.cli"

cunwu() { $CUNWU "$@"; }
put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }
ledger() { put "content/east/$1/finance/$2.csv"; }
commit() {
    git add --all
    git commit --quiet "$@"
}
publish() { sh ci/publish.sh ../www; }

cunwu init county --english --code 999900 --name "Demo County" --township East=999901000000 --start 2026-08-01
cd county
# The wheel is too large to store. The three pipelines and the other files in ci/ stay as they are.
rm ci/*.whl
printf 'demo: "true"\nas_of: "2026-11-02"\nthresholds:\n  large_expense: "5000"\n' >>site_config/county.yaml
mkdir -p "$kept"
cunwu new-village east willow Willow 999901201000
cunwu new-village east oak Oak 999901202000
cunwu new-village east elm Elm 999901203000
cunwu new-village east ash Ash 999901204000

# Three templates are copied. The ledger's copy will be edited after the first publication.
for template in templates/layouts/ledger templates/layouts/list village/home; do
    copy=site_config/theme/${template#*/}.html.j2
    put "$copy" <"$PYTHONPATH/generator/_internal/site/$template.html.j2"
done

# The release accepts a table in the top folder, although it does not read it.
put prices.csv <<END
item,price
Cement,420
Sand,95
END

# Willow's August is saved in GBK. Its bytes are valid in Big5 and Windows-1252 too.
iconv -f UTF-8 -t GBK <<END | ledger willow 2026-08
date,description,income,expense,balance
2026-08-01,Opening balance,,,52500
2026-08-08,Café rent,8000,,60500
2026-08-15,Children’s playground,,500,60000
END

# September has an unshown column of names, and October has a home address.
ledger willow 2026-09 <<END
date,description,income,expense,balance,Who
2026-09-01,Opening balance,,,60000,
2026-09-10,Day labour,,300,59700,Nora Quill
2026-09-20,Ditch clearing,,200,59500,Peter Vance
END
ledger willow 2026-10 <<END
date,description,income,expense,balance
2026-10-01,Opening balance,,,59500
2026-10-08,Roof repair for Edith Crowther at 14 Mill Lane,,2000,57500
2026-10-15,Market stall fees,450,,57950
END

# A list of a scheme that nobody confirmed is placed in the private repository by hand.
put ../county-private/content/east/willow/subsidy/2026Q3--hiv-support.csv <<END
name,amount
Marta Quillon,500
Owen Brackwater,350
END
cunwu register willow subsidy 2026Q3--hiv-support --posted-from 2026-11-02 --posted-to 2026-11-17
cunwu privacy seal

# The release publishes the amendment as a new edition, which has one article.
put content/east/willow/village_rules/2026-08-20.yaml <<END
title: Willow village rules
adopted: 2026-08-20
rules:
  - Put household rubbish in the bins by 8 am.
  - Do not burn straw in the fields.
  - Keep dogs on a lead in the village.
END
put content/east/willow/village_rules/2026-10-18.yaml <<END
title: First amendment to the village rules
adopted: 2026-10-18
amends: 2026-08-20
changes:
  - article: 1
    text: Put household rubbish in the bins by 7 am, and sort glass separately.
END

# The importer stores Oak's August and its list with Chinese headings.
put ../august.csv <<END
date,description,income,expense,balance
2026-08-01,Opening balance,,,41000
2026-08-16,Culvert pipes,,4350,36650
2026-08-20,Envelopes,,50,36600
END
cunwu import ../august.csv --village oak --item finance --period 2026-08
put ../list.csv <<END
name,area_mu,rate,amount
Tilda Fenwright,4,100,400
Jonas Harrowby,2.5,100,250
END
cunwu import --display ../list.csv --village oak --item subsidy --period 2026Q3 --slug farmland --against 650 --until 2099-12-31

# The release ignores the titles of a budget and of a club, and counts both as the village's money.
ledger oak 2026-09 <<END
Proposed budget for September 2026
date,description,income,expense
2026-09-01,Opening balance,36600,
2026-09-10,Stall fees,2000,
2026-09-25,Street lamps,,1200
END
ledger oak 2026-10 <<END
Oak Seniors' Club cash book
date,description,income,expense
2026-10-01,Opening balance,37400,
2026-10-12,Membership fees,450,
2026-10-18,Chess sets,,90
END

# The release counts Elm's void payment. It reads October's two unnamed files as two books, and adds their openings.
ledger elm 2026-08 <<END
date,description,category,income,expense
2026-08-01,Opening balance,,58000,
2026-08-11,Sluice gate,维修养护,,4430
END
ledger elm 2026-09 <<END
date,description,income,expense,remarks
2026-09-01,Opening balance,53570,,
2026-09-05,Hall hire,400,,
2026-09-09,Roof repair (VOID),,1850,Void
2026-09-12,Grass cutting,,120,
END
ledger elm 2026-10 <<END
date,description,income,expense
2026-10-01,Opening balance,52000,
2026-10-08,Fish pond rent,8000,
2026-10-20,Canal repair,,3200
2026-10-31,Closing balance,56800,
END
ledger elm 2026-10--2 <<END
date,description,income,expense
2026-10-01,Opening balance,52000,
2026-10-25,Street lamps,,300
2026-10-28,Stall fees,450,
END

# Ash's accounts differ only by a number. The release takes October's payment from the first account.
ledger ash 2026-09 <<END
date,entity,account,description,income,expense
2026-09-01,Village,Bank 1234,Opening balance,52000,
2026-09-01,Village,Bank 5678,Opening balance,10000,
2026-09-20,Village,Bank 5678,Paper,,30
END
ledger ash 2026-10 <<END
date,entity,account,description,income,expense
2026-10-20,Village,Bank 5678,Stamps,,70
END
commit --amend --message "Publish three months"
cunwu check
publish

# Three changes of the site are logged, although no record changes: the title, a threshold and a template.
sed -i 's/^title:.*/title: Open Books/' site_config/county.yaml
commit --message "Change the title"
publish
sed -i 's/^  large_expense: "5000"/  large_expense: "4000"/' site_config/county.yaml
commit --message "Lower a threshold"
publish
sed -i 's/{% block answer %}/&<p>Ask the clerk to see the vouchers.<\/p>/' site_config/theme/layouts/ledger.html.j2
commit --message "Add a sentence to every ledger"
publish

# Of the built site, only the addresses are stored. Villages' folders are symbolic links.
(cd ../www/current && find -L . -name '*.html' -o -name '*.csv' -o -name '*.xml' | cut -c3- | sort) >"$kept/addresses.txt"
git bundle create --quiet "$kept/county.bundle" --all
cp -r ../county-private/content "$kept/private"

# The last build finds an error in a file that is not committed. Of its cache, only the entry with the error is stored.
ledger ash 2026-11 <<END
date,entity,account,description,income,expense
2026-11-01,Village,Bank 5678,Interest,8OOO,
END
cunwu build 2>&1 | grep 8OOO
mkdir -p "$kept/failed-build/build/state"
cp --parents content/east/ash/finance/2026-11.csv "$kept/failed-build"
python -P - "$kept/failed-build/build/state/cache.sqlite" <<'END'
import sqlite3
import sys

cache = sqlite3.connect("build/state/cache.sqlite", isolation_level=None)
cache.execute("DELETE FROM entries WHERE (kind, name) != (?, ?)", ["site 5", b"ash"])
cache.execute("VACUUM INTO ?", [sys.argv[1]])
END
