#!/bin/sh
# 检查 → 个人信息 → 生成 → 核对 → 发布。哪一步没有通过，网站就保持原样，并说明是哪里、为什么。
#
#   sh ci/publish.sh 目标文件夹
#
# 在县的仓库里运行，记录都已提交。可以设置：
#   CUNWU          运行程序的命令，默认 cunwu
#   CUNWU_BRANCH   主分支，默认 main
#   CUNWU_PRIVATE  不公开名单的仓库地址，票据也从那里取；没有设置、旁边也没有，就不显示名单
#   CUNWU_KEY      给公开日志签名的 SSH 私钥文件
#   CUNWU_STAGED   写 1：目标文件夹只是中转，随后由平台上线（GitHub、GitLab）
#   CUNWU_TIMESTAMP 给公开日志盖时间戳的机构（RFC 3161）的地址
#   CUNWU_FORMAT   检查结果的写法，默认 text；github 会显示在对应的行上
set -u

target=${1:?用法：sh ci/publish.sh 目标文件夹}
branch=${CUNWU_BRANCH:-main}
program=${CUNWU:-cunwu}
log="disclosure-log.jsonl"
code=0
crashed=70
ended=0 # 程序最近一次的退出码

step() { printf '== %s\n' "$1"; }
stop() {
    [ "$ended" != "$crashed" ] || set -- "程序自己出了错，见上面"
    printf '没有发布，网站保持原样：%s\n' "$1" >&2
    [ "$ended" != "$crashed" ] || exit "$crashed"
    exit 1
}
run() { # 程序的路径里可以有空格以外的任何字；参数原样交给它
    # shellcheck disable=SC2086
    $program "$@"
    ended=$?
    # 连程序都载入不了的时候，Python 的退出码也是 1，和「记录有错误」一样。
    # shellcheck disable=SC2086
    [ "$ended" != 1 ] || $program --version >/dev/null 2>&1 || ended=$crashed
    return "$ended"
}
private() { # county.yaml 里写的名单文件夹
    tr -d "\"'" <site_config/county.yaml | sed -n 's/^private_content[[:space:]]*:[[:space:]]*//p' |
        sed -e 's/[[:space:]]#.*//' -e 's/^#.*//' -e 's/[[:space:]]*$//'
}

command -v "${program%% *}" >/dev/null 2>&1 ||
    stop "找不到程序 ${program%% *}：请把它的完整路径写进 CUNWU，或把它的文件夹写进 PATH"
command -v git >/dev/null 2>&1 || stop "找不到 git：没有安装，或 PATH 里没有它的文件夹"
# 用 root 运行会留下别人改不了的文件，以后的推送就发布不了。代码托管平台的机器用完就没有了，不用管。
for folder in . "$target"; do
    if [ -z "${CI:-}" ] && [ -d "$folder" ] && [ ! -O "$folder" ] && { [ "$(id -u)" = 0 ] || [ ! -w "$folder" ]; }; then
        stop "$folder 属于用户 $(stat -c %U "$folder")，现在是 $(id -un) 在运行：请用那个用户运行"
    fi
done
[ -f site_config/county.yaml ] || stop "这里不是县的仓库（没有 site_config/county.yaml）"

store=$(git rev-parse --git-dir 2>/dev/null) || stop "这里没有版本历史：请在 git clone 出来的仓库里运行"

# 更正记录要全部历史；有的平台只取最近一段。
if [ "$(git rev-parse --is-shallow-repository)" = true ]; then
    git fetch --quiet --unshallow || stop "取不到全部历史"
fi

# 平台取出的是触发这次运行的提交；排队或重新运行时，主分支上已经有了更新的日志，甚至清除过个人信息。
if [ -n "${CI:-}" ] && git remote get-url origin >/dev/null 2>&1; then
    git fetch --quiet origin "refs/heads/$branch" || stop "取不到主分支 $branch 最新的提交"
    git merge-base --is-ancestor FETCH_HEAD HEAD || git reset --quiet --hard FETCH_HEAD ||
        stop "换不到主分支 $branch 最新的提交"
elif [ -z "${CUNWU_RECEIVED:-}" ] && [ ! -e "$target/current" ]; then
    # 空的目标里没有日志可以接着写；别处的克隆只往前走，不丢本地的改动。
    git pull --quiet --ff-only origin "$branch" 2>/dev/null || :
fi

# 新服务器不知道旧服务器后来还公开过什么；另记一条同号的，别人留的日志就永远对不上了。
if [ -n "${CUNWU_RECEIVED:-}" ] && [ ! -e "$target/current" ]; then
    server=$(git config remote.origin.url)
    [ ! -e "$server/cunwu-restoring" ] || stop "恢复还没有做完：请管理员再运行一次 cunwu restore"
    [ ! -s "$log" ] || [ -f "$store/cunwu-looked" ] ||
        stop "这个县在别处公开过，这里的公开日志不一定是最新的。请管理员运行 cunwu restore $server，照提示给出最新的日志"
fi

# 同时来的两次推送，一次一次地发布。
mkdir -p "$target" || stop "不能写 $target"
if command -v flock >/dev/null 2>&1; then
    exec 9>"$store/cunwu.lock"
    flock 9
fi

# 清除过记录、名单或票据：不管这次发布得成发布不成，最后都清掉旧的提交、留着的网站和别处的副本。
lists=$(private)
sweep() {
    last_code=$?
    swept=$(cat purges/*.json site_config/erased_receipts.txt "${lists:-.}"/purges/*.json \
        "${lists:-content}"/../purges/*.json 2>/dev/null | cksum)
    case $swept in *" 0") exit "$last_code" ;; esac # 一个字节也没有
    if [ -n "${CUNWU_NIGHT:-}" ] || [ "$swept" != "$(cat "$store/cunwu-purges" 2>/dev/null)" ]; then
        run privacy sweep "$target" && printf '%s\n' "$swept" >"$store/cunwu-purges" || last_code=$?
    fi
    exit "$last_code"
}
trap sweep EXIT

in_lists() { git -C "$top" -c core.symlinks=false -c core.hooksPath=/dev/null "$@"; }
take_lists() { # 从这个地址取名单；还没有人推送过的，没有什么可取
    heads=$(in_lists ls-remote -- "$1" HEAD "refs/heads/$branch") || return 1
    [ -n "$heads" ] || return 0
    [ -d "$top/.git" ] || in_lists init --quiet --initial-branch="$branch"
    new=refs/remotes/origin/$branch
    in_lists fetch --quiet --no-tags -- "$1" "+$(printf '%s\n' "$heads" | sed -n '1s/.*[[:space:]]//p'):$new" || return 1
    if ! in_lists rev-parse --verify --quiet HEAD >/dev/null; then
        in_lists reset --quiet --hard "$new"
    elif ! in_lists merge --quiet --ff-only "$new" 2>/dev/null; then
        # 名单的仓库清除过，历史就接不上了：换成清除以后的。
        ! in_lists diff --quiet --diff-filter=A HEAD "$new" -- purges && in_lists reset --quiet --hard "$new"
    fi
}
is_for_lists() { # 位置是推送来的设置写的：服务器只用工作文件夹旁边、没有别的东西的文件夹
    case $PWD/ in "$top"/*) return 1 ;; esac
    [ ! -d "$top/.git" ] || return 0
    [ -z "$(find "$top" -mindepth 1 -maxdepth 1 ! -name "$(basename "$lists")" ! -name README.md)" ] || return 1
    [ -n "${CUNWU_RECEIVED:-}" ] || return 0
    case ${top##*/} in .*) return 1 ;; esac
    [ "${top%/*}" = "${PWD%/*}" ]
}
cd -P . || stop "不能进入 $PWD"
if [ -n "$lists" ]; then
    top=$(mkdir -p "$(dirname "$lists")" && cd -P "$(dirname "$lists")" && pwd) || stop "不能建立 $lists"
    if is_for_lists; then
        chmod 700 "$top"
        # 以前手工克隆来的，照旧跟着它自己的远端。
        if [ -d "$top/.git" ] && former=$(in_lists remote get-url origin 2>/dev/null) &&
            [ "$former" != "${CUNWU_PRIVATE:-}" ] && [ -n "${CUNWU_RECEIVED:-}" ]; then
            take_lists origin || printf '%s 跟不上它自己的远端（origin）；不再用的，请删去这个远端\n' "$top" >&2
        fi
        if [ -n "${CUNWU_PRIVATE:-}" ]; then
            step "名单"
            from=$CUNWU_PRIVATE
            [ ! -d "$from" ] || from=$(cd "$from" && pwd)
            take_lists "$from" || stop "取不到名单的仓库，或它的历史接不上"
        elif [ ! -d "$lists" ]; then
            printf '这里没有名单的仓库，这次不显示名单（CUNWU_PRIVATE 可以指明）\n' >&2
        fi
    elif [ ! -d "$lists" ]; then
        printf '这次不显示名单：名单不能取到 %s，private_content 请写成 ../名称-private/content\n' "$lists" >&2
    fi
    # 服务器还没有收到过名单，就让那个文件夹空着：git clone 只肯用空的。
    if [ -z "${CUNWU_RECEIVED:-}" ] || [ -n "$(ls -A "$top")" ]; then
        mkdir -p "$lists" || stop "不能建立 $lists"
    fi
fi

# 仓库里的公开日志被删去、截短或改动了：正在公开的那一份接着它，或者是登记过的原样，就用那一份补回来。
begins() { head -c "$(($(wc -c <"$2")))" "$1" | cmp -s - "$2"; } # 第一个文件以第二个开头
for file in "$log" disclosure-log.sig.jsonl; do
    served=$target/current/$file
    [ -f "$served" ] || continue
    if [ -f "$file" ]; then
        begins "$file" "$served" && continue
        begins "$served" "$file" || {
            [ "$(($(wc -l <"$file")))" -le "$(($(wc -l <"$served")))" ] &&
                git cat-file -e "$(git hash-object --no-filters "$served")" 2>/dev/null
        } || continue
    fi
    cp "$served" "$file" || stop "不能写 $file"
    printf '仓库里的 %s 和正在公开的不一样，已经照正在公开的补回来\n' "$file" >&2
done

# 看到过的那个版本：历史只往前长，就只看新的提交；每天第一次，或设置有变动，从头看一遍。
# 记在这份克隆的 .git 里，不进缓存：能改缓存的人不能借它跳过检查。代码托管平台上每次都从头看。
looked=$store/cunwu-looked
day=$(TZ=CST-8 date +%F) # 北京时间：从头看的是夜里那一次，不是上班后的第一次推送
last=
if [ -z "${CI:-}" ] && [ -f "$looked" ]; then
    read -r then last <"$looked" || last=
    [ "$then" = "$day" ] && [ -f "$log" ] && git merge-base --is-ancestor "$last" HEAD 2>/dev/null &&
        git diff --quiet "$last" HEAD -- site_config schemas ci mkdocs.yml || last=
fi

# 票据也从名单的仓库来。当天看过以后，那里和记录里的票据都没有变，就不必再看。
if [ -n "${CUNWU_PRIVATE:-}" ]; then
    carried=$(git ls-remote -- "$CUNWU_PRIVATE" 'refs/receipts/*' | cksum)
    if [ -z "$last" ] || [ -n "${CUNWU_NIGHT:-}" ] || [ "$carried" != "$(cat "$store/cunwu-receipts" 2>/dev/null)" ] ||
        [ -n "$(git diff --name-only --no-textconv -G ' sha256:' "$last" HEAD -- '*.csv')" ]; then
        run sync --receipts || stop "没有取到票据，见上面"
        printf '%s\n' "$carried" >"$store/cunwu-receipts"
    fi
fi

if [ "${CUNWU_FORMAT:-text}" != text ]; then
    # 代码托管平台把它显示在对应的行上；别处由下面的「生成」列出。
    step "检查"
    run check --format "$CUNWU_FORMAT"
    case $? in
        0 | 1) ;;
        *) stop "设置有误，见上面" ;;
    esac
fi

if [ -z "$last" ]; then
    step "个人信息"
    # 不看生成出来的和程序自己的文件夹；receipts 里的图像已经清理过，照看。
    set -- --exclude .git --exclude site --exclude site-audit --exclude build --exclude public
    run privacy scan . "$@" --exclude .venv --exclude .cache >&2 ||
        stop "有不该公开的个人信息，见上面"
elif [ -z "${CUNWU_RECEIVED:-}" ]; then
    # 服务器收下推送的时候，每一个提交都已看过；别处在这里看。
    step "个人信息"
    run privacy scan --range "$last..HEAD" >&2 || stop "有不该公开的个人信息，见上面"
fi

step "生成"
run build
case $? in
    0) ;;
    1) if [ -e build/state/crashed ]; then
        printf '程序生成有的村时自己出了错，见上面；别的村照常发布\n' >&2
        code=$crashed
    else
        printf '有错误的表先不公开，错在哪里见上面；其余照常发布\n' >&2
    fi ;;
    *) stop "没有生成，见上面" ;;
esac

if [ -z "$last" ] && [ -f "$log" ]; then
    step "核对"
    # 和承诺不符的名单已经扣下，发布以后再报；不能因为它，让清除以前的网站留着。
    run verify --no-lists >&2 || stop "公开日志和版本历史对不上，见上面"
fi

# 记录和设置都没有变的夜里，网站和公开日志保持原样；退回过的村也停在那里，直到它有改动。
step "发布"
set -- "$target"
[ -z "${CUNWU_KEY:-}" ] || set -- "$@" --key "$CUNWU_KEY"
[ -z "${CUNWU_TIMESTAMP:-}" ] || set -- "$@" --timestamp "$CUNWU_TIMESTAMP"
said=$store/cunwu-said
heard() { # 运行，照样显示，并且把它说的话留在 $said 里
    run "$@" >"$said" 2>&1
    heard_code=$?
    cat "$said"
    return "$heard_code"
}
is_damaged() { grep -Eq '\[site-(file-(changed|missing|extra)|part-changed)\]' "$said"; }
run publish "$@" --if-changed 2>"$said"
published=$?
cat "$said" >&2
if [ "$published" != 0 ]; then
    # 生成好的网页被改动或删去了：再生成一次就补好。
    is_damaged && { run build --whole || [ $? = 1 ]; } && run publish "$@" --if-changed ||
        stop "没有通过发布前的核对，见上面"
fi
# 发布时核对过新的文件；每天第一次，连以前的也全部核对一遍。
if [ -z "$last" ] && ! heard verify "$target/current"; then
    checked=$ended
    # 停在退回以后的样子的网站不重新发布：那样退回就结束了。
    if is_damaged && ! grep -q '^"held": ' "$target/current/manifest.json" &&
        ! tail -n 1 "$log" | grep -q '"kind":"rollback"' &&
        { run build --whole || [ $? = 1 ]; } && run publish "$@" --whole && run verify "$target/current"; then
        printf '服务器上有文件被改动或损坏（见上面），已经重新发布好：请管理员查明原因\n' >&2
    else
        printf '已经发布，但核对没有通过：请管理员查看；服务器上的文件坏了，用 cunwu publish --whole 重新发布\n' >&2
    fi
    [ "$code" != 0 ] || code=${CUNWU_NIGHT:-0}
    [ "$checked" != "$crashed" ] || code=$crashed
else
    printf '%s %s\n' "$day" "$(git rev-parse HEAD)" >"$looked"
fi

if grep -q '^"kept": ' "$target/current/manifest.json"; then
    printf '已经发布，但有的网页还是以前的样子，见上面：请改好再推送\n' >&2
    [ "$code" != 0 ] || code=${CUNWU_NIGHT:-0}
fi

if [ -n "${CI:-}" ]; then
    # 代码托管平台会把 site 放进缓存，别人读得到，也留得比公示期久：名单不放进去，下一次生成会补上。
    run privacy withhold site || rm -rf site
fi

step "登记"
if ! git config user.email >/dev/null; then
    # 服务器上的账号多半没有设姓名；提交和下面的变基都要有。
    GIT_AUTHOR_NAME=${GIT_AUTHOR_NAME:-发布} GIT_AUTHOR_EMAIL=${GIT_AUTHOR_EMAIL:-role@desk.invalid}
    GIT_COMMITTER_NAME=$GIT_AUTHOR_NAME GIT_COMMITTER_EMAIL=$GIT_AUTHOR_EMAIL
    export GIT_AUTHOR_NAME GIT_AUTHOR_EMAIL GIT_COMMITTER_NAME GIT_COMMITTER_EMAIL
fi
git add -- disclosure-log* || stop "已经发布，但公开日志没有登记进仓库"
if ! git diff --cached --quiet; then
    number=$(wc -l <"$log" | tr -d ' ')
    git commit --quiet -m "登记第 $number 次公开 [skip ci]" ||
        stop "已经发布，但公开日志没有登记进仓库"
fi
if git remote get-url origin >/dev/null 2>&1; then
    for _try in 1 2 3 4 5; do
        if CUNWU_PUBLISHING=1 git push --quiet origin "HEAD:refs/heads/$branch"; then
            exit "$code"
        fi
        # 这时有人推送了新的内容：把登记接在后面。
        git pull --quiet --rebase origin "$branch" || {
            git rebase --abort 2>/dev/null
            break
        }
    done
    # 目标文件夹随这次运行一起消失的，要等流水线后面的步骤才上线；日志没有记下的网站不上线。
    [ -z "${CUNWU_STAGED:-}" ] ||
        stop "公开日志没有推送回主分支。主分支有保护的，照流水线文件开头写的给它推送的权限，再运行一次"
    printf '已经发布，但公开日志没有推送回去；请管理员在 %s 里推送\n' "$PWD" >&2
    exit 1
fi
exit "$code"
