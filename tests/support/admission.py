"""Asks the rules of the public repository about a file, without a repository."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache

from generator.privacy.scan.admission.admit_file import Admission, Objection
from generator.privacy.scan.admission.county_layout import CountyLayout
from tests.support.sample import ROOT

VILLAGE = "content/qingxi/qingshi"


def admission_of(setup: Mapping[str, bytes]) -> Admission:
    """Return the rules of a county that has only these settings and schemas."""
    return Admission(CountyLayout(setup.items()), lambda path: setup.get(path, b""), setup.keys)


def objections(path: str, content: str | bytes, files: Mapping[str, str] | None = None) -> list[Objection]:
    """Return why a file is refused in a county that has the shipped schemas, and further ``files``."""
    stored = {name: text.encode() for name, text in (files or {}).items()}
    stored[path] = content.encode() if isinstance(content, str) else content
    admission = Admission(_layout(), lambda name: stored.get(name, b""), stored.keys)
    return admission.objections(path, stored[path])


def kinds(path: str, content: str | bytes, files: Mapping[str, str] | None = None) -> list[str]:
    return [objection.kind for objection in objections(path, content, files)]


@cache
def _layout() -> CountyLayout:
    schemas = (*ROOT.glob("schemas/*.yaml"), *ROOT.glob("schemas/vocabulary/*.yaml"))
    setup = [(path.relative_to(ROOT).as_posix(), path.read_bytes()) for path in schemas]
    return CountyLayout([("site_config/county.yaml", b""), *setup])
