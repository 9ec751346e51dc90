"""Messages of findings about changes made without permission or without a second signature."""

from __future__ import annotations

from generator._internal.messages.translate import N_, Wording

PERMISSIONS: dict[str, Wording] = {
    "setup-broken": Wording(
        N_("设置有误：{problem}"),
        N_("改好以后才能检查记录；不是这次改的，请告诉管理员"),
        example="site_config/county.yaml | problem=缺少「title」",
    ),
    "sign-off-unenforced": Wording(
        N_("sign_off: required 在代码托管平台上不起作用，没有第二个人签名的记录也会公开"),
        N_("请改成 optional，在平台上规定合并请求须经批准；或改用自己的服务器"),
        severity="warning",
        example="site_config/county.yaml",
    ),
    "push-unguarded": Wording(
        N_("代码托管平台上，这项规定只在合并请求里查，直接推送的不查"),
        N_("主分支要设成只收通过了检查的合并请求"),
        severity="warning",
        example="site_config/people.yaml",
    ),
    "user-unknown": Wording(
        N_("名单里没有「{user}」"),
        N_("请管理员把这个账号写进 site_config/people.yaml 的 editors、reviewers 或 keepers"),
        example="site_config/people.yaml | user=stranger",
    ),
    "change-outside": Wording(
        N_("{user} 不负责这个村或单位，提交 {commit} 改了它的文件"),
        N_("请由负责的人来改；或请管理员在 site_config/people.yaml 里加上这个地方"),
        example="content/qingxi/zhuyuan/finance/2026-01.csv | commit=464f847 | user=qingshi",
    ),
    "change-setup": Wording(
        N_("{user} 不能改设置，提交 {commit} 改了这个文件"),
        N_("公开项目、设置、名单和流水线由 keepers 里的管理员来改"),
        example="schemas/finance.yaml | commit=f368483 | user=zhen",
    ),
    "push-rewrites": Wording(
        N_("这次推送改写或删去了已有的历史（{old} 不在里面）"),
        N_("请用 git pull --rebase 接上再推送；清除泄露的内容要用 cunwu privacy purge，并带上签名的记录"),
        example="purges | old=de37383",
    ),
    "push-unproved": Wording(
        N_("清除记录不能证明这次改写得到了授权：{problem}"),
        N_(
            "请由 site_config/allowed_signers 里获准清除的人签名，再推送一次；只清除了自己还没有推送的提交的，删去这份记录"
        ),
        example="purges | problem=这份清除记录没有签名",
    ),
    "push-log": Wording(
        N_("公开日志从这一行起不是这台服务器发布时写的"),
        N_(
            "请把日志改回服务器上的样子再推送。服务器刚从备份恢复的，请管理员把这份日志交给 cunwu restore --log"
        ),
        example="disclosure-log.jsonl",
    ),
    "push-erased": Wording(
        N_("提交 {commit} 带回了 {day} 已经清除的内容"),
        N_("这份克隆或这个文件是清除以前的：请删掉它，重新克隆，再把自己的改动重新做一遍"),
        example="commit=3f2a9c1 | day=2026-10-20",
    ),
    "commit-unsigned": Wording(
        N_("提交 {commit} 没有签名，或签名的密钥不在名单里"),
        N_("本县要求每个提交都签名：git commit -S，公钥写进 site_config/allowed_signers"),
        example="finance/2026-01.csv | commit=d8d621c",
    ),
    "sign-off-missing": Wording(
        N_("提交 {commit} 改了公开的记录，没有第二个人签名审核"),
        N_(
            "请在填报台提交，由负责这个村的审核人用自己的密钥通过；新建村、村有变化，由 keepers 里的管理员推送"
        ),
        example="finance/2026-01.csv | commit=9998865",
    ),
    "sign-off-own": Wording(
        N_("提交 {commit} 的编制和审核是同一个人"),
        N_("编制和审核不能是同一个人，请另一位审核人通过"),
        example="finance/2026-01.csv | commit=5948ee2",
    ),
    "sign-off-outside": Wording(
        N_("提交 {commit} 的审核人 {reviewer} 不负责这个村或单位"),
        N_("请由负责的审核人通过；名单在 site_config/people.yaml"),
        example="content/qingxi/zhuyuan/finance/2026-01.csv | commit=0c376f1 | reviewer=青石村监督委员会",
    ),
    "merge-changed": Wording(
        N_("合并 {commit} 改动或丢掉了两边都没有改过的内容"),
        N_("合并只能把两边的改动放在一起；要改内容请另做一个提交"),
        example="content/qingxi/zhuyuan/finance/2026-01.csv | commit=faf25e9",
    ),
}
