"""Names the roles that prepare and review records, in the language of the page."""

from __future__ import annotations

from generator.core.language import stored_word, translate_message, translate_term
from generator.core.language.translate import in_current_language

DESK_ROLES = (
    stored_word("报账员", "Accounts clerk"),
    stored_word("乡镇代理会计", "Township agency accountant"),
    stored_word("村务监督委员会", "Village affairs supervision committee"),
)
_TRANSLATED_ROLES = (*DESK_ROLES, stored_word("审计人员", "Auditor"))


def role_text(role: str) -> str:
    """Return a role as the county's terms translate it, or else as the desk does."""
    term = translate_term(in_current_language(role))
    return translate_message(role) if term == role and role in _TRANSLATED_ROLES else term
