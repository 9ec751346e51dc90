"""Messages of findings about mismatches between a published site, its log and its repository."""

from __future__ import annotations

from generator.core.language.finding_kinds import NOTICE
from generator.core.language.translate import N_, NN_, Wording

_REBUILD = N_(
    "Download the site again from a trusted source; if it is your own website, build and publish it again"
)
_ASK = N_(
    "Ask the publisher for the complete log, and compare it with any earlier copies and with the checksums printed on posters"
)

VERIFICATION: dict[str, Wording] = {
    # The site
    "site-no-manifest": Wording(
        N_("There is no usable manifest (manifest.json), so nothing can be checked"),
        N_("Make sure that you gave the site's top-level folder or the URL of its home page"),
        example="manifest.json",
    ),
    "site-file-missing": Wording(
        N_("This file is listed in the manifest but is missing from the site"),
        _REBUILD,
        example="qingshi/data/finance.csv",
    ),
    "site-file-changed": Wording(
        N_("The content does not match the checksum in the manifest; it was changed after publication"),
        _REBUILD,
        example="index.html",
    ),
    "site-file-extra": Wording(
        N_("This file is on the site but is not listed in the manifest"),
        N_("Remove any files that the program did not generate"),
        example="qingshi/list.csv",
    ),
    "site-not-logged": Wording(
        N_("The latest log entry does not match this site"),
        N_(
            "Either the site or the log is out of date or was modified; use a site and a log from the same publication"
        ),
        example="disclosure-log.jsonl 第 1 行",
    ),
    "list-over": Wording(
        N_("The display period for the list on this page ended on {day}"),
        N_(
            "Rebuild and publish the site immediately (cunwu build, cunwu publish): expired lists are reduced to counts and totals"
        ),
        example="qingshi/subsidy/2026Q3--elderly/index.html | day=2026-10-29",
    ),
    "list-withheld": Wording(
        N_(
            "The list's display period has ended; the server no longer serves it, but the site has not been updated"
        ),
        N_(
            "Build and publish again (cunwu build, cunwu publish): expired lists are reduced to counts and totals"
        ),
        example="qingshi/subsidy/2026Q3--elderly/index.html",
    ),
    "correction-missing": Wording(
        N_(
            "Log entry {number} proves that this version ({digest}) was published. It was later replaced or withdrawn, but the site lists no correction for it"
        ),
        N_(
            "Build again with cunwu build, then publish; if the site is not yours, ask its publisher to explain"
        ),
        example="content/qingxi/qingshi/finance/2026-11.csv | number=1 | digest=32364aff",
    ),
    "shown-not-logged": Wording(
        N_(
            "The site differs from the publication log in {count} of its records; these changes would not be listed as corrections"
        ),
        N_(
            "Build again with cunwu build and publish with cunwu publish; for somebody else's site, ask its publisher for an explanation"
        ),
        example="qingshi/shown.json | count=1",
    ),
    "record-loose": Wording(
        N_("This file is not as it was committed, so if it were published, it could not be verified later"),
        N_(
            "Commit the change first (approve it at the desk, or run git commit) or undo it, then build and publish"
        ),
    ),
    "site-outdated": Wording(
        N_(
            "Records or settings changed after the site was built, so the log would record a different version from the one on the pages"
        ),
        N_("Run cunwu build first, then publish"),
        example="content/qingxi/qingshi",
    ),
    "site-too-large": Wording(
        N_("The site is {size} MB, which exceeds the limit of {limit} MB"),
        N_(
            "Move to a bucket or your own server, as the hosting guide describes. If the limit can be raised, raise it and set size_limit_mb"
        ),
        example="site | size=1030 | limit=1024",
    ),
    # The log
    "log-missing": Wording(
        N_("There is no publication log, so earlier publications cannot be checked"),
        N_("Publishing with cunwu publish writes the log automatically"),
        example="disclosure-log.jsonl",
    ),
    "log-chain": Wording(
        N_("The log is broken at this line: an entry was changed, cut short, deleted, inserted or moved"),
        _ASK,
        example="disclosure-log.jsonl 第 1 行",
    ),
    "log-time": Wording(
        N_("Log entries with an earlier time than the previous entry: {count}"),
        N_(
            "The clock of the publishing computer was wrong at some time; check it. The log is still valid, because sequence numbers and checksums prove its order"
        ),
        NOTICE,
        example="count=1",
    ),
    "log-not-grown": Wording(
        N_(
            "The log does not continue the old copy or checksum that you gave: it was rewritten, or that belongs to another county"
        ),
        _ASK,
        example="disclosure-log.jsonl 第 1 行",
    ),
    "log-behind": Wording(
        N_("The repository's log is shorter than the site's (missing entries: {count})"),
        N_("Run git pull; if entries are still missing, ask the administrator to commit and push the log"),
        NOTICE,
        example="disclosure-log.jsonl | count=1",
    ),
    # Signatures and timestamps of the log
    "log-signature-line": Wording(
        N_("This line of the signature file cannot be read, or does not sign any entry of the log"),
        N_("Ask the publisher for the full signature file"),
        example="disclosure-log.sig.jsonl 第 2 行",
    ),
    "log-signature-early": Wording(
        N_(
            "There is a signature for log entry {number}, but the entry is not in the log: that publication did not finish"
        ),
        N_("Publish again; if the site is not yours, ask its publisher for the complete log"),
        NOTICE,
        example="disclosure-log.sig.jsonl | number=3",
    ),
    "log-signature-broken": Wording(
        N_("The signature of log entry {number} is not valid: {problem}"),
        _ASK,
        example="disclosure-log.sig.jsonl | number=2 | problem=内容与签名不符，签名后被改动过",
    ),
    "log-signature-unknown": Wording(
        N_("Log entry {number} was signed with an unknown key (claiming to be {signer})"),
        N_("Check with the publisher; if the key really is theirs, add it to site_config/allowed_signers"),
        example="disclosure-log.sig.jsonl | number=1 | signer=县农经科",
    ),
    "log-signature-expired": Wording(
        N_("The key that signed log entry {number} has since expired ({signer})"),
        N_(
            "Only the timestamp can prove that the key was valid at the time of signing; verify it with --tsa-ca"
        ),
        NOTICE,
        example="disclosure-log.sig.jsonl | number=1 | signer=县农经科",
    ),
    "log-unsigned": Wording(
        N_("This county requires a signed log, but the latest entry is not signed"),
        N_(
            "Publish with --key to specify an SSH key, or with --sign to use the key in the git configuration. On a server, set the key with cunwu install-server --key"
        ),
        example="x 第 2 行",
    ),
    "log-stamp-broken": Wording(
        N_("The timestamp of log entry {number} is not valid: {problem}"),
        _ASK,
        example="disclosure-log.tsr/000002.tsr | number=2 | problem=内容与时间戳不符，盖时间戳后被改动过",
    ),
    "log-stamp-late": Wording(
        N_("The time in log entry {number} differs from its timestamp ({stamped}) by more than a day"),
        N_("Only the time in the timestamp can be verified; ask the publisher to explain the difference"),
        NOTICE,
        example="disclosure-log.tsr/000001.tsr | number=1 | stamped=2026-07-03 02:11:40 UTC",
    ),
    # Expired lists of persons and their commitments
    "seal-page-differs": Wording(
        N_("The number of households or the totals on the page do not match this list's commitment"),
        N_(
            "The commitment was written while the list was on display and is authoritative; ask the publisher to explain"
        ),
        example="xi/welfare_list/2025Q4--elderly/index.html",
    ),
    "seal-not-logged": Wording(
        N_("This list commitment was never recorded in the publication log"),
        N_(
            "A different commitment was recorded when the list was on display, or the log is incomplete; ask the publisher to explain"
        ),
        example="xi/data/welfare-list-2025q4-elderly.sealed.yaml",
    ),
    # The repository
    "history-behind": Wording(
        NN_(
            "This repository lacks the records of the site's last {count} publication, so it cannot be verified",
            "This repository lacks the records of the site's last {count} publications, so they cannot be verified",
        ),
        N_(
            "Run git pull and verify again. If they are still missing, the history may have been rewritten: ask the administrator to explain"
        ),
        counted_by="count",
        example="disclosure-log.jsonl | count=2",
    ),
    "history-rewritten": Wording(
        N_(
            "The version registered in log entry {number} is not in the repository's history, and no purge record explains it"
        ),
        N_(
            "The history may have been rewritten; ask the administrator to explain, and save a copy of the current log"
        ),
        example="finance/2026-09.csv | number=1",
    ),
    "purge-unsigned": Wording(
        N_(
            "The purge record for log entry {number} is not signed, so it is not possible to verify who ran the purge"
        ),
        N_(
            "The county had no list of signers at the time; for later purges, add a key to site_config/allowed_signers and sign with --key"
        ),
        NOTICE,
        example="purges/2026-11-02-1.json | number=3",
    ),
    "purge-unpublished": Wording(
        N_("This site was published before this purge, and may still show the purged content"),
        N_("Rebuild and publish the site immediately"),
        example="purges/2026-10-20-1.json",
    ),
    "purge-unproved": Wording(
        N_("Log entry {number} refers to a purge whose record is missing, incomplete or not validly signed"),
        N_("Ask the administrator for the purge records and signatures in the purges folder"),
        example="disclosure-log.jsonl 第 3 行 | number=3",
    ),
}
