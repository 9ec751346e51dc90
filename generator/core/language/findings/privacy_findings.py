"""Messages of findings about leaks of personal data."""

from __future__ import annotations

from generator.core.language.finding_kinds import CONDUCT, NOTICE
from generator.core.language.translate import N_, Wording, _, join_texts, pgettext, translate_message

_COLUMN = N_(
    "Delete the number, or the whole column if it holds only such numbers; to distinguish people with the same name, use the household head's reference number"
)
_NUMBER = N_("Delete it; a published table does not need it")
_CONFIRM = N_(
    "Delete it. If it really must be published, the person responsible should check it and add it to site_config/privacy_allow.yaml, with the reason and their role"
)
_NO_NAME = N_(
    "Delete this detail. If the same text names the person, you can instead replace the name with “(name withheld)”. To have either masked for you, press “Mask the names” at the desk, import with --mask-names, or run cunwu privacy mask on the file. If this is not about a person, or it must be public, the person responsible should add it to site_config/privacy_allow.yaml"
)
_NO_NAME_AT_DESK = N_(
    "Delete this detail. If the same text names the person, you can instead replace the name with “(name withheld)”. If this is not about a person, or it must be public, tell the county"
)
_MASK = N_("Use the same format for the whole column, or delete the column")
_MOVE_LIST = N_(
    "Run cunwu import --display {file} to move the list to the private repository, then commit. Grants to "
    "organisations belong in the ledger. If the file was pushed, ask the administrator to purge it"
)
STRAY_NAMES = N_(
    "Move the names to the field in which they are published, or delete them. "
    "If they must stay, add the file to site_config/privacy_allow.yaml"
)
REMOVE_NAMES = N_(
    "Delete the names, or keep the file outside the repository. If these are officers, give each one's post. If the names must be public, add the file to site_config/privacy_allow.yaml"
)
NAMED_ENTRIES = N_("Write what each row is for instead of the person's name, or enter one total for them all")
NAME_AMONG_TOTALS = N_(
    "Delete the name from this line, because totals must name nobody. To publish a list of recipients, keep it outside the repository and use cunwu import"
)
IN_ITEM_FOLDER = N_(
    "A record is saved directly in its item's folder and named after its period, such as 2026-10.csv; cunwu check shows the exact fix. Keep a workbook or Word file outside the repository, and use cunwu import"
)
LEFT_BEHIND = N_(
    "An editor or the operating system left this file behind. Take it out of the commit with git rm --cached FILE"
)
IN_LIST_FOLDER = N_(
    "If the file lists recipients, run cunwu import --display {file} to move it to the private repository. "
    "Otherwise rewrite it as a table of totals, or delete it"
)
IF_PEOPLE_STORED = N_(
    "These names are already in the history, so they block nothing. Delete them, then ask the administrator to remove them from the history with cunwu privacy purge"
)

# Every kind of leak: what it is, what to do. Its finding is called private-<kind>.
KINDS: dict[str, Wording] = {
    "citizen-id": Wording(N_("Contains an ID number"), _COLUMN),
    "citizen-id-15": Wording(N_("Contains an old 15-digit ID number"), _COLUMN),
    "residence-permit": Wording(
        N_(
            "Contains the number of a residence permit for Hong Kong, Macao or Taiwan residents or of a foreigner's permanent residence permit"
        ),
        _COLUMN,
    ),
    "passport": Wording(N_("Contains a passport or other document number"), _COLUMN),
    "social-card": Wording(N_("Contains a social security card number"), _COLUMN),
    "bank-card": Wording(
        N_("Contains a bank card number"),
        N_(
            "Delete the number, or the whole column if it holds only such numbers; for payments, give only the amounts"
        ),
    ),
    "account": Wording(
        N_("Contains an IBAN, or a passbook, all-in-one card or other account number"),
        N_(
            "Delete the number, or the whole column if it holds only such numbers; for payments, give only the amounts"
        ),
    ),
    "mobile": Wording(
        N_("Contains a mobile number"),
        N_(
            "Delete it; to publish a phone number, give only an office number, under contacts in village.yaml"
        ),
        at_desk=N_("Delete it; to publish an office phone number, enter it under “List a number”"),
    ),
    "landline": Wording(
        N_("Contains a landline number that is not a published office number"),
        N_(
            "If it is a home number, delete it; if it is an office number, add it under contacts in village.yaml"
        ),
        CONDUCT,
        at_desk=N_(
            "If it is a home number, delete it; if it is an office number, enter it under “List a number”"
        ),
    ),
    "contact": Wording(
        N_("Contains an e-mail address, a WeChat ID or a foreign phone number"),
        N_(
            "Delete it. To publish an office's phone number, add it under contacts in village.yaml. To publish an office's e-mail address, set asking.email or add it to site_config/privacy_allow.yaml"
        ),
        at_desk=N_("Delete it; if it belongs to an office and must be public, tell the county"),
    ),
    "plate": Wording(N_("Contains a licence plate number"), _NUMBER),
    "masked-id": Wording(
        N_("Contains an ID number that is only partly masked"),
        N_(
            "Delete the number, or the whole column if it holds only such numbers; even when partly masked, it can identify a person"
        ),
    ),
    "masked-thin": Wording(N_("Too little of the number is masked"), _NUMBER),
    "masked-mixed": Wording(
        N_("This is masked differently elsewhere, so combining the versions may reveal the whole value"),
        _MASK,
    ),
    "masked-recombined": Wording(
        N_(
            "The same person's number is masked differently in different places, so combining them reveals more of it"
        ),
        _MASK,
    ),
    "address": Wording(
        N_("Contains a person's home address"),
        N_(
            "Delete the house number and give only the street or the villagers' group, or run cunwu privacy mask on the file. If this is not a home, or it must be public, the person responsible should add it to site_config/privacy_allow.yaml"
        ),
        at_desk=N_(
            "Delete the house number and give only the street or the villagers' group. If this is not a home, or it must be public, tell the county"
        ),
    ),
    "health": Wording(
        N_("May mention someone's illness or disability"), _NO_NAME, CONDUCT, at_desk=_NO_NAME_AT_DESK
    ),
    "welfare": Wording(
        N_("May say who receives the minimum living allowance or other relief"),
        _NO_NAME,
        CONDUCT,
        at_desk=_NO_NAME_AT_DESK,
    ),
    "minor": Wording(N_("May identify a minor"), _NO_NAME, CONDUCT, at_desk=_NO_NAME_AT_DESK),
    "doubtful-name": Wording(
        N_("May contain a name next to a mention of illness, welfare or a child"),
        N_("If it is a name, replace it with “(name withheld)”; otherwise, no change is needed"),
        CONDUCT,
    ),
    "listed-name": Wording(
        N_("The note names a person on the list"),
        N_(
            "A list is removed when it expires, but the note stays public. Do not name anyone; for example, write “one household's name was misspelt, and payments to another have stopped”"
        ),
        CONDUCT,
    ),
    "person-list": Wording(
        N_(
            "This is a list of people. It cannot be committed to the public repository, because the names would stay in the history after the list expires"
        ),
        _MOVE_LIST,
        example="subsidy/2026Q1.csv | file=content/qingxi/qingshi/subsidy/2026Q1.csv",
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
    "unread-file": Wording(
        N_("cunwu does not read this file, so it cannot tell whether the file is safe to make public"),
        N_(
            "Keep it outside the repository, and use cunwu import if it holds a record or a list. A record "
            "belongs in content/TOWNSHIP/VILLAGE/ITEM/. A download belongs in docs/, with a link from a page "
            "that mkdocs.yml lists. To keep any other file here, add it to site_config/privacy_allow.yaml"
        ),
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
    "party-column": Wording(
        N_(
            "These names are not in a field that the site shows. They cannot be committed to the public repository, because names cannot be removed from its history"
        ),
        N_(
            "Delete the column. Or move the file to the folder above the repository, and run {command} "
            "to leave the column out of the public record. If it was pushed, ask the administrator to purge it"
        ),
        example="finance/2026-02.csv | command=cunwu import ../2026-02.csv --village qingshi --item finance",
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
    "birth-date": Wording(
        N_("Contains a person's date of birth"),
        _CONFIRM,
        at_desk=N_("Delete it; if it must be public, tell the county"),
    ),
    "gps": Wording(
        N_("The photo records where it was taken"),
        N_(
            "Remove the location data from the photo before adding it (the sharing options in your phone's photo app can do this)"
        ),
    ),
    "unreadable": Wording(
        N_("This content cannot be checked"),
        N_(
            "Content that could not be read cannot be assumed safe; check it yourself, or use a readable file"
        ),
        CONDUCT,
    ),
    "allowance-unused": Wording(N_("This exception is not used"), N_("Check it, then delete it"), NOTICE),
}

# Why a file, or a part of it, could not be checked.
REASONS: dict[str, str] = {
    "damaged": N_("the file is damaged or cannot be opened"),
    "encoding": N_(
        "the text encoding cannot be determined (save the file as “CSV UTF-8”, or as text in UTF-8)"
    ),
    "encrypted": N_("the file is password-protected"),
    "format": N_("file format not recognised"),
    "symlink": N_("is a link, which was not followed"),
    "no-text": N_("is a scanned image without text"),
    "too-large": N_("too large (or too large when unpacked) to be read in full"),
    "over-limit": N_("exceeds a limit on rows, columns or length (cunwu check shows which)"),
    "unclear": N_("some of the text in the picture is too faint to read"),
    "unread-code": N_("a QR code could not be read"),
    "no-code-reader": N_(
        "this computer cannot read QR codes and barcodes in pictures (install cunwu[ocr] again)"
    ),
}

# Places in a file other than a line or a cell.
PLACES: dict[str, str] = {
    "filename": N_("file name"),
    "comment": N_("comment or note"),
    "commit-message": N_("commit message"),
    "ref-name": N_("name and description of a branch or tag"),
    "sheet-name": N_("worksheet name"),
    "header-footer": N_("header or footer"),
    "deleted-text": N_("deleted text that is still stored in the file"),
    "defined-name": N_("defined names"),
    "formula": N_("formula or validation setting"),
    "key": N_("key name"),
    "raw": N_("inside the file"),
    "member": N_("in an archive"),
    "member-name": N_("name of a file in an archive"),
    "link": N_("link"),
    "table": N_("table"),
    "header": N_("header"),
    "footer": N_("footer"),
    "footnotes": N_("footnote"),
    "endnotes": N_("endnote"),
    "form-field": N_("form"),
    "bookmark": N_("bookmark"),
    "property": N_("name of a file property"),
    "code": N_("in a QR code or barcode"),
    "tag": N_("inside a web page tag"),
}

# Places that have a name of their own.
PREFIXES: dict[str, str] = {
    "property": N_("file property “{name}”"),
    "attribute": N_("tag attribute “{name}”"),
    "page": N_("page {name}"),
    "commit": N_("commit {name}"),
    "ref": N_("commit {name}"),
    "member": N_("“{name}” in the archive"),
    "part": N_("“{name}” in the file"),
    "entry": N_("entry {name}"),
    "across": N_("in the picture, {name}% from the left"),
    "down": N_("{name}% from the top"),
}

IN_PICTURE = N_(
    "Black it out first, either at the desk when you attach the receipt or with cunwu attach --redact. If it cannot be blacked out in a PDF, save that page as an image and attach the image"
)
IN_FILE_NAME = N_("Rename it with git mv, and leave the person out. A file's name stays in the history")
IN_MESSAGE = N_("Leave the person out of the message, and say only what was changed")
IF_STORED = N_(
    "If it has been pushed, it stays in the history until the administrator removes it with cunwu privacy purge"
)


def is_in_picture(where: str | None) -> bool:
    """Return whether a place is in a picture."""
    return "across:" in (where or "")


PRIVACY: dict[str, Wording] = {f"private-{kind}": wording for kind, wording in KINDS.items()}


def describe_location(sheet: str | None, where: str | None) -> str:
    """Return a description of a place in a file beyond its line and column, or ""."""
    words = [_("worksheet “{sheet}”").format(sheet=sheet)] if sheet else []
    for part in (where or "").split(";"):
        kind, _colon, name = part.partition(":")
        if name and kind in PREFIXES:
            words.append(translate_message(PREFIXES[kind]).format(name=name))
        elif part in REASONS:
            words.append(translate_message(REASONS[part]) + pgettext("clauses", ", "))
        elif part:
            words.append(translate_message(PLACES.get(part, part)))
    return join_texts(" ", words)
