"""Parses and checks the answers that ``cunwu init`` asks for."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from generator.core.config.translations import USUAL_TITLE, in_english
from generator.core.language import WordedError, _
from generator.core.language.languages import ENGLISH, SOURCE
from generator.core.language.translate import LazyMessage
from generator.core.names.pinyin import typed
from generator.read.folders.find_files import COUNTY, RESERVED_SLUGS

_DIGITS = 12
FOLDER = re.compile(r"[a-z0-9][a-z0-9-]{0,39}")
# A township's name, followed by its kind: subdistrict (街道), town (镇) or township (乡).
_KINDS = re.compile(r"(.+?)(?:街道办事处|街道|民族乡|镇|乡)")
# Characters that are pronounced differently in place names than in running text: 长滩 is changtan.
_IN_PLACE_NAMES = str.maketrans(
    {"长": "chang", "厦": "xia", "都": "du", "什": "shi", "重": "chong", "咀": "zui", "曾": "zeng"}
)
# Provinces whose own due dates ship, by the first two digits of a division code.
_PROFILES = {"31": "shanghai", "33": "zhejiang", "37": "shandong", "50": "chongqing"}
# Apostrophes and accents, which do not end a word.
_UNSPOKEN = re.compile(r"['’\u0300-\u036f]")
_CHINESE = re.compile(r"[\u4e00-\u9fff]")


class AnswerError(WordedError):
    """What is wrong with an answer, in words for the person who gave it."""


class TownshipAnswer(NamedTuple):
    """A township: its name, its 12-digit code and its folder, which is also its address."""

    name: str
    code: str
    folder: str


class VillageAnswer(NamedTuple):
    """A village or community: ``township`` is its township's folder, ``slug`` its own and its address."""

    name: str
    code: str
    kind: str
    township: str
    slug: str
    households: int | None = None


class CountyAnswers(NamedTuple):
    """What a county's repository starts with; ``start`` is the first day from which periods are owed."""

    code: str
    name: str
    townships: tuple[TownshipAnswer, ...]
    start: date
    villages: tuple[VillageAnswer, ...] = ()
    language: str = SOURCE

    @property
    def is_kept_in_english(self) -> bool:
        """Return whether the title and comments are English; with a Chinese name, they stay Chinese."""
        return self.language == ENGLISH and not _CHINESE.search(self.name)

    @property
    def title(self) -> str:
        """Return the portal's title."""
        title = in_english(LazyMessage(USUAL_TITLE)) if self.is_kept_in_english else USUAL_TITLE
        return title.format(county=self.name)

    @property
    def profile(self) -> str:
        """Return the profile of the county's province, "" where none ships."""
        return _PROFILES.get(self.code[:2], "")


def county_code(text: str) -> str:
    """Return the 12-digit code of a county, which may be given by its first six; raises AnswerError."""
    code = text.strip()
    if not code.isascii() or not code.isdigit() or len(code) not in (6, _DIGITS):
        raise AnswerError(_("A county's division code is 6 or 12 digits, for example 999900"))
    code = code.ljust(_DIGITS, "0")
    if code[6:].strip("0"):
        raise AnswerError(_("The last 6 digits of a county's division code should all be 0"))
    return code


def township_answer(text: str, county: str, known: Iterable[TownshipAnswer]) -> TownshipAnswer:
    """Return the township written NAME=CODE or NAME=CODE=FOLDER; raises AnswerError.

    The code may be given by its first nine digits, the folder is else spelled from the name.
    """
    name, _equals, rest = (part.strip() for part in text.partition("="))
    code, _equals, folder = (part.strip() for part in rest.partition("="))
    taken = tuple(known)
    if not name or not code.isascii() or not code.isdigit() or len(code) not in (9, _DIGITS):
        raise AnswerError(
            _("Write a township as “Qingxi=999901000000”: name, equals sign, 9- or 12-digit division code")
        )
    code = code.ljust(_DIGITS, "0")
    # The first six digits of a code name the county, and the first four its city.
    if code[:6] != county[:6] and code[:4] != county[:4]:
        raise AnswerError(
            _(
                "The code {code} of “{name}” does not belong to this county: "
                "its first digits differ from the county's code"
            ).format(name=name, code=code)
        )
    if any(name == other.name or code == other.code for other in taken):
        raise AnswerError(_("“{name}” or its code has been given already").format(name=name))
    folder = folder or unused_folder(township_folder(name), {other.folder for other in taken})
    if not FOLDER.fullmatch(folder) or folder in RESERVED_SLUGS or folder.startswith(COUNTY):
        raise AnswerError(
            _(
                "“{folder}” cannot be a folder name: "
                "use lower-case letters, digits and hyphens, for example qingxi"
            ).format(folder=folder)
        )
    if any(folder == other.folder for other in taken):
        raise AnswerError(_("The folder {folder} has been given to another township").format(folder=folder))
    return TownshipAnswer(name, code, folder)


def township_folder(name: str) -> str:
    """Return how a township's name is spelled as a folder: 清溪镇 is qingxi."""
    match = _KINDS.fullmatch(name)
    return spelled(match[1] if match else name)


def spelled(name: str) -> str:
    """Return a name in pinyin, as an address may hold it. Hyphens keep the words of a Latin name apart."""
    decomposed = unicodedata.normalize("NFKD", name.translate(_IN_PLACE_NAMES))
    words = _UNSPOKEN.sub("", decomposed).split()
    joiner = "" if _CHINESE.search(name) else "-"
    letters = joiner.join(typed(word).partition(" ")[0] for word in words)
    return re.sub(r"[^a-z0-9]+", "-", letters).strip("-")[:40]


def unused_folder(folder: str, taken: set[str]) -> str:
    """Return ``folder``, with a number behind it if it is taken."""
    number = 2
    free = folder
    while free in taken or free in RESERVED_SLUGS:
        free = f"{folder}-{number}"
        number += 1
    return free
