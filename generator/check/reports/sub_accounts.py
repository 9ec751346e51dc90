"""Reports the sub-accounts that the reader left out of a village's committed ledgers.

In 内部往来—张三 (internal accounts, Zhang San), the sub-account 张三 may be a person. It is not published
on the site, but it is still in the committed file.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Package, Resource


def sub_account_findings(package: Package) -> Iterator[Finding]:
    """Yield a warning for each row with a name in a sub-account. Others are mentioned once a village."""
    is_reported = False
    for ledger in (resource for resource in package.resources if resource.table.written_accounts):
        lines = _cut_sub_accounts(ledger)
        if named := [line for line, words in lines.items() if any(map(_holds_name, words))]:
            yield from (Finding.of("sub-account-name", Place(ledger.path, line)) for line in named)
        elif lines and not is_reported:
            yield Finding.of("sub-account-cut", Place(ledger.path, min(lines)))
        is_reported = is_reported or bool(lines)


def _cut_sub_accounts(ledger: Resource) -> dict[int, list[str]]:
    """Return the sub-accounts that are not published, by line number."""
    # Imported late, like the detectors below, because the commit hook seldom needs them.
    from generator.read.grids.account_words import private_sub_accounts

    table = ledger.table
    field = table.schema.account_field
    assert field is not None
    lines: dict[int, list[str]] = {}
    for row, account in table.written_accounts.items():
        for word in private_sub_accounts(account.in_full, field):
            lines.setdefault(table.lines[row], []).append(word)
    return lines


def _holds_name(word: str) -> bool:
    from generator.privacy.detectors.account_names import names_person

    return names_person(word)
