"""Names the roles that prepare and review records, in the language of the page.

The "desk" is the web application for clerks and reviewers.
"""

from __future__ import annotations

from generator.core.language import stored_word, translate_message, translate_term
from generator.core.language.shipped_catalogue import chinese_text
from generator.core.language.translate import in_current_language

DESK_ROLES = (
    stored_word("报账员", "Accounts clerk"),
    stored_word("乡镇代理会计", "Township agency accountant"),
    stored_word("村务监督委员会", "Village affairs supervision committee"),
)
_TRANSLATED_ROLES = (
    *DESK_ROLES,
    stored_word("审计人员", "Auditor"),
    stored_word("县管理员", "County administrator"),
    stored_word("（待审核）", "(awaiting review)"),
)


def canonical_role(role: str) -> str:
    """Return the Chinese name of a role that an English county's desk stores, or else ``role``."""
    chinese = chinese_text(role)
    return chinese if chinese in _TRANSLATED_ROLES else role


def role_text(role: str) -> str:
    """Return a role as the county's terms translate it, or else as the desk does."""
    role = canonical_role(role)
    term = translate_term(in_current_language(role))
    return translate_message(role) if term == role and role in _TRANSLATED_ROLES else term
