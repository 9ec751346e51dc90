"""The portal's tutorial for clerks: six steps through the web app, each with a screenshot."""

from __future__ import annotations

from functools import cache
from pathlib import Path

from generator._internal.messages import N_, _
from generator._internal.model.site import File, Page
from generator._internal.site.renderer import Renderer

# No item can have this address: names of items have no hyphen.
HOW = "dictionary/how-to/"
_FOLDER = Path(__file__).parents[1] / "pictures"
# The pictures are drawn at twice their size, for the screens of telephones (scripts/desk_pictures.py).
_SCALE = 2
# Title, what to do, the picture and what is seen on it.
_STEPS = (
    (
        N_("打开填报台，把表放进来"),
        N_(
            "打开县管理员发来的邀请，定一个密码；以后用它登录。平时记账的 Excel、WPS 或 C"
            "SV 表，不用改格式，直接拖进首页的方框。这一步只是检查，不会公开。"
        ),
        "1-put-in.png",
        N_("填报台首页：把表拖进方框，或按「选文件」，选好就开始检查"),
    ),
    (
        N_("红格改一改，数目对一对"),
        N_(
            "您的表旁边是数目，和一次一个的问题。红格是错误，改好按「保存并重新检查」。表上的合计或结"
            "余对得上，就写「已核对」；表上没有的，会先问存折上的余额或付款单的总数，手边没有也可以往"
            "下走，写「未核对」。您的原表不会动。"
        ),
        "2-mend.png",
        N_("表格里有一个红格：收入写成了「三千」，可以当场改"),
    ),
    (
        N_("附上票据（没有就跳过）"),
        N_(
            "按「附票据」，选是哪一笔，拍照或选照片、PDF，写一句是什么，按「看一看，再附上」。图上"
            "的号码、人脸和签名，在下一页涂黑，打上勾再附。照片里的拍摄地点会自动去掉。"
        ),
        "3-receipt.png",
        N_("「2026-10-09 修水渠 1200.00」这一笔下面有一张收据的照片，可以拿掉，也可以再附"),
    ),
    (
        N_("看看公开后的样子"),
        N_("框里就是村民手机上看到的页面，现在只有您看得到。数字、摘要不对的，回去改。"),
        "4-preview.png",
        N_("手机框里是青石村 2026 年 10 月财务收支的公开页，往下就是提交"),
    ),
    (
        N_("提交"),
        N_(
            "按「提交」，再把页面上的那句话复制给审核的人。张贴的日子和地方，还没定可以不填。换掉已经"
            "公开的内容，要写为什么更正，村民看得到。"
        ),
        "5-hand-in.png",
        N_("提交审核的表：编制人写「报账员」，张贴 11 月 6 日至 20 日，村委会公开栏，下面是「提交」"),
    ),
    (
        N_("另一个人审核，通过了才公开"),
        N_(
            "审核的人（例如村务监督委员会）在手机上看数目、原表和票据，输入自己的密码按「通过」，或写"
            "明原因退回。编制和审核不能是同一个身份。网页上有了，就写「已经公开」，还有发微信群的话和"
            "张贴稿。"
        ),
        "6-review.png",
        N_("审核页：看数目、明细、原表和票据，输入密码，按「通过」"),
    ),
)


def how_page(renderer: Renderer, section: str) -> Page:
    """Return the page, to be marked in the menu as part of ``section``."""
    title = _("怎样填报")
    steps = [
        {
            "title": _(step),
            "text": _(text),
            "picture": f"{HOW}{name}",
            "seen": _(alt_text),
            "size": _size(_content(name)),
        }
        for step, text, name, alt_text in _STEPS
    ]
    content = renderer.content("how.html.j2", HOW, title=title, steps=steps)
    return Page(HOW, title, _("报账员从一张表到公开的页面，六步"), content, section=section)


def how_pictures() -> tuple[File, ...]:
    """Return the pictures of the page, each published once."""
    return tuple(File(f"{HOW}{name}", _content(name)) for _step, _text, name, _seen in _STEPS)


@cache
def _content(name: str) -> bytes:
    return (_FOLDER / name).read_bytes()


def _size(content: bytes) -> tuple[int, int]:
    """Return how wide and how high a PNG is shown, in CSS pixels: its head begins with both."""
    width, height = (int.from_bytes(content[offset : offset + 4], "big") for offset in (16, 20))
    return width // _SCALE, height // _SCALE
