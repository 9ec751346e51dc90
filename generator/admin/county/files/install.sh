#!/bin/sh
# 装上规定的版本：每个软件包都按登记的校验值（sha256）核对，对不上的不装。
#
#   sh ci/install.sh [pip]
#
# ci/requirements.txt 是程序用到的软件包，随程序升级；ci/engine.txt 是程序自己：ci/ 里的安装包，或一个地址。
# ci/installer.txt 是安装工具 uv，它比 pip 快几倍；uv 用不了的时候，改用 pip。可以设置：
#   CUNWU_MIRROR   软件包镜像的地址，代替 PyPI
#   CUNWU_WHEELS   放着全部软件包的文件夹：只从这里装，不上网
#   CUNWU_BUCKET   要发布到存储桶：再装上 ci/bucket.txt 里的软件包
set -eu

[ -n "${CUNWU_LANG:-}" ] || [ ! -f site_config/county.yaml ] ||
    CUNWU_LANG=$(sed -nE "s/^language *: *[\"']?(en|zh-Hans|zh-Hant)([^a-zA-Z-].*)?\$/\1/p" site_config/county.yaml)
export CUNWU_NESTED=1
either() { if [ "${CUNWU_LANG:-}" = en ]; then printf '%s' "$2"; else printf '%s' "$1"; fi; } # 同一句话的中文和英文

pip=${1:-pip}
uv=
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export PIP_NO_INPUT=1 PIP_DISABLE_PIP_VERSION_CHECK=1

fail() {
    printf '%s\n' "$@" >&2
    exit 1
}

choose_source() {
    source_name="$(either "软件源" "the package index")"
    advice="$(either "连不上 PyPI 的，请设置 CUNWU_MIRROR 或 CUNWU_WHEELS" \
        "If PyPI is unreachable, set CUNWU_MIRROR or CUNWU_WHEELS")"
    if [ -n "${CUNWU_WHEELS:-}" ]; then
        [ -d "$CUNWU_WHEELS" ] || fail "$(either "没有装上：这台机器上没有 CUNWU_WHEELS 写的文件夹" \
        "Installation failed: the folder in CUNWU_WHEELS does not exist")"
        export PIP_NO_INDEX=1
        source_name="$(either "文件夹（CUNWU_WHEELS）" "the folder in CUNWU_WHEELS")"
        advice="$(either "请把适合这台机器的安装包放进去" "Add a wheel for this platform")"
    elif [ -n "${CUNWU_MIRROR:-}" ]; then
        export PIP_INDEX_URL="$CUNWU_MIRROR" PIP_NO_INDEX=0
        # 内网的镜像常常没有证书，pip 默认不用这样的镜像；每个文件反正都按校验值核对。
        case $CUNWU_MIRROR in http://*)
            host=${CUNWU_MIRROR#http://}
            host=${host%%/*}
            export PIP_TRUSTED_HOST="${host##*@} ${PIP_TRUSTED_HOST:-}"
            ;;
        esac
        source_name="$(either "镜像（CUNWU_MIRROR）" "the mirror in CUNWU_MIRROR")"
        advice="$(either "镜像缺这个软件包的，请补上或换一个镜像；连不上的，请核对地址和密码" \
        "Check the address and password, and that the mirror has this package")"
    fi
}

# 打印 pip 的一项设置。和 pip 一样，环境变量比配置文件优先。
pip_setting() {
    for section in :env: install global; do
        sed -n "s/^$section\.$1=.\(.*\).\$/\1/p" "$scratch/settings"
    done | sed -n -e 's/\\n/ /g' -e 1p
}

# 把 uv 装进临时文件夹。拿不准 uv 和 pip 会装到同一个地方，或连不上同一个软件源的，就不用 uv。
fetch_uv() {
    python=${PIP_PYTHON:-$(sed -n '1s/^#!\(.*python[0-9.]*\)$/\1/p' "$(command -v "$pip")")}
    [ -x "$python" ] || return 1
    "$pip" config list >"$scratch/settings" || return 1
    for name in target prefix root user proxy client-cert; do
        [ -z "$(pip_setting $name)" ] || return 1
    done
    with_pip --target "$scratch/uv" --require-hashes --no-deps -r ci/installer.txt || return 1
    uv=$scratch/uv/bin/uv
}

with_pip() {
    "$pip" install --quiet ${CUNWU_WHEELS:+--find-links "$CUNWU_WHEELS"} "$@"
}

# uv 不读 pip 的设置，所以把软件源转告给 uv。地址里可能有密码，不写在命令行上。
with_uv() (
    index=$(pip_setting index-url)
    [ -z "$index" ] || export UV_DEFAULT_INDEX="$index"
    indexes=$(pip_setting extra-index-url)
    [ -z "$indexes" ] || export UV_INDEX="$indexes" UV_INDEX_STRATEGY=unsafe-first-match
    certificates=$(pip_setting cert)
    [ -z "$certificates" ] || export SSL_CERT_FILE="$certificates"
    if pip_setting no-index | grep -Eiqx '1|y|yes|t|true|on'; then
        set -- --no-index "$@"
    fi
    for folder in $(pip_setting find-links); do
        set -- --find-links "$folder" "$@"
    done
    # uv 的缓存里是解开的文件，再用的时候不核对校验值，所以不用缓存。
    # 地址折到下一行就遮不住了，所以不让 uv 折行。
    UV_NO_WRAP=1 "$uv" pip install --quiet --no-config --no-cache --python "$python" \
        ${CUNWU_WHEELS:+--find-links "$CUNWU_WHEELS"} "$@"
)

install_packages() {
    if [ -n "$uv" ]; then
        with_uv "$@" >"$scratch/output" 2>&1 && return
        masked_output
        echo "$(either "uv 没有装成，改用 pip" "uv failed; using pip instead")"
        uv=
    fi
    with_pip "$@" >"$scratch/output" 2>&1 || explain_failure
}

# 地址的哪一段都可能是密码，所以整个不显示。
masked_output() {
    sed -E -e '/Retrying/d' -e 's#[a-z+]+://[^ ]+#…#g' -e 's#url: [^ ]+#url: …#g' "$scratch/output"
}

explain_failure() {
    output=$(masked_output)
    case $("$pip" --version) in
        *"(python 3.1"[1-4]")") ;;
        *) echo "$(either "清单里现成的软件包是给 Python 3.11 到 3.14 的：请改用其中的一个" \
            "The pinned packages are prebuilt for Python 3.11 to 3.14. Use one of those versions.")" >&2 ;;
    esac
    missing=$(printf '%s\n' "$output" | sed -n 's/.*No matching distribution found for //p')
    [ -z "$missing" ] || fail "$(either "没有装上：从${source_name}取不到 ${missing}。${advice}，再运行一次" \
        "Installation failed: could not get $missing from $source_name. $advice, then try again.")"
    fail "$output" "$(either "没有装上：原因见上面" "Installation failed: see the error above")"
}

# 这台机器上别的软件包缺什么，不归这里管。
require_complete() {
    if [ -n "$uv" ] && "$uv" pip check --no-config --no-cache --python "$python" >/dev/null 2>&1; then
        return
    fi
    broken=$("$pip" check | while read -r name rest; do
        ! grep -q "^${name}[=[ ]" ci/requirements.txt ci/engine.txt || echo "$name $rest"
    done)
    [ -z "$broken" ] || fail "$(either "软件包不齐，程序不能用：" "cunwu cannot run because packages are missing:")" "$broken"
}

if grep -q -e '--hash=sha256:' ci/engine.txt; then
    engine_options="--require-hashes --find-links ci"
elif grep -Eq '^cunwu @ git\+.*@[0-9a-f]{40,64}$' ci/engine.txt; then
    engine_options=--no-build-isolation # 提交号就是校验值；打包的工具在清单里
else
    fail "$(either "ci/engine.txt 里没有程序的校验值，不能装：运行 cunwu upgrade --carry --apply，提交以后再来" \
        "ci/engine.txt has no hash for cunwu. Run cunwu upgrade --carry --apply, commit, and try again.")"
fi
choose_source
fetch_uv >/dev/null 2>&1 || echo "$(either "这里用不了 uv，改用 pip" "uv cannot be used here; using pip instead")"
# 清单是完整的：不让安装工具自己去找依赖，它会找到清单上没有的新版本，然后停下。
install_packages --require-hashes --no-deps -r ci/requirements.txt
[ -z "${CUNWU_BUCKET:-}" ] || install_packages --require-hashes --no-deps -r ci/bucket.txt
# shellcheck disable=SC2086
install_packages $engine_options --no-deps -r ci/engine.txt
require_complete
