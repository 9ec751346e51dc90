#!/bin/sh
# 检查 → 个人信息 → 生成 → 核对 → 发布。哪一步没有通过，网站就保持原样，并说明是哪里、为什么。
#
#   sh ci/publish.sh 目标文件夹
#
# 在县的仓库里运行，记录都已提交。可以设置：
#   CUNWU          运行程序的命令，默认 cunwu
#   CUNWU_BRANCH   主分支，默认 main
#   CUNWU_PRIVATE  不公开名单的仓库地址，票据也从那里取；公开过名单或票据的县，流水线里一定要有
#   CUNWU_KEY      给公开日志签名的 SSH 私钥文件
#   CUNWU_STAGED   写 1：目标文件夹只是中转，随后由平台上线（GitHub、GitLab）
#   CUNWU_PAGES    github 或 gitlab：网站放在它的 Pages 上，大小照它的上限算
#   CUNWU_SITE_URL 网站的地址：本县没有写 site_url 时，记进仓库
#   CUNWU_BUCKET   发布到这个存储桶；服务地址写在 CUNWU_ENDPOINT 里，见手册的「对象存储和副本」
#   CUNWU_TIMESTAMP 给公开日志盖时间戳的机构（RFC 3161）的地址
#   CUNWU_FORMAT   检查结果的写法，默认 text；github 会显示在对应的行上
set -u

[ -n "${CUNWU_LANG:-}" ] || [ ! -f site_config/county.yaml ] ||
    CUNWU_LANG=$(sed -nE "s/^language *: *[\"']?(en|zh-Hans|zh-Hant)([^a-zA-Z-].*)?\$/\1/p" site_config/county.yaml)
export CUNWU_NESTED=1
either() { if [ "${CUNWU_LANG:-}" = en ]; then printf '%s' "$2"; else printf '%s' "$1"; fi; } # 同一句话的中文和英文

usage="$(either "用法：sh ci/publish.sh 目标文件夹" "Usage: sh ci/publish.sh TARGET")"
target=${1:?$usage}
program=${CUNWU:-cunwu} # 路径里可以有空格以外的任何字
served=$(readlink "$target/current")
status() { [ -t 1 ] && [ -z "${CI:-}" ] || echo "cunwu-status: $1"; } # 给别的程序读的
if [ -n "${CI:-}" ]; then
    # 临时文件里也有名单：放在 ci/clean.sh 找得到的地方，又不让 git 把它们当作本仓库的一部分。
    export TMPDIR="$PWD/build/tmp"
    export GIT_CEILING_DIRECTORIES="$TMPDIR"
    mkdir -p "$TMPDIR"
    rm -f build/published
fi
status started
$program deploy -- "$target"
code=$?
if [ -n "${CI:-}" ] && [ $code -eq 0 ]; then
    touch build/published # ci/clean.sh 见到它，才留下缓存
fi

# 结果由程序自己说；下面只管它没能说的。连程序都载入不了的时候，Python 的退出码也是 1。
case $code in
    0 | 70) exit $code ;;
    1) $program --version >/dev/null 2>&1 && exit 1 || code=70 why="$(either "程序自己出了错，见上面" "cunwu crashed. See the error above.")" ;;
    127) code=1 why="$(either "找不到程序 ${program%% *}：请把它的完整路径写进 CUNWU，或把它的文件夹写进 PATH" \
        "${program%% *} was not found. Set CUNWU to its full path, or add its folder to PATH.")" ;;
    *) why="$(either "程序中途停了（退出码 $code），请再运行一次" \
        "cunwu stopped with exit code $code. Run it again.")" code=1 ;;
esac
if [ -z "${CUNWU_STAGED:-}" ] && [ "$served" != "$(readlink "$target/current")" ]; then
    printf '%s%s\n' "$(either "已经发布，但" "The site was published, but ")" "$why" >&2
    status unlogged >&2
else
    printf '%s%s\n' "$(either "没有发布，网站保持原样：" "Nothing was published, and the site is unchanged: ")" "$why" >&2
    status not-published >&2
fi
exit $code
