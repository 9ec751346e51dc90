"""Names the roles that prepare and review records, in the language of the page."""

from __future__ import annotations

from generator._internal.messages import N_, _, translate_term
from generator._internal.messages.translate import in_current_language

DESK_ROLES = (N_("报账员"), N_("乡镇代理会计"), N_("村务监督委员会"))


def role_text(role: str) -> str:
    """Return a role as the county's terms translate it, or else as the desk does."""
    term = translate_term(in_current_language(role))
    return _(role) if term == role and role in DESK_ROLES else term
