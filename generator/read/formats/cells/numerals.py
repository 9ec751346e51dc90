"""Reads and writes Chinese numerals, plain (一千二百) and as on cheques (壹仟贰佰)."""

from __future__ import annotations

from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex

# Kind "1" is plain and kind "2" is as on cheques, as in a spreadsheet's formats DBNum1 and DBNum2.
_DIGITS = {"1": "〇一二三四五六七八九", "2": "零壹贰叁肆伍陆柒捌玖"}
_UNITS = {"1": ("", "十", "百", "千"), "2": ("", "拾", "佰", "仟")}
_SECTIONS = ("", "万", "亿", "万亿")
_VALUES = {
    character: value
    for value, characters in enumerate(
        ("壹一", "贰二两貳", "叁三參", "肆四", "伍五", "陆六陸", "柒七", "捌八", "玖九"), 1
    )
    for character in characters
}
_DIGIT = "".join(_VALUES)
# Prefixes that do not change a sum: 人民币（大写）：
_PREFIX = lazy_regex("^(?:人民币|大写|[（）(): ：￥¥])+")
_VARIANTS = str.maketrans("圆圓萬億正〇", "元元万亿整零")
# Below 万; 拾元 is written for ten, without 壹.
_SECTION = lazy_regex(f"(?:([{_DIGIT}])[仟千])?(?:([{_DIGIT}])[佰百])?(?:([{_DIGIT}]?)[拾十])?([{_DIGIT}])?")
_CENTS = lazy_regex(f"零?(?:([{_DIGIT}零])角)?零?(?:([{_DIGIT}零])分)?零?")
# Digits and Chinese numerals with their signs, be they money or not: the unit may stand anywhere.
_NUMERAL = r"[\d〇零一二两三四五六七八九十廿卅百千万亿半壹贰叁肆伍陆柒捌玖拾佰仟貳參陸兩萬億]"
ANY_FIGURE = lazy_regex(rf"[-+−–—‐‑负負△▲(¥ ]{{0,4}}\.?{_NUMERAL}+(?:[.,点]{_NUMERAL}+)*[%‰]?")


def chinese_digits(text: str, kind: str) -> str:
    """Return ``text`` with its digits as characters, of ``kind`` 1 (plain) or 2 (as on cheques)."""
    return text.translate(str.maketrans("0123456789", _DIGITS[kind]))


def chinese_number(number: Decimal, kind: str) -> str:
    """Return a number that is not negative with its tens, hundreds and thousands written out."""
    whole, _point, fraction = f"{number.normalize():f}".partition(".")
    zero = _DIGITS[kind][0]
    groups = [whole[max(0, end - 4) : end] for end in range(len(whole), 0, -4)]
    parts: list[str] = []
    for index, group in reversed(list(enumerate(groups))):
        written = _group(group, kind)
        if written:
            gap = zero if parts and group.startswith("0") else ""
            parts.append(f"{gap}{written}{_SECTIONS[index]}")
    text = "".join(parts) or zero
    return f"{text}.{chinese_digits(fraction, kind)}" if fraction else text


def _group(digits: str, kind: str) -> str:
    """Return up to four digits with their units, a gap among them as one zero."""
    text = ""
    is_gap = False
    for index, digit in enumerate(digits):
        if digit == "0":
            is_gap = bool(text)
            continue
        text += (_DIGITS[kind][0] if is_gap else "") + _DIGITS[kind][int(digit)]
        text += _UNITS[kind][len(digits) - index - 1]
        is_gap = False
    return text


def read_sum(text: str) -> Decimal | None:
    """Return the sum in 元 that ``text`` writes out, or None when it is not one.

    A missing 零 (zero) is accepted, but digits or units in the wrong order are not.
    """
    text = _PREFIX.sub("", text).strip(" ）)").translate(_VARIANTS).removesuffix("整")
    is_negative = text.startswith("负")
    text = text.removeprefix("负")
    whole, character, rest = text.rpartition("元")
    yuan = _whole(whole) if character else 0
    cents = _cents(rest)
    if yuan is None or cents is None or not (character or rest.strip("零")):
        return None
    amount = Decimal(yuan) + Decimal(cents) / 100
    return -amount if is_negative else amount


def _whole(text: str) -> int | None:
    """Return the whole number that ``text`` writes out: sections before 亿, before 万, and below."""
    written = text.replace("零", "")
    if not written:
        return 0 if text else None
    total = 0
    for character, multiplier in (("亿", 10**8), ("万", 10**4), ("", 1)):
        part, separator, rest = written.partition(character) if character else (written, "", "")
        if character and not separator:
            continue
        # The last section may be empty (壹万元); a section before 万 or 亿 may not (万元).
        section = _section(part)
        if section is None or (character and not section):
            return None
        total += section * multiplier
        written = rest
    return total


def _section(text: str) -> int | None:
    match = _SECTION.fullmatch(text)
    if match is None:
        return None
    thousands, hundreds, tens, ones = match.groups()
    ten = 0 if tens is None else _VALUES.get(tens, 1)
    return 1000 * _value(thousands) + 100 * _value(hundreds) + 10 * ten + _value(ones)


def _cents(text: str) -> int | None:
    match = _CENTS.fullmatch(text)
    return None if match is None else 10 * _value(match[1]) + _value(match[2])


def _value(digit: str | None) -> int:
    return _VALUES.get(digit or "零", 0)
