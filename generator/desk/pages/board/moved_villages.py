"""Reports accounts that cover a closed village, but none of the villages that succeed it."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.succession import ending_text
from generator.core.language import _, join_list
from generator.desk.accounts.account import Account
from generator.desk.accounts.rights import Action, is_allowed
from generator.desk.web.app_context import AppContext


def moved_notices(context: AppContext) -> Iterator[str]:
    """Yield a sentence for each closed village with an account in use that does not reach its successors."""
    if context.account is None:
        return
    county = context.whole_county().county
    closed = [village for village in county.villages if village.valid_to and village.successors]
    manages = context.may(Action.MANAGE)
    accounts = context.require_county_desk().accounts.all() if manages and closed else [context.account]
    for village in closed:
        heirs = [other.folder for other in county.villages if other.slug in village.successors]
        left = [
            account.name
            for account in accounts
            if village.folder in account.places and _is_left_behind(account, village.folder, heirs)
        ]
        if left and manages:
            text = _(
                " These accounts still cover only the former village: {names}. "
                "Invite them again, and close the old accounts once their work is done."
            )
            yield ending_text(village, county) + text.format(names=join_list(left))
        elif left:
            yield ending_text(village, county) + _(
                " Your account does not cover it yet; ask the county's administrator for another invitation."
            )


def _is_left_behind(account: Account, folder: str, heirs: list[str]) -> bool:
    reaches = (is_allowed(account, Action.OVERVIEW, [heir]) for heir in heirs)
    return is_allowed(account, Action.OVERVIEW, [folder]) and not any(reaches)
