"""Decodes commit messages and author names, even if git was given the wrong encoding."""

from __future__ import annotations

import re
from contextlib import suppress

_BOM = "\ufeff"
_LATIN = re.compile("[\x80-\xff]")
# The rows of GB2312 that hold punctuation, and the 3,755 characters that people write most.
_COMMON_ROWS = (*range(0xA1, 0xA4), *range(0xB0, 0xD8))
# The characters that records use most: of two plausible readings, the one with more of them wins.
_FREQUENT = frozenset(
    "：，。、（）“”；村的会公委人日一有员期开组民行不收选体务数记和名上结项用集里个表出没事成到号在年月"
    "票写工金议办是费了居请条银代多社资少文次支入发经第这已元户补过计十单哪分报合本政以提三主目应示县件部"
    "账每中助同任二改举明镇定余监投对理核转或说要督贴额水现共益么财标区地类内当来面网服织时小编布电作加登"
    "款栏什份清法别生通管保审业笔位格决点看大职备后换由实届干其码意交设据完谁列能程站得可五自存容各方下老"
    "农再还参称准只石产按张级范前序机心未新他放处承家修正字六录养算度动包运果问末护查长进价全利回青之些做"
    "四题证书原页样权规半候信整院建协天门头落付接积去两另施台者间误配起初库更止息租案钱先道几重总环场步酬"
    "注物划签至子推季联型调卫为府局维怎满周境志与于照约所受量手评送制托效置使口复就林夹也及党填找都从删等"
    "立营河检最式基告打姓免留印平七给捐无见专路除溪情救负取债防知学变把八源近仓着况九比女统相值并限装预始"
)
_FREQUENT_BONUS = 2
_COMMON_COST = 4
_RARE_COST = 12
_INVALID_COST = 1000
# At least half of the characters must be usual ones.
_MAX_MEAN_COST = (_COMMON_COST + _RARE_COST) / 2


def decode_git_text(content: bytes) -> str:
    """Decode a message or a name from git's output.

    Editors and consoles write GBK where git expects UTF-8. Lines that git or other tools added may still be
    UTF-8, so each line is decoded separately.
    """
    try:
        text = content.decode("utf-8")
    except UnicodeDecodeError:
        text = "\n".join(map(_decode_line, content.split(b"\n")))
    if _LATIN.search(text):
        text = "\n".join(map(_restored, text.split("\n")))
    return text.removeprefix(_BOM)


def undo_conversion(text: str, encoding: str) -> str:
    """Undo git's wrong conversion of ``text`` from the ``encoding`` that its commit names ("" for none).

    Git garbles the text if ``i18n.commitEncoding`` says GBK while the console wrote UTF-8.
    """
    if encoding:
        with suppress(UnicodeError, LookupError):
            written = text.encode(encoding).decode("utf-8")
            if _is_chinese(written):
                return written
    return text


def _decode_line(line: bytes) -> str:
    with suppress(UnicodeDecodeError):
        text = line.decode("utf-8")
        if text.isascii() or _is_chinese(text):
            return text
    try:
        return line.decode("gb18030")
    except UnicodeDecodeError:
        return line.decode("utf-8", "replace")


def _is_chinese(text: str) -> bool:
    # Two GBK bytes may pass for a UTF-8 character, but three hardly ever for a Chinese one.
    return any("\u3000" <= character <= "\uffee" for character in text)


def _restored(line: str) -> str:
    """Return the GBK text that ``git commit`` garbled into ``line``, or the line itself if it is intact.

    Git converts invalid UTF-8 byte by byte as Latin-1, with a warning, but leaves byte pairs that happen to
    be valid UTF-8. The stored line does not show which pairs those were, so the most plausible reading wins.
    """
    latin = len(_LATIN.findall(line))
    if latin <= sum(map(_is_chinese, line)):
        return line
    # Each reading's cost (implausibility) and text, by the lead byte that still lacks its second byte.
    readings: dict[bytes, tuple[int, str]] = {b"": (0, "")}
    for character in line:
        written = [character.encode()] + ([character.encode("latin-1")] if _LATIN.match(character) else [])
        longer: dict[bytes, tuple[int, str]] = {}
        for lead_byte, (cost, text) in readings.items():
            for content in written:
                more, added, rest = _read_pairs(lead_byte + content)
                reading = (cost + added, text + more)
                longer[rest] = min(longer.get(rest, reading), reading)
        readings = longer
    cost, text = readings.get(b"", (_INVALID_COST, line))
    count = sum(not character.isascii() for character in text)
    # Two characters must have merged into one somewhere: José is not GBK.
    return text if len(text) < len(line) and cost <= _MAX_MEAN_COST * count else line


def _read_pairs(content: bytes) -> tuple[str, int, bytes]:
    """Return the characters of GBK in ``content``, their cost, and the byte that is left over."""
    text = ""
    cost = 0
    while len(content) > 1 or (content and content.isascii()):
        size = 1 if content[:1].isascii() else 2
        pair, content = content[:size], content[size:]
        text += pair.decode("gb18030", "replace")
        if size == 2:
            is_usual = pair[0] in _COMMON_ROWS and pair[1] > 0xA0
            cost += _COMMON_COST if is_usual else _RARE_COST
            cost -= _FREQUENT_BONUS if text[-1] in _FREQUENT else 0
            cost += _INVALID_COST if "\ufffd" in text[-2:] else 0
    return text, cost, content
