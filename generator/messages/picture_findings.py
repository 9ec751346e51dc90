"""Wordings of findings about photographed and scanned tables."""

from __future__ import annotations

from generator.messages.translate import N_, Wording

_COMPARE = N_("请逐个对照照片；都对的，在填报台打勾，命令行加 --looked-at")
PICTURES: dict[str, Wording] = {
    "picture-large": Wording(
        N_("照片的像素太多，没有读"), N_("请缩小到长边 4000 像素以内再放；手机直接拍的一般正好")
    ),
    "picture-pages": Wording(N_("扫描件超过 {limit} 页，没有读"), N_("请分成几个文件，一个文件一期")),
    "picture-figure": Wording(
        N_("照片上的「{column}」读作 {read}，按结余算应当是 {fits}"),
        N_("请对照照片：读错了的，改成照片上的数；纸上就是这样写的，请核对账目"),
    ),
    "picture-unproved": Wording(N_("照片上的「{column}」有 {count} 个数，没有结余或合计可以核对"), _COMPARE),
    "picture-faint": Wording(
        N_("照片上的「{column}」看不太清，读作「{read}」"),
        N_("请对照照片；都对的，在填报台打勾，命令行加 --looked-at"),
    ),
}
