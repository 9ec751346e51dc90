#!/bin/sh
# 合并请求来了：检查它带来的错误、谁可以改什么、个人信息，生成改到的村的预览。写出 build/check/comment.md。
#
#   sh ci/check.sh 起点 终点 谁
#
# 起点是主分支最新的提交，终点是合并请求的，谁是提交人在代码托管平台上的账号（写在 site_config/people.yaml）。可以设置：
#   CUNWU          运行程序的命令，默认 cunwu
#   CUNWU_FORMAT   检查结果的写法，默认 text；github 会显示在对应的行上
set -u

[ -n "${CUNWU_LANG:-}" ] || [ ! -f site_config/county.yaml ] ||
    CUNWU_LANG=$(sed -nE "s/^language *: *[\"']?(en|zh-Hans|zh-Hant)([^a-zA-Z-].*)?\$/\1/p" site_config/county.yaml)
export CUNWU_NESTED=1
either() { if [ "${CUNWU_LANG:-}" = en ]; then printf '%s' "$2"; else printf '%s' "$1"; fi; } # 同一句话的中文和英文

usage="$(either "用法：sh ci/check.sh 起点 终点 谁" \
        "Usage: sh ci/check.sh BASE HEAD AUTHOR")"
base=${1:?$usage}
head=${2:?$usage}
who=${3:?$usage}
# 终点写成 HEAD 的，查个人信息时会当作早已存着的内容，只提醒不拦。
head=$(git rev-parse --verify --quiet "$head^{commit}" || printf '%s' "$head")
program=${CUNWU:-cunwu}
form=${CUNWU_FORMAT:-text}
out=build/check
worst=0

step() { printf '== %s\n' "$1"; }
run() {
    # shellcheck disable=SC2086
    $program "$@"
    ended=$?
    # 连程序都载入不了的时候，Python 的退出码也是 1，和「记录有错误」一样。
    # shellcheck disable=SC2086
    if [ "$ended" = 70 ] || { [ "$ended" = 1 ] && ! $program --version >/dev/null 2>&1; }; then
        printf '%s\n' "$(either "没有检查完：程序自己出了错，见上面" \
        "The check did not finish because the program crashed. See the error above.")" >&2
        [ -z "${CI:-}" ] || rm -rf site # 做了一半的预览里可能有名单
        exit 70
    fi
    return "$ended"
}
note() { # 结果，标题：不通过的记下来，接着查别的
    [ "$1" -eq 0 ] && return
    printf '%s%s\n' "$(either "没有通过：" "Failed: ")" "$2" >&2
    worst=1
}
link_to_files() { # 预览是解压以后直接打开的：指向文件夹的链接，浏览器只会列出文件
    find site -type f -name '*.html' -exec sed -E -i.plain \
        -e 's@(<a [^<>]*href="([^":?#]*/)?\.\.?)(["?#])@\1/\3@g' \
        -e 's@(<a [^<>]*href="[^":?#]*/)(["?#])@\1index.html\2@g' {} +
    find site -type f -name '*.html.plain' -exec rm {} +
}

mkdir -p "$out"
lists=$(tr -d "\"'" <site_config/county.yaml | sed -n 's/^private_content[[:space:]]*:[[:space:]]*//p' |
    sed -e 's/[[:space:]]#.*//' -e 's/^#.*//' -e 's/[[:space:]]*$//')
# 合并请求里没有名单。
[ -z "$lists" ] || mkdir -p "$lists"

step "$(either "检查" "Check")"
run check --as "$who" --range "$base..$head" --proposed --format "$form" --reports "$out"
note $? "$(either "这次改动带来了错误，或改了不归自己负责的文件" \
        "this change introduces errors, or edits files that its author may not edit")"

step "$(either "个人信息" "Personal data")"
run privacy scan --range "$base..$head" .
note $? "$(either "有不该公开的个人信息或无法检查的文件" \
        "a file contains personal data or could not be scanned")"

if [ $worst -eq 0 ]; then
    step "$(either "预览" "Preview")"
    run build --preview "$base...$head"
    note $? "$(either "没有生成" "the preview could not be built")"
fi
if [ -n "${CI:-}" ] && [ -d site ]; then
    # 预览是附件，别人读得到，也留得比公示期久：名单不放进去。
    if run privacy withhold site; then
        link_to_files
    else
        rm -rf site
    fi
fi
exit $worst
