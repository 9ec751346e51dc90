#!/bin/sh
# Makes the Chinese Windows 10 in which tests/whole/windows runs:  wine_prefix.sh ABSOLUTE-FOLDER
set -eu
mkdir -p "$1/locales"
cd "$1"

# Wine derives code page 936 from this locale.
localedef -i zh_CN -f UTF-8 locales/zh_CN.UTF-8

cat >wine <<'END'
#!/bin/sh
here=$(dirname "$0")
exec env LOCPATH="$here/locales" LC_ALL=zh_CN.UTF-8 WINEPREFIX="$here/prefix" WINEDEBUG=-all \
    WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe,winebrowser.exe=' /usr/lib/wine/wine64 "$@"
END
chmod +x wine
"$1/wine" wineboot --init
"$1/wine" winecfg -v win10

# Wheels written in Rust need this library, which Wine 8 lacks. Its one function exists under another name.
printf 'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n' >random.def
echo ret | as -o empty.o
objcopy -O pe-x86-64 empty.o empty.obj
ld -m i386pep --shared -e 0 -o prefix/drive_c/windows/system32/bcryptprimitives.dll empty.obj random.def
rm random.def empty.o empty.obj
