"""Loads a county's settings from site_config/county.yaml."""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

from generator.core.config.catalogue.county_words import FILE, NO_WORDS, CountyWords, county_words
from generator.core.config.config_reader import Section, decode_text, load_section, section_of
from generator.core.config.site_address import NO_ADDRESS, find_address, is_address
from generator.core.language import _, translate_message
from generator.core.values.finding import SetupError
from generator.core.values.village import Contact

REF = "{ref}"
_EMAIL = re.compile(r"[A-Za-z0-9._+-]+@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+", re.ASCII)
_URL = re.compile(r"https://[!-~]+", re.ASCII)


class ContactChannels(NamedTuple):
    """How villagers can ask a question. A channel that the county does not offer is ""."""

    form_url: str = ""  # contains ``{ref}``
    email: str = ""
    sms: str = ""
    reply_days: int = 0  # the days within which an answer is promised; 0 without a promise
    is_anonymous: bool | None = None  # whether a villager may ask without a name; None if not stated
    basis: str = ""  # the county's document that establishes the two rules above

    def form_for(self, reference: str) -> str:
        """Return the address of the form about ``reference``, which is ASCII."""
        return self.form_url.replace(REF, reference)


NO_ASKING = ContactChannels()


def asking_of(section: Section, contacts: Iterable[Contact]) -> ContactChannels:
    """Return the contact channels under the setting ``asking``; raises SetupError.

    The SMS number must be one of ``contacts``, since pages show only office telephones.
    """
    channels = ContactChannels(
        section.text("form_url", ""),
        section.text("email", ""),
        section.text("sms", ""),
        reply_days=section.integer("reply_days", 0),
        is_anonymous=section.flag("anonymous") if "anonymous" in section else None,
        basis=section.text("basis", ""),
    )
    section.close()
    if "reply_days" in section and channels.reply_days < 1:
        section.fail(_("Should be greater than zero"), "reply_days")
    if (channels.reply_days or channels.is_anonymous is not None) and not channels.basis:
        section.fail(
            _("If you set reply_days or anonymous, you must also name the document that establishes it"),
            "basis",
        )
    url = channels.form_url
    is_url = _URL.fullmatch(url) and url.count(REF) == 1 and set("<>\"'").isdisjoint(url)
    if url and not is_url:
        section.fail(
            _(
                "Should be an address beginning with https:// and containing {ref}, "
                "where the inquiry number is filled in"
            ),
            "form_url",
        )
    if channels.email and not _EMAIL.fullmatch(channels.email):
        section.fail(_("Should be an e-mail address"), "email")
    if channels.sms and _digits(channels.sms) not in {_digits(contact.phone) for contact in contacts}:
        section.fail(
            _("Pages show office numbers only, so this one must also be among the county's contacts"), "sms"
        )
    return channels


def _digits(phone: str) -> str:
    return "".join(character for character in phone if character.isdigit())


# A tag of BCP 47: language, perhaps script, perhaps region. It becomes the folder of its pages.
_LANGUAGE = re.compile(r"[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2})?")
# The menu's sections of a county that lists none. Pages translate their titles.
USUAL_CATEGORIES: Mapping[str, str] = {
    "finance": "财务",
    "welfare": "补贴救助",
    "election": "选举与班子",
    "rules": "村规民约",
    "projects": "工程与建设",
    "assets": "资产资源",
    "services": "办事与服务",
    "supervision": "监督评议",
    "community": "邻里互助",
    "affairs": "通知与登记",
}
# The languages into which the commands and the desk are translated.
_STAFF_LANGUAGES = ("zh-Hans", "zh-Hant", "en")
_HOST = re.compile(r"[A-Za-z0-9.-]+|\[?[0-9A-Fa-f:.]+\]?", re.ASCII)
_CODE = re.compile(r"[0-9]{6}([0-9]{6})?", re.ASCII)
# The most wanted items; they come first on the home page and within their category.
DOORS = ("subsidy", "projects", "contracts", "election", "village_rules", "service_hall")
# What a village is expected to disclose if its county has chosen no items, and it has published nothing.
BASIC_ITEMS = (
    *("finance", "subsidy", "welfare_list", "relief_funds", "cadre_pay", "assist_government"),
    *("contracts", "projects", "distribution", "land_compensation", "meeting", "election"),
    *("consultation", "audit_result"),
)
# The year of the first law that obliged villages to disclose.
_FIRST_YEAR = 1998


class ListsLocation(NamedTuple):
    """Where the lists of persons are kept."""

    # The configured folder of the lists, even if it is missing.
    folder: Path | None = None
    # Whether the folder of the lists is configured but missing.
    is_missing: bool = False
    # The only hosts to which the repository of the lists may be connected.
    hosts: tuple[str, ...] = ()


class SigningRules(NamedTuple):
    """Which signatures a county requires."""

    # Whether every new entry of the publication log must be signed.
    requires_signatures: bool = False
    # Whether a second person's key must sign off what reaches the main branch.
    requires_sign_off: bool = False


@dataclass(frozen=True, slots=True)
class Settings:
    """The settings in county.yaml. The paths of folders are absolute."""

    county_name: str
    county_code: str
    title: str
    profile: str
    content: Path
    # The folder of the lists of persons. ``load_config`` sets it to None if the folder is missing.
    private_content: Path | None
    is_demo: bool
    # The date that a demo county treats as today. None means the command's clock, as in every real county.
    as_of: date | None
    # The first day from which periods must be disclosed.
    disclosure_start: date
    # The days after a period within which disclosure is suggested, where no rule sets a due date.
    suggested_days: int
    # The title of each section of the menu.
    categories: Mapping[str, str]
    contacts: tuple[Contact, ...] = ()
    filing_numbers: tuple[str, ...] = ()
    site_url: str = ""
    # Amounts in yuan above which further rules apply. A threshold that is not set is not checked.
    thresholds: Mapping[str, Decimal] = field(default_factory=dict)
    lists: ListsLocation = field(default=ListsLocation())
    # The folder of the pictures of receipts, which is outside git.
    receipts: Path | None = None
    asking: ContactChannels = NO_ASKING
    signing: SigningRules = field(default=SigningRules())
    # Whether the portal offers the whole county's records as files for analysis.
    has_downloads: bool = False
    # The BCP 47 tags of the pages' languages, the main one first. Empty means Chinese only.
    languages: tuple[str, ...] = ()
    # The items that are featured on home pages.
    doors: tuple[str, ...] = DOORS
    # The items that villages must disclose. Empty means all.
    items: tuple[str, ...] = ()
    # The folder of a demo county's invented receipts, which are in git.
    demo_receipts: Path | None = None
    # The folder of the models that read the text in pictures.
    ocr_models: Path | None = None
    # The date of ``cunwu check``. It applies in a real county too, and changes nothing that is published.
    check_as_of: date | None = None
    root: Path | None = None
    # Whether every record needs its review and posting in publications.csv.
    requires_register: bool = True
    words: CountyWords = NO_WORDS
    # The size of the largest site that may be published; 0 for no limit.
    size_limit_mb: int = 0
    # The tag of the language that the county's staff read; "" if it is not set, which means Chinese.
    language: str = ""

    @property
    def demo_day(self) -> date | None:
        """Return the date that a demo county treats as today; None in a real county."""
        return self.as_of if self.is_demo else None

    @property
    def last_day(self) -> date:
        """Return the latest date that pages give to a commit or a publication.

        The sample county, which alone has made-up receipts, stays on its date whenever a visitor edits it.
        """
        is_sample = self.demo_receipts is not None and self.demo_receipts.is_dir()
        return self.as_of if is_sample and self.as_of else date.max

    @property
    def is_public_only(self) -> bool:
        """Return whether the county may have lists of which this clone knows nothing."""
        if self.lists.folder is None or not self.lists.is_missing:
            return False
        # A server keeps an empty folder for the lists' clone until it is sent any.
        clone = self.lists.folder.parent
        return not clone.is_dir() or any(clone.iterdir())


def lists_folder(root: Path) -> Path | None:
    """Return the folder of the lists, even if it is missing; None if ``root`` has no valid settings."""
    try:
        return load_settings(root).lists.folder
    except SetupError:
        return None


def _refuse_folder_above_county(root: Path) -> None:
    """Raise SetupError if ``root`` is the current folder, and the county is one of its subfolders."""
    if os.path.lexists(root / FILE) or root.resolve() != Path.cwd():
        return
    if county_file := min(root.glob(f"*/{FILE}"), default=None):
        message = _("The county is in the subfolder “{folder}”. Go there, or add --root {folder}")
        raise SetupError(message.format(folder=county_file.relative_to(root).parts[0]))


def load_settings(root: Path, *, needs_private: bool = False, proposed: bytes = b"") -> Settings:
    """Return the settings in ``root/site_config/county.yaml``; raises SetupError naming file and key.

    The private content folder is missing in any fresh clone. That is an error only with ``needs_private``,
    which is for work that would otherwise lose or overlook lists: publishing, sealing, erasing.
    A ``proposed`` content is read in the file's place.
    """
    _refuse_folder_above_county(root)
    section = section_of(*decode_text(FILE, proposed)) if proposed else load_section(root / FILE, root)
    county = section.section("county")
    start = section.day("disclosure_start")
    if start is None:
        section.fail(_("“{key}” is missing").format(key="disclosure_start"), "disclosure_start")
    categories = section.section("categories")
    private = section.text("private_content", "")
    lists = root / private if private else None
    receipts = section.text("receipts", "")
    models = section.text("ocr_models", "")
    contacts = contacts_of(section)
    pinned = section.day("as_of")
    settings = Settings(
        county_name=county.text("name"),
        county_code=county.text("code"),
        title=section.text("title"),
        profile=section.text("profile", ""),
        content=root / section.text("content", "content"),
        private_content=lists,
        is_demo=section.flag("demo"),
        as_of=pinned if section.flag("demo") else None,
        check_as_of=pinned,
        root=root,
        disclosure_start=start,
        suggested_days=section.integer("suggested_days", 15),
        categories={key: categories.text(key) for key in categories.names()} or USUAL_CATEGORIES,
        contacts=contacts,
        filing_numbers=section.texts("filing_numbers"),
        site_url=section.text("site_url", "") or find_address(root)[0],
        thresholds=_thresholds(section.section("thresholds")),
        lists=ListsLocation(
            folder=lists,
            is_missing=lists is not None and not lists.is_dir(),
            hosts=section.texts("private_hosts"),
        ),
        receipts=root / receipts if receipts else None,
        ocr_models=root / models if models else None,
        asking=asking_of(section.section("asking"), contacts),
        signing=SigningRules(
            requires_signatures=is_required(section, "log_signatures"),
            requires_sign_off=is_required(section, "sign_off"),
        ),
        requires_register=is_required(section, "register", "required"),
        has_downloads=section.flag("downloads"),
        languages=_languages(section),
        language=_language(section),
        doors=section.texts("doors") or DOORS,
        items=section.texts("items"),
        size_limit_mb=section.integer("size_limit_mb", 0),
        words=county_words(section),
        demo_receipts=root / "site_config" / "demo_receipts" if section.flag("demo") else None,
    )
    # Only the permissions use this setting. Reading it here checks its value, and makes its key known.
    is_required(section, "commit_signatures")
    county.close()
    section.close()
    _require_plausible(section, county, settings)
    if not settings.content.is_dir():
        section.fail(_("This folder was not found"), "content")
    if needs_private and settings.is_public_only:
        problem = _(
            "The private lists folder is missing. Run cunwu sync to fetch it; "
            "if the county has no lists, create an empty {folder}"
        )
        section.fail(problem.format(folder=private), "private_content")
    return settings


def _require_plausible(section: Section, county: Section, settings: Settings) -> None:
    """Raise SetupError for an implausible name, code, date or address."""
    if not settings.county_name.isprintable() or set("<>") & set(settings.county_name):
        county.fail(_("This must be the name of the county, such as “Demo County”"), "name")
    if not _CODE.fullmatch(settings.county_code):
        county.fail(_("This must be a division code of 12 digits, such as 999900000000"), "code")
    if settings.disclosure_start.year < _FIRST_YEAR:
        section.fail(_("The year is wrong: {day}").format(day=settings.disclosure_start), "disclosure_start")
    if settings.site_url and not is_address(settings.site_url):
        section.fail(translate_message(NO_ADDRESS), "site_url")
    for host in settings.lists.hosts:
        if not _HOST.fullmatch(host.strip()):
            section.fail(
                _("“{host}” is not a host name; use a name such as git.example.gov.cn").format(host=host),
                "private_hosts",
            )


def _language(section: Section) -> str:
    code = section.text("language", "")
    if code and code not in _STAFF_LANGUAGES:
        section.fail(_("must be zh-Hans, zh-Hant or en"), "language")
    return code


def _languages(section: Section) -> tuple[str, ...]:
    codes = section.texts("languages")
    for code in codes:
        if not _LANGUAGE.fullmatch(code):
            section.fail(
                _("“{code}” is not a language code; use a code such as zh-Hans, zh-Hant, en or bo").format(
                    code=code
                ),
                "languages",
            )
        if codes.count(code) > 1:
            section.fail(_("“{name}” appears twice").format(name=code), "languages")
    return codes


def is_required(section: Section, key: str, usual: str = "optional") -> bool:
    """Return whether the setting ``key`` is "required" rather than "optional"."""
    value = section.text(key, usual)
    if value not in ("optional", "required"):
        section.fail(_("Only optional or required is allowed"), key)
    return value == "required"


def contacts_of(section: Section) -> tuple[Contact, ...]:
    """Return the offices listed under ``contacts``."""
    offices = []
    for entry in section.sections("contacts"):
        # Thousands of villages share the same office titles and hours.
        title = sys.intern(entry.text("title"))
        hours = sys.intern(entry.text("hours", ""))
        offices.append(Contact(title, entry.text("phone"), hours))
        entry.close()
    return tuple(offices)


def written_contacts(offices: Iterable[Contact]) -> list[dict[str, str]]:
    """Return offices as ``contacts`` lists them."""
    rows = ({"title": office.title, "phone": office.phone, "hours": office.hours} for office in offices)
    return [{key: text for key, text in row.items() if text} for row in rows]


def _thresholds(section: Section) -> dict[str, Decimal]:
    thresholds = {}
    for name in section.names():
        amount = section.decimal(name)
        if amount is None or amount < 0:
            section.fail(
                _("Should be an amount in yuan, not less than 0; leave this line out if none is set"), name
            )
        thresholds[name] = amount
    section.close()
    return thresholds
