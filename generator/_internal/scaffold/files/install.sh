#!/bin/sh
# 装上规定的版本：每个软件包都按登记的校验值（sha256）核对，对不上的不装。
#
#   sh ci/install.sh [pip]
#
# ci/requirements.txt 是程序用到的软件包，随程序升级；ci/engine.txt 是程序自己。
set -eu

pip=${1:-pip}

grep -q -e '--hash=sha256:' ci/engine.txt || {
    printf '%s\n' "ci/engine.txt 里没有程序的校验值，不能装：拿到 cunwu-….whl，运行 cunwu upgrade --engine cunwu-….whl --apply，提交以后再来" >&2
    exit 1
}
# 清单是完整的：不让 pip 自己去找依赖，它会找到清单上没有的新版本，然后停下。
"$pip" install --quiet --require-hashes --no-deps -r ci/requirements.txt
"$pip" install --quiet --require-hashes --no-deps -r ci/engine.txt
# 装好以后核对一遍；这台机器上别的软件包缺什么，不归这里管。
broken=$("$pip" check | while read -r name rest; do
    ! grep -q "^${name}[=[ ]" ci/requirements.txt ci/engine.txt || echo "$name $rest"
done)
[ -z "$broken" ] || {
    printf '%s\n' "软件包不齐，程序不能用：" "$broken" >&2
    exit 1
}
