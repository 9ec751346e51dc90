#!/bin/sh
# 平台上线以后：看网址上的是不是这次发布的（public/），再报告发布时留下的问题。
#
#   sh ci/served.sh 网址
#
# 退出码：1 要有人处理，2 读不到网站，3 网站还是以前的。
set -u

[ -n "${CUNWU_LANG:-}" ] || [ ! -f site_config/county.yaml ] ||
    CUNWU_LANG=$(sed -nE "s/^language *: *[\"']?(en|zh-Hans|zh-Hant)([^a-zA-Z-].*)?\$/\1/p" site_config/county.yaml)
export CUNWU_NESTED=1
either() { if [ "${CUNWU_LANG:-}" = en ]; then printf '%s' "$2"; else printf '%s' "$1"; fi; } # 同一句话的中文和英文

usage="$(either "用法：sh ci/served.sh 网址" "Usage: sh ci/served.sh URL")"
address=${1:?$usage}
log=disclosure-log.jsonl
served=$(mktemp)
trap 'rm -f "$served"' EXIT
begins_with() { [ -s "$2" ] && head -c "$(wc -c <"$2")" "$1" | cmp -s - "$2"; }

# 网站每变一次，日志就多一条；后来的发布可能已经接着写了。平台的缓存可以留十分钟。
code=2
for pause in ${CUNWU_PAUSES:-0 5 10 20 40 60 120 180 180}; do
    sleep "$pause"
    curl --silent --fail --location --compressed --max-time 30 --output "$served" "${address%/}/$log?$(date +%s)" || continue
    if begins_with "$served" "public/$log"; then
        code=0
        break
    elif begins_with "public/$log" "$served"; then
        code=3
    fi
done
case $code in
    0) echo "$(either "网站上的公开日志已经有这次的发布" "The log on the live site includes this publication.")" ;;
    2) echo "$(either "读不到 $address 上的公开日志，不知道上线了没有：请打开看一看" \
        "The log at $address could not be read. Open the site to check whether it was updated.")" >&2 ;;
    3) echo "$(either "平台还没有换上这次的网站，期满的名单可能还在上面：流水线要再运行一次" \
        "The host is still serving the previous site, which may show expired lists. Run the pipeline again.")" >&2 ;;
esac
if [ -f build/problems ]; then
    cat build/problems >&2
    [ $code -eq 3 ] || code=1
fi
exit $code
