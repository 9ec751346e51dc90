"""How each edition of the readers differed from today's. The log names the edition of every publication."""

from __future__ import annotations

from typing import NamedTuple


class ReadingOptions(NamedTuple):
    """The ways in which an edition read files. The defaults describe today's edition."""

    # A document's keys had to be spelt exactly.
    has_exact_keys: bool = False
    # The keys that a document's schema lacks were left off the site.
    hides_unknown_keys: bool = False
    # The marks of emphasis and lists in the articles of a YAML file were shown as text.
    has_plain_articles: bool = False
    # An owner or account was replaced by the schema's standard word for it.
    has_standard_books: bool = False
    # A ledger's titles could name its owner or account.
    reads_books_in_titles: bool = True
    # Any body in a ledger's titles could be taken for its owner, even one that only signed the ledger.
    reads_owner_in_any_title: bool = False
    # A line such as "Account: Cash" filled the column with that heading.
    obeys_labels: bool = True
    # An account with a new name and no balance continued the only earlier account that might be meant.
    joins_unknown_accounts: bool = False
    # 东三组 in a file's name was read as 三组.
    shortens_groups: bool = False
    # The log has the aspect ``NAMED``, which records what a file's name says about its book.
    logs_file_names: bool = True
    # Only a few English phrases for a unit were understood; see ``earlier_units.py``.
    has_earlier_units: bool = False
    # A file with a slug could hold a second book of the same name, if it had an opening balance of its own.
    has_books_by_slug: bool = False
    # An unedited copy of a template counted as an edit, once the installed template had changed.
    counts_copied_templates: bool = False
    # So did an unedited copy of an old style sheet or script.
    counts_copied_assets: bool = False


_OF_0_8 = ReadingOptions(
    hides_unknown_keys=True, has_plain_articles=True, obeys_labels=False, joins_unknown_accounts=True
)
_OF_0_7 = _OF_0_8._replace(
    reads_owner_in_any_title=True, has_earlier_units=True, has_books_by_slug=True, counts_copied_assets=True
)
_OF_0_6 = _OF_0_7._replace(reads_books_in_titles=False, shortens_groups=True, logs_file_names=False)
_UP_TO_0_5 = _OF_0_6._replace(
    has_exact_keys=True, has_standard_books=True, shortens_groups=False, counts_copied_templates=True
)
# By the value of ``READER_EDITION``. The first releases logged no edition.
_EARLIER = {"": _UP_TO_0_5, "1": _UP_TO_0_5, "2": _UP_TO_0_5, "3": _OF_0_6, "4": _OF_0_7, "5": _OF_0_8}
_CURRENT = ReadingOptions()


def reading_options(edition: str | None) -> ReadingOptions:
    """Return how the readers of ``edition`` read files. None stands for a file that is not published."""
    if edition is None:
        return _CURRENT
    return _EARLIER.get(edition, _CURRENT)
