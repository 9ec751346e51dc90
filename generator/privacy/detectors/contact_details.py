"""Detects e-mail addresses, WeChat IDs, IBANs and foreign phone numbers."""

from __future__ import annotations

import re
import string
from collections.abc import Iterator

from generator.core.system.lazy_regex import lazy_regex
from generator.privacy.detectors.check_digits import is_landline, is_mobile
from generator.privacy.detectors.english.words import distinct_words, listed
from generator.privacy.detectors.normalise import normalise
from generator.privacy.leaks import ACCOUNT, CONTACT, Match, warning

_LOCAL = "[A-Z0-9._%+-]"
_EMAIL = lazy_regex(rf"(?<!{_LOCAL}){_LOCAL}{{1,64}}+@(?:[A-Z0-9-]{{1,63}}+\.){{1,8}}[A-Z]{{2,24}}+(?![0-9])")
# Domains that receive no mail.
_NO_DOMAINS = frozenset(("INVALID", "LOCAL", "LOCALHOST", "SERVICE"))
# An address in the name of a file is followed by the file's suffix, and logo@2x.png is not an address.
_SUFFIX = lazy_regex(r"(?:\.(?:PNG|JPE?G|GIF|SVG|WEBP|JS|CSS|CSV|YA?ML|TXT|XLSX?|PDF)){1,2}\Z")
# A login before a host's name, as in ssh://git@host/path and deploy@host:/srv/site.
_LOGIN_BEFORE = lazy_regex(r"://(?:[^\s/]*:)?$")
_PATH_AFTER = lazy_regex(r":(?:/|~|[A-Z0-9_.-]+(?:/|\.GIT))")
_LONGEST_LOGIN = 80

_WECHAT_WORDS = ("wechat", "weixin", "wx", "vx")
_WECHAT_LABEL = f"微信|(?<![A-Z])(?:{'|'.join(_WECHAT_WORDS).upper()})(?![A-Z])"
_WECHAT_ID = r"(?P<id>[A-Z][A-Z0-9_-]{5,27}+)(?![A-Z0-9@]|\.(?:COM|CN|NET|ORG)|://)"
_AFTER_LABEL = r"[ :=\"'“「(号是为]|[账帐]号|号码|联系|(?:ID|IS|AT|ACCOUNT|HANDLE|USERNAME)(?![A-Z])"
_WECHAT = lazy_regex(
    rf"(?:{_WECHAT_LABEL})(?>(?:{_AFTER_LABEL}){{0,8}}){_WECHAT_ID}"
    r"|(?<![A-Z])(?=WXID_)(?P<generated>[A-Z0-9_]{8,32})"
)
_WECHAT_HEADING = lazy_regex(rf"(?:{_WECHAT_LABEL})[ _]?(?:号码?|[账帐]号|ID)?")
_WECHAT_CELL = lazy_regex(_WECHAT_ID)

_IBAN_START = lazy_regex("(?<![A-Z0-9])[A-Z]{2}[0-9]{2}")
# The countries by the length of their IBANs. A contract's number passes the check digits once in 97 times.
_IBAN_COUNTRIES = {
    15: "NO",
    16: "BE",
    18: "DK FI FO GL NL SD",
    19: "MK SI",
    20: "AT BA EE KZ LT LU MN XK",
    21: "CH HR LI LV",
    22: "BG BH CR DE GB GE IE ME RS VA",
    23: "AE GI IL IQ OM TL",
    24: "AD CZ ES MD PK RO SA SE SK TN VG",
    25: "LY PT ST",
    26: "IS TR",
    27: "FR GR IT MC MR SM",
    28: "AL AZ BY CY DO GT HU LB PL SV",
    29: "BR EG PS QA UA",
    30: "JO KW MU",
    31: "MT SC",
    32: "LC",
    33: "RU",
}
_IBAN_LENGTHS = {code: length for length, codes in _IBAN_COUNTRIES.items() for code in codes.split()}
_LABELLED_IBAN = lazy_regex(r"[A-Z]{2}[0-9]{2}(?:[ -]?[A-Z]{4})?(?:[ -]?[0-9]){10,30}")
_IBAN_LABEL_DISTANCE = 12

_GROUPS = r"(?>(?:[ .-]?(?:\([0-9]{1,4}\)|[0-9])){7,15})"
_PHONE = lazy_regex(
    r"(?<![0-9A-Z.+/-])(?:"
    # With the code of a country.
    rf"(?P<abroad>\(?\+[1-9][0-9]{{0,2}}\)?{_GROUPS}|00[1-9][0-9]{{0,2}}[ -]{_GROUPS})"
    # As North America writes its numbers, and as most other countries do.
    r"|(?P<national>(?:1[ .-])?(?:\([2-9][0-9]{2}\) ?|[2-9][0-9]{2}[.-])[0-9]{3}[.-][0-9]{4}"
    r"|\(?0[1-9][0-9]{0,3}\)?(?>(?: [0-9]{2,8}+){1,4}))"
    r")(?![0-9A-Z]|[.,-][0-9])"
    r"|(?<![A-Z])(?:PHONE|TELEPHONE|TEL|MOBILE|CELL|CALL|WHATSAPP)(?:[ :.]|NUMBER|NO|IS|ON|AT|HIM|HER){1,8}"
    rf"(?P<labelled>(?=[0-9(]){_GROUPS})"
)
_PHONE_DIGITS = range(10, 18)
# A voucher's number may begin with 00 too, but is shorter.
_FEWEST_DIGITS_FROM_ABROAD = 13
_AMOUNT_OR_DATE = lazy_regex(r"[^.]*\.[0-9]{1,2}|(?:19|20)[0-9]{2}[.-][0-9]{2}[.-][0-9]{2}.*")
_NON_DIGIT = lazy_regex("[^0-9]")

# The prefilter maps digits to 0 and letters to A, and deletes the separators between a number's groups.
_CLASSES = bytes.maketrans((string.digits + string.ascii_letters).encode(), b"0" * 10 + b"A" * 52)
_SEPARATORS = b" .-()"
# In the classes above, an IBAN is two letters, two digits and at least eleven more of either.
_IBAN_TRACE = re.compile(rb"AA00[A0]{11}")
# Full-width letters and digits, and unusual spaces and dashes.
_VARIANT = lazy_regex("[０-９＠-Ｚａ-ｚ\u00a0\u2000-\u2013\u202f\u2212]")


def may_hold_contact(text: str) -> bool:
    """Return whether a text, even a whole file, may hold what ``contact_hits`` finds."""
    if not text.isascii() and _VARIANT.search(text):
        text = normalise(text)
    if "@" in text or "微信" in text:
        return True
    classes = text.encode("ascii", "replace").translate(_CLASSES, _SEPARATORS)
    if b"0" * _PHONE_DIGITS[0] in classes:
        return True
    if b"AA" not in classes:
        return False
    return bool(_IBAN_TRACE.search(classes)) or not distinct_words(text).isdisjoint((*_WECHAT_WORDS, "wxid"))


def contact_hits(text: str, heading: str, offices: frozenset[str]) -> list[Match]:
    """Return the contact details in a text, except those of the public ``offices``. Hits may overlap."""
    if _is_wechat_heading(heading) and _WECHAT_CELL.fullmatch(normalise(text)) and _is_handle(text):
        return [warning(CONTACT, 0, len(text))]
    if not may_hold_contact(text):
        return []
    plain = normalise(text)
    return [*_emails(plain, offices), *_wechat_ids(plain), *_ibans(plain), *_phones(plain, offices)]


def office_key(contact: str) -> str:
    """Return an office's phone number or e-mail address in the form in which texts are compared with it."""
    plain = normalise(contact).strip()
    return plain if "@" in plain else _NON_DIGIT.sub("", plain)


def _emails(text: str, offices: frozenset[str]) -> Iterator[Match]:
    for match in _EMAIL.finditer(text):
        address = _SUFFIX.sub("", match[0])
        _host, dot, top = address.partition("@")[2].rpartition(".")
        if not dot or top in _NO_DOMAINS or address in offices:
            continue
        start = match.start()
        end = start + len(address)
        if _LOGIN_BEFORE.search(text, max(0, start - _LONGEST_LOGIN), start):
            continue
        if not _PATH_AFTER.match(text, end, end + _LONGEST_LOGIN):
            yield warning(CONTACT, start, end)


def _is_wechat_heading(heading: str) -> bool:
    return bool(heading) and _WECHAT_HEADING.fullmatch(normalise(heading)) is not None


def _wechat_ids(text: str) -> Iterator[Match]:
    for match in _WECHAT.finditer(text):
        if match["generated"]:
            yield warning(CONTACT, *match.span("generated"))
        elif _is_handle(match["id"]):
            yield warning(CONTACT, *match.span("id"))


def _is_handle(word: str) -> bool:
    """Return whether what follows "WeChat" is somebody's ID, and not a word such as "payment"."""
    from generator.core.names.english_dictionary import Usage, usage_of

    parts = set(word.lower().split("-")) - listed("ordinary")
    return any(not part.isalpha() or usage_of(part) is Usage.UNKNOWN for part in parts)


def _ibans(text: str) -> Iterator[Match]:
    for match in _IBAN_START.finditer(text):
        start = match.start()
        end = _end_of_valid_iban(text, start)
        if end is not None:
            yield warning(ACCOUNT, start, end)
            continue
        # A number with a typo still gives the account away.
        is_labelled = "IBAN" in text[max(0, start - _IBAN_LABEL_DISTANCE) : start]
        if is_labelled and (mistyped := _LABELLED_IBAN.match(text, start)):
            yield warning(ACCOUNT, *mistyped.span())


def _end_of_valid_iban(text: str, start: int) -> int | None:
    length = _IBAN_LENGTHS.get(text[start : start + 2])
    if length is None:
        return None
    match = re.compile(rf"[A-Z](?:[ -]?[A-Z0-9]){{{length - 1}}}(?![A-Z0-9])").match(text, start)
    if match is None or not _has_iban_check_digits(re.sub("[ -]", "", match[0])):
        return None
    return match.end()


def _has_iban_check_digits(number: str) -> bool:
    digits = "".join(str(int(char, 36)) for char in number[4:] + number[:4])
    return int(digits) % 97 == 1


def _phones(text: str, offices: frozenset[str]) -> Iterator[Match]:
    for match in _PHONE.finditer(text):
        form = match.lastgroup or ""
        written = match[form].replace("(0)", "")
        digits = _NON_DIGIT.sub("", written)
        if len(digits) not in _PHONE_DIGITS or _AMOUNT_OR_DATE.fullmatch(written):
            continue
        is_voucher = digits.startswith("00") and len(digits) < _FEWEST_DIGITS_FROM_ABROAD
        if is_voucher or _is_chinese(digits, form):
            continue
        # An office's number may be written with or without the code of its country.
        if not any(office.endswith(digits[-9:]) for office in offices):
            yield warning(CONTACT, *match.span(form))


def _is_chinese(digits: str, form: str) -> bool:
    """Return whether a number is left to the detectors of Chinese numbers, or is a service line."""
    if form == "abroad":
        return digits.removeprefix("00").startswith("86")
    return is_mobile(digits) or is_landline(digits) or digits.startswith(("400", "800"))
