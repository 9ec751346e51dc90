"""What every Atom feed must satisfy."""

from __future__ import annotations

import re
from datetime import datetime
from urllib.parse import urljoin, urlsplit
from xml.etree import ElementTree

from generator.core.config.settings import load_settings
from generator.core.values.site import File
from tests.support.chinese_sample import chinese_sample

ATOM = "{http://www.w3.org/2005/Atom}"
BASE = "{http://www.w3.org/XML/1998/namespace}base"
ONCE = {"id", "title", "updated", "subtitle", "published", "summary"}
HOST = f"{load_settings(chinese_sample()).site_url.rstrip('/') or 'https://host.invalid'}/"


def held_to_the_rules(file: File, host: str = HOST) -> list[ElementTree.Element]:
    """Assert what RFC 4287 asks of every feed; return its entries."""
    assert file.content.startswith(b'<?xml version="1.0" encoding="utf-8"?>\n')
    root = ElementTree.fromstring(file.content)
    assert root.tag == f"{ATOM}feed"
    base = urljoin(host + file.path, root.attrib[BASE])
    entries = root.findall(f"{ATOM}entry")
    for element in (root, *entries):
        names = [child.tag.removeprefix(ATOM) for child in element]
        assert {"id", "title", "updated"} <= set(names)
        assert [name for name in names if name in ONCE and names.count(name) > 1] == []
        address = urlsplit(element.findtext(f"{ATOM}id", ""))
        assert address.scheme == "tag"
        assert re.fullmatch(r"[\w.,:/-]+", address.path)
        for name in ("updated", "published"):
            text = element.findtext(f"{ATOM}{name}")
            if text is not None:
                assert datetime.fromisoformat(text).utcoffset() is not None
        links = [link.attrib for link in element.findall(f"{ATOM}link")]
        pairs = [(link["rel"], link.get("type")) for link in links]
        assert len(set(pairs)) == len(pairs)
        assert "alternate" in [link["rel"] for link in links]
    assert root.findtext(f"{ATOM}author/{ATOM}name")
    self_link = next(
        link.attrib["href"] for link in root.findall(f"{ATOM}link") if link.attrib["rel"] == "self"
    )
    assert urljoin(base, self_link) == host + file.path
    ids = [entry.findtext(f"{ATOM}id") for entry in entries]
    assert len(set(ids)) == len(ids)
    updated = [entry.findtext(f"{ATOM}updated", "") for entry in entries]
    assert updated == sorted(updated, reverse=True)
    assert not updated or root.findtext(f"{ATOM}updated") == updated[0]
    return entries
