#!/bin/sh
# Install or upgrade cunwu from its wheel, with the very packages that the lock in that wheel names.
#
#   sh install.sh cunwu-….whl [FOLDER]
#
# FOLDER is /opt/cunwu unless given; then the program is not linked into /usr/local/bin.
set -eu
umask 022

wheel=${1:?用法：sh install.sh cunwu-….whl}
folder=${2:-/opt/cunwu}
case $folder in *.whl) echo "给了不止一个安装包，请只写要装的那一个" >&2 && exit 2 ;; esac
[ -f "$wheel" ] || { echo "找不到安装包 $wheel" >&2 && exit 2; }

lock=$(mktemp)
trap 'rm -f "$lock"' EXIT
python3 -c '
import sys, zipfile
try:
    sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read("generator/_internal/scaffold/shipped/requirements/run.lock"))
except (KeyError, zipfile.BadZipFile):
    sys.exit(sys.argv[1] + " 不是 cunwu 的安装包，或者不完整")' "$wheel" >"$lock"

[ -x "$folder/bin/pip" ] || python3 -m venv "$folder"
"$folder/bin/pip" install --quiet --require-hashes --no-deps -r "$lock"
# pip notes a hash that stands in the address: a county's pipeline needs it, also once the wheel is gone.
address=$(python3 -c '
import hashlib, pathlib, sys
wheel = pathlib.Path(sys.argv[1]).absolute()
print(f"{wheel.as_uri()}#sha256={hashlib.sha256(wheel.read_bytes()).hexdigest()}")' "$wheel")
# Wheels of 0.1.0 all bear one version; this also repairs a damaged installation.
"$folder/bin/pip" install --quiet --no-deps --force-reinstall "$address"
[ $# -gt 1 ] || ln -sf "$folder/bin/cunwu" /usr/local/bin/cunwu
"$folder/bin/cunwu" --version
