"""User-facing text: translation functions, and the message template of each finding."""

from generator.core.language.findings.arithmetic_findings import ARITHMETIC_WORDING
from generator.core.language.findings.import_findings import SHEETS
from generator.core.language.findings.legal_findings import STATUTES
from generator.core.language.findings.permission_findings import PERMISSIONS
from generator.core.language.findings.privacy_findings import PRIVACY
from generator.core.language.findings.receipt_findings import ATTACHING, RECEIPTS
from generator.core.language.findings.record_findings import RECORDS
from generator.core.language.findings.verification_findings import VERIFICATION
from generator.core.language.punctuation import (
    as_aside,
    as_sentence,
    in_quotes,
    join_clauses,
    join_list,
    join_statements,
    side_by_side,
    with_hint,
    with_label,
    with_note,
    with_period,
    with_qualifier,
    with_term,
    with_title,
)
from generator.core.language.translate import (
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
    "as_aside",
    "as_sentence",
    "for_user",
    "glossed",
    "in_quotes",
    "in_user_language",
    "join_clauses",
    "join_list",
    "join_statements",
    "join_texts",
    "ngettext",
    "npgettext",
    "pgettext",
    "side_by_side",
    "stored_word",
    "translate_again",
    "translate_counted",
    "translate_message",
    "translate_term",
    "use_language",
    "with_hint",
    "with_label",
    "with_note",
    "with_period",
    "with_qualifier",
    "with_term",
    "with_title",
]
