"""Characters: draws the tables that search and the comparison of names need, from OpenCC and pypinyin.

``python -m tests.characters`` writes them. They are shipped, so that neither library is needed to build
a site; a test says that they are current.
"""

from __future__ import annotations

from pathlib import Path

ROOT = Path(__file__).parents[1]
TRADITIONAL = ROOT / "generator/render/mkdocs/theme/assets/traditional.js"
IN_NAMES = ROOT / "generator/read/formats/cells/traditional.txt"
SYLLABLES = ROOT / "generator/core/names/pinyin.txt"
# Characters of place names that GB 2312 lacks.
PLACES = (
    "塆垟塅塝坜垅堽埇岽峁崀溇漖磜磡箐簕苳埗墈塱圐圙峃嵝崾岘汫浛滧湴漈瀼甪畲碶磙禤稔笪箬篢苴荥莒葑蔀蓥藠袁"
)


def _is_in(character: str, code: str) -> bool:
    try:
        character.encode(code)
    except UnicodeEncodeError:
        return False
    return True


def _pairs() -> list[tuple[str, str]]:
    import opencc

    simplify = opencc.OpenCC("t2s").convert
    pairs = [(mark, simplify(mark)) for mark in map(chr, range(0x3400, 0xA000))]
    return [(old, new) for old, new in pairs if old != new and len(new) == 1 and _is_in(new, "gbk")]


def draw_in_names() -> str:
    """Return a line of the characters that are only traditional, and one of their simplified ones."""
    pairs = [(old, new) for old, new in _pairs() if not _is_in(old, "gb2312")]
    return "".join("".join(line) + "\n" for line in zip(*pairs, strict=True))


def draw_traditional() -> str:
    """Return the script that names each traditional character and, in the same order, its simplified one."""
    pairs = _pairs()
    return (
        "/* Traditional characters and the simplified ones that they are found by; drawn from OpenCC"
        " (Apache-2.0). */\n"
        f'window.cunwuTraditional = ["{"".join(old for old, _new in pairs)}",\n'
        f'  "{"".join(new for _old, new in pairs)}"];\n'
    )


def draw_syllables() -> str:
    """Return the characters of each syllable, a line for each."""
    from pypinyin import Style, pinyin

    common = [mark for mark in map(chr, range(0x4E00, 0xA000)) if _is_in(mark, "gb2312")]
    table: dict[str, list[str]] = {}
    for mark in sorted({*common, *PLACES}):
        readings = pinyin(mark, style=Style.NORMAL, heteronym=True, errors="ignore")[0]
        for place, syllable in enumerate(dict.fromkeys(readings)):
            table.setdefault(f"'{syllable}" if place else syllable, []).append(mark)
    return "".join(
        f"{name}{''.join(table[name])}\n" for name in sorted(table, key=lambda name: name.strip("'"))
    )


if __name__ == "__main__":
    for path, text in (
        (TRADITIONAL, draw_traditional()),
        (IN_NAMES, draw_in_names()),
        (SYLLABLES, draw_syllables()),
    ):
        path.write_text(text, encoding="utf-8")
        print(f"{path.relative_to(ROOT)}: {len(text.encode())} bytes")
