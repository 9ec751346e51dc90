"""The settings that the administrator changes at the desk; the server takes no others from it.

The desk is the web application for clerks and reviewers. ``PAGES`` lists the settings on each of its forms.
"""

from __future__ import annotations

from typing import Literal, NamedTuple

from generator.core.language import N_, NP_

Kind = Literal["text", "address", "phone", "amount", "item", "income", "expense"]


class SettingBox(NamedTuple):
    """One box of a setting; it has a ``key`` and a ``label`` where a row has several."""

    kind: Kind = "text"
    key: str = ""
    label: str = ""
    is_required: bool = True


class Setting(NamedTuple):
    """One key of county.yaml as the form shows it. ``unset`` is the text shown when it has no value."""

    key: str
    label: str
    help: str = ""
    columns: tuple[SettingBox, ...] = (SettingBox(),)
    is_list: bool = False
    unset: str = N_("None")


def _amount(name: str, label: str) -> Setting:
    return Setting(
        f"thresholds.{name}", label, columns=(SettingBox("amount"),), unset=N_("Not set by the county")
    )


def _words(side: Kind, label: str) -> Setting:
    columns = (
        SettingBox("text", "word", N_("The description contains")),
        SettingBox(side, "category", N_("File under")),
    )
    return Setting(f"{side}_words", label, columns=columns, is_list=True)


_ADDRESS = (SettingBox("address"),)
_OFFICE = (
    SettingBox("text", "title", N_("Office")),
    SettingBox("phone", "phone", N_("Phone")),
    SettingBox("text", "hours", NP_("of a phone line", "Hours"), is_required=False),
)
_ON_POSTERS = N_(
    "QR codes and posters use it. If empty, the server's address is used. "
    "What is already printed does not change."
)
_OWED = N_(
    "A newly ticked item is due from the first period of disclosure, "
    "and marked overdue past a legal deadline."
)
_NAMED = N_(
    "Lists of these subsidies show names while on display. Add none that reveals illness or hardship."
)
_UNSHOWN = N_(
    "These extra columns are left off the site without a warning. "
    "Add only those that do not affect the figures."
)
PAGES = {
    "county": (
        Setting("county.name", N_("County name")),
        Setting("title", N_("Site name")),
        Setting("site_url", N_("Site address"), _ON_POSTERS, _ADDRESS),
        Setting("filing_numbers", N_("Filing numbers"), is_list=True),
    ),
    "contacts": (
        Setting(
            "contacts",
            N_("County office phone numbers"),
            N_("Name offices, not persons."),
            _OFFICE,
            is_list=True,
        ),
        Setting("asking.sms", N_("Number for text messages"), columns=(SettingBox("phone"),)),
        Setting("asking.email", N_("E-mail address for questions"), columns=_ADDRESS),
    ),
    "items": (
        Setting(
            "items",
            N_("Items due from every village"),
            _OWED,
            columns=(SettingBox("item"),),
            is_list=True,
        ),
    ),
    "subsidies": (Setting("subsidies", N_("Subsidies added by the county"), _NAMED, is_list=True),),
    "words": (
        _words("income", N_("Words for income")),
        _words("expense", N_("Words for expenses")),
        Setting("unshown", N_("Columns left off the site"), _UNSHOWN, is_list=True),
    ),
    "thresholds": (
        _amount("large_expense", N_("Payment above which a meeting must decide, in yuan")),
        _amount("large_contract", N_("Yearly rent above which a meeting must decide, in yuan")),
        _amount("project_decision", N_("Project budget above which a meeting must decide, in yuan")),
        _amount("tender", N_("Project budget above which bids are required, in yuan")),
        _amount("cash_limit", N_("Most cash in hand, in yuan")),
    ),
}
DESK_KEYS = tuple(setting.key for page in PAGES.values() for setting in page)
