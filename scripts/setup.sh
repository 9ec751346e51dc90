#!/bin/sh
# Makes .venv ready for one kind of work:  scripts/setup.sh run|test|system|soak|bench
#
# Installs exactly what requirements/<kind>.lock names, checked by hash, and the project itself as an
# editable install. Adds the Debian packages that are missing when it may (as root, or by sudo without
# a password); otherwise it prints the command to run. Only system and soak need more of them than git
# and Python's venv. When nothing has changed it does nothing.
# Installs with uv, which is several times faster than pip, and with pip where uv does not work.
# PYTHON names the interpreter for a new .venv.
set -eu
cd "$(dirname "$0")/.."
root=$(pwd -P)
kind=${1:-}
soak=
if [ "$kind" = soak ]; then # the second tier's lock, and further tools apart
    kind=system soak=1
fi
lock=requirements/$kind.lock
venv_python=.venv/bin/python
system_python=/usr/bin/python3
cjk_font=/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc

case $kind in
    run | test | system | bench) ;;
    *) echo "usage: scripts/setup.sh run|test|system|soak|bench" >&2; exit 2 ;;
esac

say() { # English, Chinese
    case ${CUNWU_LANG:-${LANGUAGE:-${LC_ALL:-${LC_MESSAGES:-${LANG:-}}}}} in
        zh*) printf '%s\n' "$2" ;;
        *) printf '%s\n' "$1" ;;
    esac
}

fail() {
    say "$@" >&2
    exit 1
}

have_cjk_font() {
    [ -e "$cjk_font" ] && return
    command -v fc-list >/dev/null 2>&1 && [ -n "$(fc-list ':lang=zh-cn' family 2>/dev/null)" ]
}

have_library() { # file name
    for library in /usr/lib/*/"$1" /usr/lib/"$1" /usr/lib64/"$1"; do
        [ -e "$library" ] && return
    done
    return 1
}

# What the venv was made for, and from what: a change in any of it means work to do.
venv_state() {
    [ -x "$venv_python" ] || return 0
    "$venv_python" -I -S -c 'import sys; print(sys.version.split()[0], sys.argv[1])' "$root" 2>/dev/null || :
}

lock_state() { # kind
    cat "requirements/$1.lock" pyproject.toml setup.py | cksum
}

venv_is_good() {
    [ -f .venv/.made ] && [ "$(cat .venv/.made)" = "$(venv_state)" ]
}

lock_is_installed() {
    [ -f ".venv/.lock-$kind" ] && [ "$(cat ".venv/.lock-$kind")" = "$(lock_state "$kind")" ]
}

# The system's own comes first if it can make a venv: distributions build theirs with profile-guided optimisation,
# and it runs faster than one from pyenv. Then the first for which the locks name ready packages; a
# newer one, which must compile them, comes last.
find_python() {
    names=${PYTHON:-python3 python3.14 python3.13 python3.12 python3.11}
    if [ -z "${PYTHON:-}" ] && "$system_python" -I -c 'import ensurepip' >/dev/null 2>&1; then
        names="$system_python $names"
    fi
    for upto in 15 99; do
        for name in $names; do
            if "$name" -I -S -c "import sys; sys.exit(not (3, 11) <= sys.version_info < (3, $upto))" >/dev/null 2>&1; then
                echo "$name"
                return
            fi
        done
    done
}

install_debian_packages() { # package ...
    command="apt-get update && apt-get install -y --no-install-recommends $*"
    if ! command -v apt-get >/dev/null 2>&1; then
        fail "Missing: $*. Install them with this system's package manager, then run this again." \
            "缺少：$*。请用本系统的软件包管理器安装，然后重新运行。"
    fi
    if [ "$(id -u)" = 0 ]; then
        as_root=
    elif command -v sudo >/dev/null 2>&1 && sudo -n true >/dev/null 2>&1; then
        as_root="sudo -n"
    else
        fail "Missing: $*. Run this as root, then try again:
    $command" \
            "缺少：$*。请以 root 身份运行下面的命令，然后重试：
    $command"
    fi
    say "Installing Debian packages: $*" "正在安装系统软件包：$*"
    log=$(mktemp)
    if ! {
        $as_root env DEBIAN_FRONTEND=noninteractive apt-get update -q &&
            $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"
    } >"$log" 2>&1 </dev/null; then
        tail -n 20 "$log" >&2
        rm -f "$log"
        fail "The packages could not be installed. To try by hand: $command" \
            "软件包安装失败。可手动运行：$command"
    fi
    rm -f "$log"
}

have_browser() {
    if [ -n "${CHROMIUM:-}" ]; then
        command -v "$CHROMIUM"
    else
        command -v chromium-headless-shell || command -v chromium || command -v chromium-browser
    fi >/dev/null 2>&1
}

# 1. What the system must have.
missing=
command -v git >/dev/null 2>&1 || missing="$missing git"
if [ "$kind" = system ]; then
    [ -n "${CHROMIUM:-}" ] || have_browser || missing="$missing chromium"
    have_cjk_font || missing="$missing fonts-noto-cjk"
    have_library libatomic.so.1 || missing="$missing libatomic1" # playwright drives the browser with a program that is linked to it
    # What WeasyPrint sets posters with.
    have_library libpango-1.0.so.0 || missing="$missing libpango-1.0-0"
    have_library libpangoft2-1.0.so.0 || missing="$missing libpangoft2-1.0-0"
    command -v ssh-keygen >/dev/null 2>&1 || missing="$missing openssh-client"
    # What the site is served with.
    [ -x /usr/sbin/nginx ] || missing="$missing nginx-light"
    [ -e /usr/share/nginx/modules/ngx_http_brotli_static_module.so ] ||
        missing="$missing libnginx-mod-http-brotli-static"
    [ -x /usr/bin/caddy ] || missing="$missing caddy"
    command -v openssl >/dev/null 2>&1 || missing="$missing openssl"
    command -v restic >/dev/null 2>&1 || missing="$missing restic"
    command -v zstd >/dev/null 2>&1 || missing="$missing zstd" # the benchmark packs a cache as GitHub does
    command -v zip >/dev/null 2>&1 || missing="$missing zip" # and a site as both code hosts do
    command -v unzip >/dev/null 2>&1 || missing="$missing unzip"
    command -v curl >/dev/null 2>&1 || missing="$missing curl" # GitLab's pipeline asks the host with it
    # The machine that a site is sent to, played by this one.
    command -v rsync >/dev/null 2>&1 || missing="$missing rsync"
    [ -x /usr/sbin/sshd ] || missing="$missing openssh-server"
fi
if [ -n "$soak" ]; then
    command -v ip >/dev/null 2>&1 || missing="$missing iproute2"
    # The engine of an iPhone's browsers, and a screen for it.
    command -v WebKitWebDriver >/dev/null 2>&1 || missing="$missing webkit2gtk-driver"
    command -v xvfb-run >/dev/null 2>&1 || missing="$missing xvfb"
    command -v xauth >/dev/null 2>&1 || missing="$missing xauth"
    # For scripts/wine_prefix.sh.
    [ -x /usr/lib/wine/wine64 ] || missing="$missing wine64"
    command -v objcopy >/dev/null 2>&1 || missing="$missing binutils"
    [ -e /usr/share/i18n/locales/zh_CN ] || missing="$missing locales"
fi
if venv_is_good; then
    make_venv=
else
    make_venv=1
    python=$(find_python)
    if [ -z "$python" ]; then
        if command -v python3 >/dev/null 2>&1; then
            fail "cunwu needs Python 3.11 or newer; this machine has $(python3 --version 2>&1)." \
                "cunwu 需要 Python 3.11 或更高版本。"
        fi
        missing="$missing python3 python3-venv"
    elif ! "$python" -c 'import ensurepip' >/dev/null 2>&1; then
        missing="$missing $python-venv"
    fi
fi
# shellcheck disable=SC2086 # a list of package names
[ -z "$missing" ] || install_debian_packages $missing
if [ "$kind" = system ] && ! have_browser; then
    fail "Chromium was not found: install it, or set CHROMIUM to its path." "找不到 Chromium：请安装，或把 CHROMIUM 设为它的路径。"
fi

# What makes the tests quicker and nothing else: the browser without its windows draws a page in a third of the time,
# and fonts are cut by a library in a tenth. Not every release has them, or by these names.
if [ "$kind" = system ] && ! lock_is_installed; then
    quicker=
    command -v "${CHROMIUM:-chromium-headless-shell}" >/dev/null 2>&1 || quicker="$quicker chromium-headless-shell"
    have_library libharfbuzz-subset.so.0 || quicker="$quicker libharfbuzz-subset0"
    for package in $quicker; do
        (install_debian_packages "$package") ||
            say "The tests go on without $package, more slowly." "没有 ${package}，测试照样进行，只是慢一些。"
    done
fi

# 2. The virtual environment.
if [ -n "$make_venv" ]; then
    python=$(find_python)
    [ -n "$python" ] || fail "cunwu needs Python 3.11 or newer." "cunwu 需要 Python 3.11 或更高版本。"
    say "Making .venv with $("$python" --version)" "正在创建 .venv"
    rm -rf .venv
    "$python" -m venv .venv || fail "$python -m venv failed." "无法创建 .venv。"
    venv_state >.venv/.made
fi

# 3. Tools, each in a folder of its own below build/; .made says what it was made from.
made() { # folder, state, command ...: runs the command unless the folder was made in this state
    folder=build/$1 state=$2
    shift 2
    [ "$(cat "$folder/.made" 2>/dev/null)" != "$state" ] || return 0
    rm -rf "$folder"
    "$@" || fail "$folder could not be installed; see the message above." "$folder 安装失败，请看上面的提示。"
    echo "$state" >"$folder/.made"
}

state_of() { # file ...; what is compiled is for one version of Python
    cat .venv/.made "$@" | cksum
}

apart() { # name of a lock
    made "$1" "$(state_of "requirements/$1.lock")" "$venv_python" -m pip install --quiet --disable-pip-version-check \
        --target "build/$1" --require-hashes --no-deps -r "requirements/$1.lock"
}

from_conda() { # folder, name==version ...
    (apart conda) && PYTHONPATH=build/conda "$venv_python" scripts/install_conda.py "$@" && rm -rf build/conda
}

from_npm() { # name of a folder in requirements/
    cp -R "requirements/$1" build && (cd "build/$1" && PATH=$root/build/hosts/bin:$PATH npm ci --ignore-scripts --no-audit --no-fund --silent)
}

# What the benchmark holds the row diff against.
[ "$kind" != bench ] || apart peers
if [ "$kind" = system ]; then
    # The tests read pictures with the models that the makers of RapidOCR pack into it; nothing of it is run.
    apart models
    command -v actionlint >/dev/null 2>&1 || made actionlint 1.7.12 from_conda "$root/build/actionlint" actionlint==1.7.12
fi
if [ -n "$soak" ]; then
    apart fuzz
    # What the counties' pipelines run on.
    hosts="gitea==1.25.5 act==0.2.87 nodejs==22.22.3"
    # shellcheck disable=SC2086 # a list of programs
    made hosts "$hosts" from_conda "$root/build/hosts" $hosts
    made gitlab "$(state_of requirements/gitlab/package-lock.json)" from_npm gitlab
    # The clerk's computer.
    made windows-python 3.13.15 from_conda --windows "$root/build/windows-python" python==3.13.15
    made wine "$(state_of scripts/wine_prefix.sh)" sh scripts/wine_prefix.sh "$root/build/wine"
fi
if [ -n "$soak" ] || [ "$kind" = bench ]; then
    # The packages that a pipeline installs without a network.
    made wheels "$(state_of requirements/run.lock) $(state_of requirements/installer.lock)" \
        "$venv_python" -m pip download --quiet --disable-pip-version-check \
        --dest build/wheels --require-hashes --no-deps -r requirements/run.lock -r requirements/installer.lock
fi

# 4. The lock, then the project itself.
pip_setting() { # name; as in pip, the environment overrides the configuration files
    for section in :env: install global; do
        printf '%s\n' "$pip_settings" | sed -n "s/^$section\.$1=.\(.*\).\$/\1/p"
    done | sed -n -e 's/\\n/ /g' -e 1p
}

fetch_uv() { # fails if uv would not reach the package index in the way that pip does
    pip_settings=$("$venv_python" -m pip config list) || return 1
    [ -z "$(pip_setting proxy)$(pip_setting client-cert)" ] || return 1
    (apart installer) || return 1
    uv=build/installer/bin/uv
}

# uv does not read pip's settings. An index's address may hold a password, so it stays off the command line.
with_uv() ( # arguments of pip install
    index=$(pip_setting index-url)
    [ -z "$index" ] || export UV_DEFAULT_INDEX="$index"
    indexes=$(pip_setting extra-index-url)
    [ -z "$indexes" ] || export UV_INDEX="$indexes" UV_INDEX_STRATEGY=unsafe-first-match
    certificates=$(pip_setting cert)
    [ -z "$certificates" ] || export SSL_CERT_FILE="$certificates"
    if pip_setting no-index | grep -Eiqx '1|y|yes|t|true|on'; then
        set -- --no-index "$@"
    fi
    for links in $(pip_setting find-links); do
        # pip ignores a folder that does not exist, whereas uv fails.
        case $links in *://*) ;; *) [ -e "$links" ] || continue ;; esac
        set -- --find-links "$links" "$@"
    done
    # With this variable set, Python would compile the libraries again in every process.
    [ -z "${PYTHONDONTWRITEBYTECODE:-}" ] || export UV_COMPILE_BYTECODE=1
    # uv does not check the hashes of the unpacked files in its cache.
    "$uv" pip install --quiet --no-config --no-cache --python "$venv_python" "$@"
)

install_packages() { # arguments of pip install
    if [ -n "$uv" ]; then
        with_uv "$@" >/dev/null 2>&1 && return
        say "uv failed; using pip instead" "uv 没有装成，改用 pip"
        uv=
    fi
    "$venv_python" -m pip install --quiet "$@"
}

lock_is_installed && exit 0
say "Installing $lock (first time: about a minute)" "正在安装 ${lock}（首次约需一分钟）"
export PIP_DISABLE_PIP_VERSION_CHECK=1
# pip takes a half-unpacked package for installed, so .venv is made anew after an interruption.
trap 'rm -f .venv/.made; exit 130' INT TERM HUP
uv=
fetch_uv >/dev/null 2>&1 || say "uv cannot be used here; using pip instead" "这里用不了 uv，改用 pip"
if ! install_packages --require-hashes --no-deps -r "$lock"; then
    "$venv_python" -I -S -c 'import sys; sys.exit(sys.version_info >= (3, 15))' ||
        say "The locked packages are prebuilt for Python 3.11 to 3.14. Use one of those, as in: make clean check PYTHON=python3.14" \
            "现成的软件包是给 Python 3.11 到 3.14 的。请改用其中的一个，例如：make clean check PYTHON=python3.14" >&2
    fail "The packages of $lock could not be installed; see pip's message above." \
        "依赖安装失败，请看上面 pip 的提示。"
fi
install_packages --no-deps --no-build-isolation --editable . ||
    fail "The project itself could not be installed; see pip's message above." \
        "项目本身安装失败，请看上面 pip 的提示。"
# What an older lock left behind does not count.
broken=$("$venv_python" -m pip check | while read -r name rest; do
    ! grep -q "^${name}[=[]" "$lock" || echo "$name $rest"
done)
[ -z "$broken" ] || fail "$lock is not complete: $broken" "${lock} 不完整：$broken"
lock_state "$kind" >".venv/.lock-$kind"
# The other locks hold all that run.lock holds, at the same versions, and system.lock all of test.lock.
[ "$kind" = run ] || lock_state run >.venv/.lock-run
[ "$kind" != system ] || lock_state test >.venv/.lock-test
