"""Messages of findings about leaks of personal data."""

from __future__ import annotations

from generator._internal.messages.translate import N_, Wording, _, join_texts

_COLUMN = N_("请删去这一列；确需区分同名的人，用户主编号")
_NUMBER = N_("请删去；公开的表上不需要它")
_CONFIRM = N_("请删去；确需公开的，由负责人核对后写入 site_config/privacy_allow.yaml，写明理由和角色")
_NO_NAME = N_(
    "请把姓名写成「某某」：填报台按「遮住姓名」，导入时加 --mask-names，文件用 cunwu privacy mask 改写。"
    "认错了或确需公开的，由负责人写入 site_config/privacy_allow.yaml"
)
_NO_NAME_AT_DESK = N_("请把姓名写成「某某」；认错了或确需公开的，请告诉县里")
_MASK = N_("请整列改用同一种写法，或删去这一列")
MOVE_LIST = N_(
    "请运行 cunwu import --display 这个文件：名单会移到不公开的仓库，写好承诺和公示期，再提交即可。"
    "是补贴汇总的，要有户数或人数，不写姓名，只用数据字典里的列。"
    "已经推送出去的，请管理员用 cunwu privacy purge --file 清除历史"
)
MOVE_NAMED_LIST = N_(
    "请运行 cunwu import --display {file} ：名单会移到不公开的仓库，写好承诺和公示期，再提交即可。"
    "是补贴汇总的，要有户数或人数，不写姓名，只用数据字典里的列。"
    "已经推送出去的，请管理员用 cunwu privacy purge --file 清除历史"
)

# Every kind of leak: what it is, what to do. Its finding is called private-<kind>.
KINDS: dict[str, Wording] = {
    "citizen-id": Wording(N_("有身份证号"), _COLUMN),
    "citizen-id-15": Wording(N_("有 15 位的旧身份证号"), _COLUMN),
    "residence-permit": Wording(N_("有港澳台居民居住证或外国人永久居留证的号码"), _COLUMN),
    "passport": Wording(N_("有护照或其他证件的号码"), _COLUMN),
    "social-card": Wording(N_("有社会保障卡号"), _COLUMN),
    "bank-card": Wording(N_("有银行卡号"), N_("请删去这一列；发放情况只写金额")),
    "account": Wording(N_("有存折、一卡通或其他账号"), N_("请删去这一列；发放情况只写金额")),
    "mobile": Wording(
        N_("有手机号码"),
        N_("请删去；要公布电话的，只写办公电话，并写在 village.yaml 的 contacts 里"),
        at_desk=N_("请删去；要公布办公电话的，请到「登记电话」填写"),
    ),
    "landline": Wording(
        N_("有固定电话，不是已公布的办公电话"),
        N_("是住宅电话的请删去；是办公电话的，请写进 village.yaml 的 contacts"),
        "warning",
        at_desk=N_("是住宅电话的请删去；是办公电话的，请到「登记电话」填写"),
    ),
    "plate": Wording(N_("有车牌号码"), _NUMBER),
    "masked-id": Wording(N_("有只遮住一部分的身份证号"), N_("请删去这一列；遮住一部分仍能认出是谁")),
    "masked-thin": Wording(N_("号码遮住的太少"), _NUMBER),
    "masked-mixed": Wording(N_("遮盖的写法与别处不同，几处合起来可能看出全部"), _MASK),
    "masked-recombined": Wording(N_("同一人的号码在几处遮住的位置不同，合起来能看出更多"), _MASK),
    "address": Wording(
        N_("可能是住家的门牌地址"),
        N_(
            "住址请只写到村民小组；确需公开的，由负责人核对后写入 site_config/privacy_allow.yaml，写明理由和角色"
        ),
        "warning",
        at_desk=N_("住址请只写到村民小组；确需公开的，请告诉县里"),
    ),
    "health": Wording(N_("可能写明了某人的疾病或残疾"), _NO_NAME, "warning", at_desk=_NO_NAME_AT_DESK),
    "welfare": Wording(N_("可能写明了谁在领低保、特困等救助"), _NO_NAME, "warning", at_desk=_NO_NAME_AT_DESK),
    "minor": Wording(N_("可能写明了某个未成年人"), _NO_NAME, "warning", at_desk=_NO_NAME_AT_DESK),
    "doubtful-name": Wording(
        N_("有几个字像姓名，又和疾病、救助或孩子写在一起"),
        N_("是姓名的请写成「某某」；不是的不用改"),
        "warning",
    ),
    "listed-name": Wording(
        N_("说明里有名单上的姓名"),
        N_("名单到期就撤下，说明会一直公开。请不要写是谁，例如改成「一户姓名写错，一户停发」"),
        "warning",
    ),
    "person-list": Wording(
        N_("是列有个人的名单，不能进公开的仓库：历史里的姓名到期撤不下"),
        MOVE_LIST,
        at_desk=N_("这一处不用改表，请告诉县里"),
    ),
    "party-column": Wording(
        N_("有「收款人」「对方」这样写着个人的列，不能进公开的仓库：历史里的姓名撤不下"),
        N_(
            "请删去这一列，或把文件移出仓库，用 cunwu import 导入。已经推送出去的，请管理员用 cunwu privacy purge 清除历史"
        ),
        at_desk=N_("这一处不用改表，请告诉县里"),
    ),
    "birth-date": Wording(
        N_("可能是某人的出生日期"), _CONFIRM, "warning", at_desk=N_("请删去；确需公开的，请告诉县里")
    ),
    "gps": Wording(
        N_("照片里记有拍摄地点"), N_("请去掉照片的位置信息后再放入（手机相册的分享选项里可以去掉）")
    ),
    "unreadable": Wording(
        N_("无法检查"), N_("没有读到的内容不能算没有问题，请人工核对，或换成能读的文件"), "warning"
    ),
    "allowance-unused": Wording(N_("这一条放行没有用到"), N_("请核对后删去"), "warning"),
}

# Why a file, or a part of it, could not be checked.
REASONS: dict[str, str] = {
    "damaged": N_("文件损坏或打不开"),
    "encoding": N_("有读不出的字，编码混乱"),
    "encrypted": N_("文件有密码"),
    "format": N_("不认识的文件格式"),
    "symlink": N_("是一个链接，没有跟随"),
    "no-text": N_("是扫描的图片，没有文字"),
    "too-large": N_("太大，或解压后太大，没有读完"),
    "too-many-rows": N_("行数超过上限（请按期间分开）"),
    "unclear": N_("图上有看不清的字"),
    "unread-code": N_("有一个二维码读不出来"),
    "no-code-reader": N_("这台电脑不会读图上的二维码和条形码（请重新安装 cunwu[ocr]）"),
}

# Places in a file other than a line or a cell.
PLACES: dict[str, str] = {
    "filename": N_("文件名"),
    "comment": N_("批注或注释"),
    "commit-message": N_("提交说明"),
    "ref-name": N_("分支或标签的名称与说明"),
    "sheet-name": N_("工作表名"),
    "header-footer": N_("页眉页脚"),
    "deleted-text": N_("已删去但仍留在文件里的文字"),
    "defined-name": N_("名称管理器"),
    "formula": N_("公式或有效性设置"),
    "key": N_("键名"),
    "raw": N_("文件内部"),
    "member": N_("压缩包里"),
    "member-name": N_("压缩包里的文件名"),
    "link": N_("链接"),
    "table": N_("表格"),
    "header": N_("页眉"),
    "footer": N_("页脚"),
    "footnotes": N_("脚注"),
    "endnotes": N_("尾注"),
    "form-field": N_("表单"),
    "bookmark": N_("书签"),
    "property": N_("文件属性的名称"),
    "code": N_("二维码或条形码里"),
    "tag": N_("网页标签内"),
}

# Places that have a name of their own.
PREFIXES: dict[str, str] = {
    "property": N_("文件属性「{name}」"),
    "attribute": N_("标签属性「{name}」"),
    "page": N_("第 {name} 页"),
    "commit": N_("提交 {name}"),
    "ref": N_("提交 {name}"),
    "member": N_("压缩包里的「{name}」"),
    "part": N_("文件内的「{name}」"),
    "entry": N_("第 {name} 条"),
    "across": N_("图上从左 {name}%"),
    "down": N_("从上 {name}% 处"),
}

IN_PICTURE = N_(
    "请遮住再放：填报台附票据时可以涂黑，命令行用 cunwu attach --redact；PDF 里涂不掉的，请把这一页存成图片再附"
)


def is_in_picture(where: str | None) -> bool:
    """Return whether a place lies on a picture."""
    return "across:" in (where or "")


PRIVACY: dict[str, Wording] = {f"private-{kind}": wording for kind, wording in KINDS.items()}


def describe_location(sheet: str | None, where: str | None) -> str:
    """Return a description of a place in a file beyond its line and column, or ""."""
    words = [_("工作表「{sheet}」").format(sheet=sheet)] if sheet else []
    for part in (where or "").split(";"):
        kind, _colon, name = part.partition(":")
        if name and kind in PREFIXES:
            words.append(_(PREFIXES[kind]).format(name=name))
        elif part in REASONS:
            words.append(_(REASONS[part]) + _("，"))
        elif part:
            words.append(_(PLACES.get(part, part)))
    return join_texts(" ", words)
