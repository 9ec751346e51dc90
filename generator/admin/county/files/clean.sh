#!/bin/sh
# 发布的作业结束以前，不论成败：删去留在这台机器上的名单、票据、临时文件和密钥。
#
#   sh ci/clean.sh
#
# 留下的是发布成功以后的缓存（site、build/state）、build/problems、public，和 build 以外的目标文件夹。
set -u

code=0
remove() { rm -rf -- "$@" || code=1; }

# 只删流水线自己取来的：发布以前就有文件的文件夹，没有这个标记。
fetched=$(git rev-parse --git-path cunwu-fetched) || code=1
if [ -f "$fetched" ]; then
    while IFS= read -r folder; do
        [ ! -f "$folder/.cunwu-fetched" ] || remove "$folder"
    done <"$fetched"
    remove "$fetched"
fi

# 发布做完，site 里才没有名单；那以后再生成的，又有了。
if [ ! -f build/published ] || [ -n "$(find site -newer build/published 2>/dev/null)" ]; then
    remove site build/state
fi
remove site-audit
for path in build/* build/.[!.]*; do
    case $path in
        build/state | build/problems | build/published) ;;
        *) remove "$path" ;;
    esac
done
exit $code
