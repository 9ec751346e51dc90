"""Says which pages a publication kept or withdrew, and the status of a rollback.

A village is "kept" when its previous pages stay online, because the new ones failed or a rollback still
applies.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from generator.core.language import _, join_list, join_texts
from generator.core.values.manifest import HELD, KEPT, Manifest
from generator.core.values.publication_log import LogEntry, LogKind
from generator.publish.releases.kept_villages import KeepReason, KeptVillage
from generator.publish.releases.plan_release import ReleaseNotice

_MAX_LISTED = 10


def notice_lines(notice: ReleaseNotice, target: Path) -> Iterator[str]:
    """Yield the messages about kept, withdrawn and rolled-back pages for the person who publishes."""
    for path in notice.stand_ins:
        yield _(
            "{path} has an error, so its last readable version was used and all pages are still there; "
            "please correct it and push again"
        ).format(path=path)
    if notice.absent:
        yield _("These villages were not published, and have no earlier pages to keep: {names}").format(
            names=_listed(notice.absent)
        )
    kept = [village for village in notice.kept if village.slug not in notice.absent]
    broken = [village for village in kept if village.reason is not KeepReason.ROLLBACK]
    for village in broken:
        yield _(
            "The pages of {slug} stay as they were last published, "
            "and none of this village's new changes is published: {why}"
        ).format(slug=village.slug, why=_why(village))
    if any(village.reason in (KeepReason.GONE, KeepReason.TAKEN) for village in broken):
        yield _(
            "The county's portal (links to villages, search, feeds, "
            "downloads) also stays as it was last published"
        )
    if faulty := [village for village in broken if village.reason is not KeepReason.UNREACHED]:
        yield _advice(faulty[0], target)
    for village in notice.lost:
        if village.reason is not KeepReason.ROLLBACK:
            message = _(
                "Published pages of {slug} were taken down (because of --drop, "
                "a purge, or personal data in the old pages): {why}"
            )
            yield message.format(slug=village.slug, why=_why(village))
    if notice.waiting:
        yield _(
            "The changes to {paths} have errors, so the site keeps what was published; "
            "fix them and push again"
        ).format(paths=_listed(notice.waiting))
    if notice.hidden:
        yield _(
            "The published {paths} now has errors. Its content was removed from the site, "
            "with an explanation on its page and in the corrections. Fix it and push again"
        ).format(paths=_listed(notice.hidden))
    if notice.withdrawn:
        yield _("Published records withdrawn and listed among the corrections ({count}): {paths}").format(
            count=len(notice.withdrawn), paths=_listed(notice.withdrawn)
        )
    yield from notice.late
    yield from _rollback_lines(notice, target)


def loss_refusal(village: KeptVillage, target: Path) -> str:
    """Return why nothing is published on a code host, which cannot keep the pages of one ``village``."""
    problem = _("Nothing new is published, because {slug} would lose published pages: {why}")
    return join_texts("\n", (problem.format(slug=village.slug, why=_why(village)), _advice(village, target)))


def _advice(village: KeptVillage, target: Path) -> str:
    return _(
        "Fix this and push again. To remove the pages instead, "
        "an administrator must run cunwu publish {target} --drop {slug} --push"
    ).format(target=target, slug=village.slug)


def kept_notes(manifest: Manifest | None, entries: Sequence[LogEntry] = ()) -> Iterator[str]:
    """Yield messages about the pages of a published site that are older than the commit in its manifest."""
    kept = manifest.named(KEPT) if manifest is not None else ()
    held = manifest.named(HELD) if manifest is not None else ()
    if kept:
        yield _(
            "Because of errors, the site still shows earlier versions of these, "
            "not the versions now in the repository: {names}"
        ).format(names=_listed(kept))
    if held:
        yield _(
            "These villages and the county's portal are still rolled back, "
            "and do not reflect the current repository: {names}"
        ).format(names=_listed(held))
    if held or (entries and entries[-1].kind == LogKind.ROLLBACK):
        yield _(
            "The pages that were rolled back were built earlier, and do not yet list the later corrections: "
            "see cunwu diff --corrections"
        )


def _rollback_lines(notice: ReleaseNotice, target: Path) -> Iterator[str]:
    rolled_back = [village.slug for village in notice.kept if village.reason is KeepReason.ROLLBACK]
    if rolled_back:
        yield _(
            "Still rolled back: {names}, with the county's portal (search, feeds, downloads). "
            "They will be published again when the records or settings "
            "that prompted the rollback are changed. To serve the newest site, run cunwu publish {target}"
        ).format(names=_listed(rolled_back), target=target)
    if notice.ends_rollback:
        yield _(
            "This ends the rollback: the site again shows what is in the repository. "
            "Check that the reason for the rollback has been resolved"
        )
    elif notice.released:
        yield _("These villages have changed and are no longer rolled back: {names}").format(
            names=_listed(notice.released)
        )


def _why(village: KeptVillage) -> str:
    if village.reason is KeepReason.GONE:
        return _("the repository no longer has a village with this slug")
    if village.reason is KeepReason.TAKEN:
        return _("the village.yaml of another village claims this slug")
    if village.reason is KeepReason.UNREACHED:
        return _("this publication lacks its lists or receipts")
    if village.reason is KeepReason.UNBUILT:
        return _("the village was not built; see the build output for the reason")
    return _("the published {paths} no longer produces a page; run cunwu check to see why").format(
        paths=_listed(village.records)
    )


def _listed(names: Sequence[str]) -> str:
    text = join_list(names[:_MAX_LISTED])
    if len(names) <= _MAX_LISTED:
        return text
    return _("{names} and others, {count} in total").format(names=text, count=len(names))
