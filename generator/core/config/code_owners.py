"""Writes the county's list of people as a CODEOWNERS file, or as GitLab approval rules."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence

from generator.core.config.people import EVERYWHERE, People, Person
from generator.core.language import _

FORMS = ("github", "gitlab", "gitea", "gitlab-rules")


def code_owners(everybody: People, content: str, form: str, titles: dict[str, str] | None = None) -> str:
    """Return who must agree to a change of which files, for the code host that ``form`` names.

    Reviewers own the folders ("places") that they review; administrators (``keepers``) own the rest. Only
    people with an account on the host are listed. ``content`` is the content root's path in the repository,
    and ``titles`` are the names of places. A change needs the approval of only one owner.
    """
    if form == "gitlab-rules":
        # An approval rule has no path, and a request must meet every rule.
        accounts = _accounts((*everybody.reviewers, *everybody.keepers))
        rule = {"name": _("Whole county"), "approvals_required": 1, "usernames": accounts}
        return json.dumps([rule] if accounts else [], ensure_ascii=False, indent=1) + "\n"
    lines = [f"# {_('Written by cunwu owners from site_config/people.yaml; do not edit by hand')}"]
    for title, folder, people in _areas(everybody, titles or {}):
        owners = " ".join(f"@{account}" for account in _accounts(people))
        if not owners:
            lines.append(f"# {_('{title}: nobody on the list has an account').format(title=title)}")
            continue
        lines.append(f"{_pattern(folder, content, form)} {owners}")
    return "".join(f"{line}\n" for line in lines)


def _areas(people: People, titles: dict[str, str]) -> Iterator[tuple[str, str, Sequence[Person]]]:
    """Yield each area with its owners, the widest first, since the last matching line wins."""
    yield _("Settings and publishing process"), "", people.keepers
    scopes = {scope for person in people.reviewers for scope in person.places}
    for scope in sorted(scopes, key=lambda scope: (scope != EVERYWHERE, scope.count("/"), scope)):
        owners = [person for person in people.reviewers if person.covers(scope)]
        title = titles.get(scope, _("Whole county") if scope == EVERYWHERE else scope)
        yield title, scope, owners


def _accounts(people: Sequence[Person]) -> list[str]:
    return list(dict.fromkeys(account for person in people for account in person.accounts))


def _pattern(folder: str, content: str, form: str) -> str:
    if not folder:
        path = ""
    elif folder == EVERYWHERE:
        path = content
    else:
        path = f"{content}/{folder}"
    if form == "gitea":
        # Gitea reads regular expressions, and asks the owners of every line that matches; "!" negates.
        return f"{re.escape(path)}/.*" if path else f"!{re.escape(content)}/.*"
    return f"/{path}/" if path else "*"
