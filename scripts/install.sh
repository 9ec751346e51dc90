#!/bin/sh
# Install or upgrade cunwu from its wheel, with the very packages that the lock in that wheel names.
#
#   sh install.sh cunwu-….whl [FOLDER]
#
# FOLDER is /opt/cunwu unless given; then the program is not linked into /usr/local/bin.
set -eu
umask 022

fail() { # exit code, English, Chinese
    case ${CUNWU_LANG:-${LANGUAGE:-${LC_ALL:-${LC_MESSAGES:-${LANG:-}}}}} in
        zh*) printf '%s\n' "$3" >&2 ;;
        *) printf '%s\n' "$2" >&2 ;;
    esac
    exit "$1"
}

[ -n "${1:-}" ] || fail 2 "Usage: sh install.sh cunwu-….whl [FOLDER]" "用法：sh install.sh cunwu-….whl"
wheel=$1
folder=${2:-/opt/cunwu}
case $folder in
    *.whl) fail 2 "More than one wheel was given; name only the one to install" "给了不止一个安装包，请只写要装的那一个" ;;
esac
[ -f "$wheel" ] || fail 2 "The wheel $wheel was not found" "找不到安装包 $wheel"

command -v python3 >/dev/null || fail 127 "python3 was not found; install Python first" "找不到 python3，请先安装 Python"

lock=$(mktemp)
trap 'rm -f "$lock"' EXIT
python3 -c '
import sys, zipfile
try:
    wheel = zipfile.ZipFile(sys.argv[1])
    # Copies of this script install later wheels too, in which the folder of the lock may have moved.
    [lock] = [name for name in wheel.namelist() if name.endswith("/requirements/run.lock")]
    sys.stdout.buffer.write(wheel.read(lock))
except (ValueError, zipfile.BadZipFile):
    sys.exit(1)' "$wheel" >"$lock" ||
    fail 1 "$wheel is not a cunwu wheel, or is incomplete" "$wheel 不是 cunwu 的安装包，或者不完整"

[ -x "$folder/bin/pip" ] || python3 -m venv "$folder"
if ! "$folder/bin/pip" install --quiet --require-hashes --no-deps -r "$lock"; then
    case $("$folder/bin/pip" --version) in *"(python 3.1"[1-4]")") exit 1 ;; esac
    fail 1 "The locked packages are prebuilt for Python 3.11 to 3.14. Install into a new folder that one of those has made, as in: python3.14 -m venv FOLDER && sh install.sh $wheel FOLDER" \
        "现成的软件包是给 Python 3.11 到 3.14 的。请用其中的一个另建文件夹再装，例如：python3.14 -m venv 文件夹 && sh install.sh $wheel 文件夹"
fi
# pip notes a hash that stands in the address: a county's pipeline needs it, also once the wheel is gone.
address=$(python3 -c '
import hashlib, pathlib, sys
wheel = pathlib.Path(sys.argv[1]).absolute()
print(f"{wheel.as_uri()}#sha256={hashlib.sha256(wheel.read_bytes()).hexdigest()}")' "$wheel")
# Wheels of 0.1.0 all bear one version; this also repairs a damaged installation.
"$folder/bin/pip" install --quiet --no-deps --force-reinstall "$address"
[ $# -gt 1 ] || ln -sf "$folder/bin/cunwu" /usr/local/bin/cunwu
"$folder/bin/cunwu" --version
