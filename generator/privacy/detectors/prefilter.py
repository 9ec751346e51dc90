"""A few fast passes over a text that rule out personal data before the detectors run."""

from __future__ import annotations

import re

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.id_documents import PLATE_PROVINCES
from generator.privacy.detectors.masking import may_need_mask
from generator.privacy.detectors.word_search import by_rare_char

# Every label that makes a short number personal contains one of these words.
_LABELS = (
    "身份 证件号 居住证 居留 残疾 户口簿 社保 医保卡 医保号 医疗证 社会保障 账号 帐号 卡号 一卡通 一折通 "
    "存折 银行卡 储蓄卡 借记卡 护照 通行证 回乡证 "
    "台胞证 旅行证 电话 手机 联系 座机 宅电 致电 拨打 短信 微信 热线 "
)
# The same for labels and sensitive keywords together.
_WORDS = _LABELS + (
    "年龄 岁数 年级 班级 就读 高血压 糖尿 癌 肿瘤 白血病 尿毒症 精神病 精神障碍 "
    "精神分裂 精神疾病 抑郁 艾滋 乙肝 丙肝 肝炎 肝硬化 "
    "肝病 结核 脑梗 脑溢血 脑出血 脑瘫 中风 瘫 截肢 心脏病 冠心病 心梗 肾 透析 残障 智障 弱智 聋 失聪 "
    "失明 盲人 癫痫 帕金森 痴呆 阿尔茨 重病 大病 "
    "慢性病 患病 患有 身患 手术 住院 病故 病重 因病 病退 怀孕 孕妇 流产 不孕 化疗 放疗 失能 卧床 白内障 "
    "尘肺 狼疮 血友病 骨折 自闭 唐氏 先天性 哮喘 "
    "肺气肿 肺病 甲亢 类风湿 痛风 梅毒 戒毒 吸毒 重疾 绝症 病情 病史 确诊 胃病 小学 中学 初中 高中 幼儿 "
    "学校 职中 附小 附中 一中 二中 三中 实小 完小 "
    "孤儿 困境儿童 留守儿童 无人抚养 未成年 辍学 婴 新生儿 服刑 HIV TEL tel Tel ASSPORT assport "
)
# Markup is full of Latin letters: as branches of the pattern these words would slow it to a quarter.
_LATIN = tuple(word for word in _WORDS.split() if word.isascii())
# The start of a licence plate. A branch for each character keeps the search as fast as that for the words.
_PLATES = "|".join(f"{province} ?[A-Za-z]" for province in PLATE_PROVINCES)
_WORD = lazy_regex(
    "|".join(
        (
            by_rare_char([word for word in _WORDS.split() if word not in _LATIN]),
            "岁(?![以及至到~-])",
            _PLATES,
        )
    )
)
# × may mask a digit, except between a unit and a number, as in 元×3. A dash may part stars from their digits.
_MASKS = r"×(?!(?<=[一-鿿]×)\d)|\*(?:\W\d|(?<=\d\W\*))"
_LABEL_OR_MASK = lazy_regex(f"{by_rare_char(_LABELS.split())}|{_MASKS}|{_PLATES}")
# Digits and symbols of other scripts, by first UTF-8 byte; a script that no clerk uses matches as a whole.
# Bytes are given as numbers, which Python looks for ten times as fast.
_RARE_LEAD_BYTES = (0xCD, 0xCE, 0xCF, 0xD0, 0xD1, 0xD9, 0xDB, 0xE0, 0xE1, 0xF0)
# Each pattern comes with its first byte, whose absence rules out most texts.
_ODD_BYTES = (
    (
        0xEF,
        re.compile(
            rb"\xef(?:\xbc[\x82\x87\x8a\x90-\x99\xa1-\xba]|\xbd[\x81-\x9a\xa5]|\xbb\xbf|\xb8[\x8e\x8f]|\xb9[\x98\xa3])"
        ),
    ),
    (
        0xE2,
        re.compile(
            rb"\xe2(?:\x80[\x80-\x8f\xa2\xa7\xaf\xbb]|[\x81-\x83\x85\x88\x8b\x91-\x98\x9a\x9c-\x9e\xa0\xac])"
        ),
    ),
    (0xC2, re.compile(rb"\xc2[\xad\xb2\xb3\xb9]")),
    (0xE3, re.compile(rb"\xe3\x83\xbb")),
)


def _byte_class_table(unchanged: bytes) -> bytes:
    """Return a table that maps each byte outside ``unchanged`` to its class, such as 0 for a digit."""
    table = bytearray(b"~" * 256)
    table[48:58] = b"0" * 10
    for code in b"xX":
        table[code] = ord("X")
    for code in b",;\t|\n\x1f":
        table[code] = ord(",")
    for code in unchanged:
        table[code] = code
    return bytes(table)


# A text is searched twice: as written, with commas between cells, and with all separators of a number
# deleted. Deleting the bytes of rare dashes and spaces damages other characters, which only lengthens runs.
_AS_WRITTEN = _byte_class_table(b".*-")
_QUOTES = b" \"'\r"
_WITHOUT_SEPARATORS = _byte_class_table(b"").replace(b"X", b"0")
_SEPARATORS = b" \t-._/\\()+\r" + bytes.fromhex(
    "80 88 89 8b 8c 8d 8e 8f 90 91 92 93 94 95 a0 b7 bb bc bf c2 e2 e3 ef"
)
# In these patterns, 0 stands for any digit. This one is six digits that are not followed by decimals.
_LONG_RUN = re.compile(rb"000000(?!0{0,3}\.)")
# The second pattern also matches a number in four cells of four digits.
_SPLIT_NUMBERS = (b"000-0000", b"000,0000,0000")
_STAR_MASKS = (b"0**", b"**0", b"0*0")
_X_MASKS = (b"0XX", b"XX0")
_STAR, _LETTER_X = b"*X"


def may_match(text: str) -> bool:
    """Return whether ``text`` may hold personal data that has no mask, however it is split into cells."""
    return _WORD.search(text) is not None or "×" in text or _may_hold_number(text)


def may_block(text: str) -> bool:
    """Return whether the detectors may find an error in ``text``: every error is a number."""
    return _LABEL_OR_MASK.search(text) is not None or _may_hold_number(text)


def _may_hold_number(text: str) -> bool:
    raw = text.encode("utf-8", "surrogatepass")
    return _has_latin_word(text) or (not text.isascii() and _has_odd_chars(raw)) or _has_number(raw)


def _has_latin_word(text: str) -> bool:
    # One letter is found much faster than a word, and most of these begin with a capital, which is rare.
    return any(word[0] in text and word in text for word in _LATIN)


def _has_odd_chars(raw: bytes) -> bool:
    if any(map(raw.__contains__, _RARE_LEAD_BYTES)):
        return True
    return any(first in raw and odd.search(raw) for first, odd in _ODD_BYTES)


def _has_number(raw: bytes) -> bool:
    written = raw.translate(_AS_WRITTEN, _QUOTES)
    if b"000000" in written and _LONG_RUN.search(written):
        return True
    if any(map(written.__contains__, _SPLIT_NUMBERS)):
        return True
    if b"0000000000" in raw.translate(_WITHOUT_SEPARATORS, _SEPARATORS):
        return True
    if _STAR in written and any(stars in written for stars in _STAR_MASKS):
        return True
    # Searching for one byte is much faster than searching for three.
    return _LETTER_X in written and any(x_mask in written for x_mask in _X_MASKS)


def is_suspicious(text: str) -> bool:
    """Return whether :func:`detect` or :class:`MaskStyles` can find anything in any part of ``text``.

    Meant for a whole file: when the answer is false, its cells need no scan.
    """
    return "*" in text or may_match(text) or may_need_mask(text)
