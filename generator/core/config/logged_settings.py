"""Summarises a county's settings for the publication log, so that a later change can be named.

Thresholds and dates are logged as they are. Every other setting is logged as a digest, because it may hold a
phone number or a name.

An "aspect" is a named value in the log; see ``core.values.shown_records``. The setting ``doors`` lists the
items that are featured on home pages.
"""

from __future__ import annotations

from collections.abc import Mapping
from urllib.parse import quote, unquote

from generator.core.config.own_site.mkdocs_file import PLUGIN
from generator.core.config.settings import DOORS, Settings
from generator.core.config.setup_files import ALLOWLIST, SetupFiles
from generator.core.language.languages import SOURCE
from generator.core.values.shown_records import aspect_digest
from generator.core.values.site_change import ChangedSetting

# The logged value of each setting, by its key. A setting that is not set may be "" or absent.
SettingValues = Mapping[str, str]
THRESHOLDS = "thresholds."
START = "disclosure_start"
SUGGESTED_DAYS = "suggested_days"


def settings_digest(settings: Settings) -> str:
    """Return a village's aspect "settings", which covers the ``printed_values``."""
    county = (settings.county_name, settings.title, settings.is_demo, settings.filing_numbers)
    categories = list(settings.categories.items())
    return aspect_digest(county, _channels(settings), _phones(settings), categories, _languages(settings))


def setup_digest(settings: Settings, files_digest: str) -> str:
    """Return a village's aspect "setup", which covers the ``rule_values`` and the ``file_values``."""
    rules = (settings.profile, sorted(settings.thresholds.items()), settings.suggested_days)
    return aspect_digest(files_digest, rules, *filter(None, settings.words))


def setting_values(settings: Settings) -> SettingValues:
    """Return the values of all the settings in county.yaml that are logged."""
    asking = settings.asking
    return {
        **printed_values(settings),
        **rule_values(settings),
        START: settings.disclosure_start.isoformat(),
        "items": aspect_digest(sorted(settings.items)),
        "doors": "" if settings.doors == DOORS else aspect_digest(settings.doors),
        "register": aspect_digest(not settings.requires_register),
        "asking.basis": aspect_digest(
            asking.basis and (asking.basis, asking.reply_days, asking.is_anonymous)
        ),
    }


def printed_values(settings: Settings) -> SettingValues:
    """Return the values of the settings that are printed on every page."""
    return {
        "county.name": aspect_digest(settings.county_name),
        "title": aspect_digest(settings.title),
        "demo": aspect_digest(settings.is_demo),
        "filing_numbers": aspect_digest(settings.filing_numbers),
        "asking": aspect_digest(*_channels(settings)),
        "contacts": aspect_digest(_phones(settings)),
        "categories": aspect_digest(list(settings.categories.items())),
        "languages": aspect_digest(_languages(settings)),
    }


def rule_values(settings: Settings) -> SettingValues:
    """Return the values of the settings by which records are read and checked."""
    thresholds = {
        f"{THRESHOLDS}{name}": f"{amount.normalize():f}" for name, amount in settings.thresholds.items()
    }
    words = settings.words
    return {
        **thresholds,
        SUGGESTED_DAYS: str(settings.suggested_days),
        "profile": aspect_digest(settings.profile),
        "subsidies": aspect_digest(words.subsidies),
        "unshown": aspect_digest(words.unshown),
        "income_words": aspect_digest([entry for entry in words.keywords if entry[0] == "income"]),
        "expense_words": aspect_digest([entry for entry in words.keywords if entry[0] == "expense"]),
    }


def file_values(files: SetupFiles) -> SettingValues:
    """Return a digest for each kind of configuration file, and for each visible key of mkdocs.yml."""
    mkdocs_file = files.mkdocs
    digests = dict(files.theme + files.added)
    digests.pop(PLUGIN, None)
    logo = digests.pop(mkdocs_file.logo, "")
    pages = [(name, digests.pop(name, "")) for name in (*mkdocs_file.pages, *mkdocs_file.linked)]
    return {
        "schemas": _digest_below(files, "schemas/"),
        "profiles": _digest_below(files, "site_config/profiles/"),
        "privacy_allow": _digest_below(files, ALLOWLIST),
        "translations": aspect_digest(files.translations),
        "logo": aspect_digest(logo),
        "colour": aspect_digest(mkdocs_file.colour),
        "copyright": aspect_digest(mkdocs_file.copyright),
        "nav": aspect_digest(mkdocs_file.menu),
        "pages": aspect_digest(pages),
        "theme": aspect_digest(digests, _other_keys(files.values)),
    }


def values_aspect(values: SettingValues) -> str:
    """Return the values as one word, such as "thresholds.tender:5000/title:kcbhpaadmmfehh"."""
    return "/".join(f"{quote(key, safe='')}:{value}" for key, value in sorted(values.items()) if value)


def read_values(aspect: str) -> SettingValues:
    """Return the values in the result of ``values_aspect``."""
    pairs = (entry.partition(":") for entry in aspect.split("/"))
    return {unquote(key): value for key, _colon, value in pairs if key}


def changes_between(old: SettingValues, new: SettingValues) -> list[ChangedSetting]:
    """Return the settings whose values differ, in order of key."""
    changes = []
    for key in sorted({*old, *new}):
        values = old.get(key, ""), new.get(key, "")
        if values[0] != values[1]:
            changes.append(ChangedSetting(key, *values) if is_quoted(key) else ChangedSetting(key))
    return changes


def is_quoted(key: str) -> bool:
    """Return whether a setting is a threshold or a date, whose value may be shown."""
    return key.startswith(THRESHOLDS) or key in (START, SUGGESTED_DAYS)


def _channels(settings: Settings) -> tuple[str, str, str]:
    return settings.asking.form_url, settings.asking.email, settings.asking.sms


def _phones(settings: Settings) -> list[tuple[str, str, str]]:
    return [(office.title, office.phone, office.hours) for office in settings.contacts]


def _languages(settings: Settings) -> tuple[str, ...]:
    return settings.languages or (SOURCE,)


def _digest_below(files: SetupFiles, prefix: str) -> str:
    return aspect_digest([(name, digest) for name, digest in files.rules if name.startswith(prefix)])


def _other_keys(values: Mapping[str, object]) -> dict[str, object]:
    """Return the keys of mkdocs.yml that have no digest of their own."""
    others = {key: value for key, value in values.items() if key not in ("nav", "copyright", "site_url")}
    theme = others.get("theme", "material")
    if not isinstance(theme, dict):
        theme = {"name": theme}
    others["theme"] = {key: value for key, value in theme.items() if key not in ("logo", "palette")}
    return others
