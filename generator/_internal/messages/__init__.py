"""User-facing text: translation functions, and the message template of each finding."""

from generator._internal.messages.findings.arithmetic_findings import ARITHMETIC_WORDING
from generator._internal.messages.findings.import_findings import SHEETS
from generator._internal.messages.findings.legal_findings import STATUTES
from generator._internal.messages.findings.permission_findings import PERMISSIONS
from generator._internal.messages.findings.privacy_findings import PRIVACY
from generator._internal.messages.findings.receipt_findings import ATTACHING, RECEIPTS
from generator._internal.messages.findings.record_findings import RECORDS
from generator._internal.messages.findings.verification_findings import VERIFICATION
from generator._internal.messages.translate import (
    N_,
    NP_,
    WordedError,
    Wording,
    _,
    for_user,
    glossed,
    in_user_language,
    join_texts,
    ngettext,
    npgettext,
    pgettext,
    stored_word,
    translate_again,
    translate_counted,
    translate_message,
    translate_term,
    use_language,
)

WORDING: dict[str, Wording] = {
    **(RECORDS | ARITHMETIC_WORDING | STATUTES | PRIVACY | SHEETS),
    **(RECEIPTS | ATTACHING | VERIFICATION | PERMISSIONS),
}

__all__ = [
    "NP_",
    "N_",
    "WORDING",
    "WordedError",
    "Wording",
    "_",
    "for_user",
    "glossed",
    "in_user_language",
    "join_texts",
    "ngettext",
    "npgettext",
    "pgettext",
    "stored_word",
    "translate_again",
    "translate_counted",
    "translate_message",
    "translate_term",
    "use_language",
]
