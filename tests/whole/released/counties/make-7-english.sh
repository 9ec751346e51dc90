#!/bin/sh
# How 359aa3a77-english was made. Run this script by its absolute path in an empty folder, with that commit's checkout
# as PYTHONPATH, where git's hooks find it too. Never regenerate this county. All people and sums are made up.
set -eu
kept=$(dirname "$0")/359aa3a77-english
export GIT_AUTHOR_NAME=Clerk GIT_COMMITTER_NAME=Clerk GIT_AUTHOR_EMAIL=role@desk.invalid GIT_COMMITTER_EMAIL=role@desk.invalid
export CUNWU="python -P -m generator.cli"

cunwu() { $CUNWU "$@"; }
put() { mkdir -p "$(dirname "$1")" && cat >"$1"; }

cunwu init county --english --code 999900 --name "Demo County" --township East=999901000000 --start 2026-08-01
cd county
# The wheel is too large to store. The three pipelines and the other files in ci/ stay as they are.
rm ci/*.whl
printf 'demo: "true"\nas_of: "2026-11-02"\n' >>site_config/county.yaml
mkdir -p "$kept"
cunwu new-village east willow Willow 999901201000

# The release lets an e-mail address through in September, and a named person's illness in October.
put content/east/willow/finance/2026-08.csv <<END
date,description,income,expense,balance
2026-08-01,Opening balance,,,52500
2026-08-08,Fish pond rent,8000,,60500
2026-08-15,Crop damage paid to Nora Quill,,500,60000
END
put content/east/willow/finance/2026-09.csv <<END
date,description,income,expense,balance
2026-09-01,Opening balance,,,60000
2026-09-10,"Refund to Peter Vance, peter.vance@example.com",,300,59700
2026-09-20,Canal repair,,3200,56500
END
put content/east/willow/finance/2026-10.csv <<END
date,description,income,expense,balance
2026-10-01,Opening balance,,,56500
2026-10-08,Medical aid to John Smith for cancer treatment,,2000,54500
2026-10-15,Market stall fees,450,,54950
END
git add --all
git commit --quiet --amend --message "Publish three months"
cunwu check
sh ci/publish.sh ../www

# A name is purged from August. The record is unsigned, so that it can be verified without ssh-keygen.
echo "Nora Quill" | cunwu privacy purge --yes --unsigned --kind name --role "County administrator" --reason "A name in a description"
sh ci/publish.sh ../www

# Of the built site, only the addresses are stored. Villages' folders are symbolic links.
(cd ../www/current && find -L . -name '*.html' -o -name '*.csv' -o -name '*.xml' | cut -c3- | sort) >"$kept/addresses.txt"
git bundle create --quiet "$kept/county.bundle" --all
cp -r ../county-private/content "$kept/private"
