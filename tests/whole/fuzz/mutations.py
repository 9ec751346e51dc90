"""Changes an input so that it mostly stays well-formed XML: random bytes would stop at the parser."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from random import Random

from tests.whole.fuzz.seeds import FORMATS
from tests.whole.fuzz.targets import ZIP, archive_of, joined, parted

MutateBytes = Callable[[bytes], bytes]

_ATTRIBUTE, _TEXT = re.compile(rb'(?<==")[^"<]*(?=")'), re.compile(rb"(?<=>)[^<>]+(?=<)")
_NAMED_ATTRIBUTE = re.compile(rb' [\w:-]+="[^"<]*"')
_TAG = re.compile(rb"<(/?)[\w:-]+[^<>]*?(/?)>")
_EDGES = [
    text.encode()
    for text in (
        *(
            "",
            "0",
            "-1",
            "1",
            "2",
            "64",
            "9999",
            "16384",
            "1048577",
            "4294967295",
            "9" * 19,
            "9" * 5000,
            "-999999",
        ),
        *("1e308", "-1e15", "1e-320", "1E999999", "nan", "inf", "0.5", "2958466", "²", "１２", " 1", "1_0"),
        *(
            "A0",
            "A1",
            "a1",
            "Z9",
            "XFD1",
            "A1048576",
            "ZZZ9999999",
            "B2:A1",
            "A1:XFD1048576",
            "Z9:Z99",
            "$A$1",
        ),
        *("s", "n", "e", "d", "b", "str", "inlineStr", "true", "0000-00-00", "99999-01-01", "../x", "/"),
    )
]
_TIMES = (2, 3, 70, 130, 250, 500, 2000)


def _elements(xml: bytes) -> list[tuple[int, int, int, int]]:
    """Return where each element starts, where its content starts and ends, and where it ends."""
    elements, opened = [], []
    for tag in _TAG.finditer(xml):
        if tag[2]:
            elements.append((tag.start(), tag.end(), tag.end(), tag.end()))
        elif not tag[1]:
            opened.append(tag)
        elif opened:
            elements.append((*opened.pop().span(), *tag.span()))
    return elements


def mutated_text(text: bytes, draw: Random, mutate_bytes: MutateBytes) -> bytes:
    """Return a text with other bytes, or with a piece of itself or of a number format repeated."""
    if draw.random() < 0.7:
        return mutate_bytes(text)
    source = text if text and draw.random() < 0.5 else draw.choice(FORMATS).encode()
    start, place = draw.randrange(len(source)), draw.randint(0, len(text))
    return (
        text[:place]
        + source[start : start + draw.choice((1, 1, 2, 9))] * draw.choice((1, 30, *_TIMES))
        + text[place:]
    )


def _with_other_value(xml: bytes, draw: Random, mutate_bytes: MutateBytes) -> bytes:
    values = list(draw.choice((_ATTRIBUTE, _ATTRIBUTE, _TEXT)).finditer(xml))
    if not values:
        return xml
    old, way = draw.choice(values), draw.random()
    if way < 0.6:
        new = draw.choice(_EDGES) if way < 0.5 else draw.choice(values)[0]
    else:
        new = mutated_text(old[0], draw, mutate_bytes).decode(errors="ignore").encode()
        new = re.sub(rb"[\0-\x1f<]|&(?![#\w]+;)", b"", new).replace(b'"', b"&quot;")
    return xml[: old.start()] + new + xml[old.end() :]


def _with_other_attribute(xml: bytes, draw: Random, donor: bytes) -> bytes:
    present, offered = list(_NAMED_ATTRIBUTE.finditer(xml)), _NAMED_ATTRIBUTE.findall(donor)
    if not present or not offered:
        return xml
    old = draw.choice(present)
    return xml[: old.start()] + draw.choice((b"", old[0] + draw.choice(offered))) + xml[old.end() :]


def _with_other_element(xml: bytes, draw: Random, donor: bytes) -> bytes:
    present, offered = _elements(xml), _elements(donor)
    if not present or not offered:
        return xml
    (start, first, last, end), (begin, *_content, stop) = draw.choice(present), draw.choice(offered)
    opening, content, closing, times = xml[start:first], xml[first:last], xml[last:end], draw.choice(_TIMES)
    variants = (
        b"",
        content,
        xml[start:end] * times,
        opening * times + content + closing * times,
        opening + donor[begin:stop] + content + closing,
        opening + content + donor[begin:stop] + closing,
    )
    return xml[:start] + draw.choice(variants) + xml[end:]


def mutated_archive(data: bytes, draw: Random, mutate_bytes: MutateBytes, seeds: Sequence[bytes]) -> bytes:
    """Return ``data`` with a member changed or gone, or as a zip file with other bytes."""
    members = {} if data.startswith(ZIP) else parted(data)
    if not members and draw.random() < 0.7:
        members = parted(draw.choice(seeds))
    if not members or draw.random() < 0.02:
        return mutate_bytes(archive_of(data))
    # The rows lie in few members, and most of the reading with them.
    (name,) = draw.choices(
        list(members), [8 if re.search("sheet1|content|document", member) else 1 for member in members]
    )
    xml, way = members[name], draw.random()
    donor = parted(draw.choice(seeds)).get(name, xml)
    if way < 0.5:
        members[name] = _with_other_value(xml, draw, mutate_bytes)
    elif way < 0.62:
        members[name] = _with_other_attribute(xml, draw, donor)
    elif way < 0.94:
        members[name] = _with_other_element(xml, draw, donor)
    elif way < 0.99:
        members[name] = mutate_bytes(xml).replace(b"\0", b"")
    else:
        del members[name]
    return joined(members)
