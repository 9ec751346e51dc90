"""The sentences that describe a change of the site. They quote only thresholds and dates."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal

from generator.compare.corrections.correction_phrases import authors_text
from generator.compare.corrections.site_changes import PROGRAM
from generator.core.config.desk_settings import PAGES
from generator.core.config.logged_settings import START, is_quoted
from generator.core.language import N_, _, ngettext, pgettext, translate_message
from generator.core.values.site_change import ChangedSetting, ChangeOfSite

# The settings that the desk's form does not have. The others are called as in that form.
_LABELS = {
    START: N_("First day of disclosure"),
    "suggested_days": N_("Days allowed for items without a legal deadline"),
    "demo": N_("Demo setting"),
    "asking": N_("Channels for questions"),
    "asking.basis": N_("Terms for answering questions"),
    "categories": N_("Categories in the menu"),
    "languages": N_("Languages of the site"),
    "doors": N_("Items featured on home pages"),
    "register": N_("Duty to register reviews and postings"),
    "profile": N_("Province's rules and deadlines"),
    "profiles": N_("Custom rules and deadlines"),
    "schemas": N_("Schemas of the items"),
    "privacy_allow": N_("Privacy exceptions"),
    "translations": N_("Custom translations"),
    "logo": N_("Logo"),
    "colour": N_("Colour of the site"),
    "copyright": N_("Copyright line"),
    "nav": N_("Menu of custom pages"),
    "pages": N_("Custom pages"),
    "theme": N_("Templates, styles or scripts"),
    # The last two stand for a group of settings if git lacks the versions that the log digests.
    "settings": N_("Site name, phone numbers, menu, languages or demo setting"),
    "setup": N_("Schemas, thresholds, deadlines or theme"),
}
# These can hide a figure in a way that the program does not detect, for example through a style sheet.
_UNCHECKED = ("theme", "translations", "setup")


def site_changes_title() -> str:
    """Return the heading of the list of changes."""
    return _("Changes to the site")


def setting_line(setting: ChangedSetting) -> str:
    """Return a sentence that names a changed setting."""
    key, old, new = setting
    if key == PROGRAM:
        return _("The program was upgraded")
    labels = _LABELS | {offered.key: offered.label for page in PAGES.values() for offered in page}
    label = translate_message(labels[key]) if key in labels else key
    if not is_quoted(key):
        return _("{name} changed").format(name=label)
    return _("{setting}: {old} → {new}").format(setting=label, old=_value(key, old), new=_value(key, new))


def _value(key: str, text: str) -> date | str:
    if not text:
        return _("Not set by the county")
    try:
        return date.fromisoformat(text) if key == START else f"{Decimal(text):,f}"
    except (ValueError, ArithmeticError):
        # Only a log that was edited by hand has such a value, and ``verify`` reports that.
        return _("Not given")


def public_lines(change: ChangeOfSite) -> Iterator[str]:
    """Yield what the county's page says about a change."""
    if change.is_back:
        yield _("The site was reverted to an earlier published version")
    yield from map(setting_line, change.settings)
    if not change.settings:
        yield _("{name} changed").format(name=_("Site appearance"))
    if change.pages:
        yield ngettext(
            "It affects the page of {count} record",
            "It affects the pages of {count} records",
            change.pages,
        ).format(count=change.pages)
    if change.corrected:
        yield ngettext(
            "It may also affect the content of {count} record, which is listed among the corrections",
            "It may also affect the content of {count} records, which are listed among the corrections",
            change.corrected,
        ).format(count=change.corrected)


def auditor_lines(change: ChangeOfSite) -> Iterator[str]:
    """Yield what the report and the audit site say about a change."""
    yield from public_lines(change)
    if any(key in _UNCHECKED for key, _old, _new in change.settings):
        yield _("A template, style or translation can hide a figure, so open the pages and check")


def auditor_rows(changes: Iterable[ChangeOfSite]) -> list[tuple[str, list[str]]]:
    """Return for each change when and by whom it was published, and its ``auditor_lines``."""
    return [(_origin(change), list(auditor_lines(change))) for change in changes]


def _origin(change: ChangeOfSite) -> str:
    waiting = pgettext("site", "Not yet published") if change.is_waiting else ""
    return " · ".join(filter(None, (change.day, authors_text(change.author), waiting)))
