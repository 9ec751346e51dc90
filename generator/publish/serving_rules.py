"""The media types and caching rules of a site's files, for web servers and buckets alike."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.core.config.county_config import CountyConfig
from generator.core.values.site import AFTER, file_name

IMMUTABLE = "public, max-age=31536000, immutable"
FIVE_MINUTES = "public, max-age=300"
REVALIDATE = "no-cache"
NO_STORE = "no-store"
LIST_ROBOTS = "noindex, noarchive, nosnippet"
# An asset with a hash of its content in its name, such as /assets/site.1a2b3c4d.css.
HASHED = r"^/assets/.*\.[0-9a-f]{8}\.[a-z0-9]+$"
# Search indexes and manifests must be from the same release as the pages and service worker that read them.
SAME_RELEASE = r"(^|/)(search/[^/]+\.json|manifest\.json)$"
# The files that may be five minutes out of date. This is not every type in ``MEDIA_TYPES``: pages, and the
# publication log (jsonl) with its signatures and timestamps, are revalidated on every request.
DOWNLOADS = r"\.(csv|json|yaml|xml|ics|pdf|xlsx|zip|png|jpe?g|webp|svg|txt)$"
# Servers normalise the path "/." away, so this pattern matches no request.
_NO_PATH = r"^/\.$"

MEDIA_TYPES: Mapping[str, tuple[str, ...]] = {
    "text/html": ("html",),
    "text/css": ("css",),
    "text/javascript": ("js",),
    "text/csv": ("csv",),
    "text/calendar": ("ics",),
    "text/plain": ("txt", "md"),
    "application/json": ("json",),
    "application/jsonl": ("jsonl",),
    "application/yaml": ("yaml",),
    "application/xml": ("xml",),
    "application/manifest+json": ("webmanifest",),
    "application/pdf": ("pdf",),
    "application/zip": ("zip",),
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": ("xlsx",),
    # Signatures, timestamps, and the files that replace a list's pages when its display period ends.
    "application/octet-stream": ("sig", "tsr", AFTER.removeprefix(".")),
    "image/svg+xml": ("svg",),
    "image/png": ("png",),
    "image/jpeg": ("jpg", "jpeg"),
    "image/webp": ("webp",),
}
# The types that need a charset in their header.
TEXT_TYPES = tuple(
    kind
    for kind in MEDIA_TYPES
    if kind.startswith("text/") or kind.endswith(("json", "jsonl", "yaml", "xml"))
)


def caching_rules(list_pattern: str) -> tuple[tuple[str, str], ...]:
    """Return path patterns with their Cache-Control values; the first match applies.

    ``list_pattern`` matches the pages that must not be cached. Any other path gets ``REVALIDATE``.
    """
    return (
        (list_pattern, NO_STORE),
        (HASHED, IMMUTABLE),
        (SAME_RELEASE, REVALIDATE),
        (DOWNLOADS, FIVE_MINUTES),
    )


def temporary_pages_pattern(lists: Sequence[str], languages: Sequence[str] = ()) -> str:
    """Return a regular expression for the URLs of ``lists``, the items that list persons for a limited time.

    ``languages`` are the folders of further languages.
    """
    if not lists:
        return _NO_PATH
    language_folder = f"(({'|'.join(languages)})/)?" if languages else ""
    # A download is named ITEM-PERIOD, so its name without a period ends with the hyphen.
    download_names = "|".join(file_name(name, "").removesuffix("-") for name in lists)
    # The pattern matches /en/VILLAGE/ITEM/… and /VILLAGE/data/ITEM-2026…, for example.
    return rf"^/{language_folder}[^/]+/(({'|'.join(lists)})/|data/({download_names})-[0-9])"


def temporary_lists(config: CountyConfig) -> tuple[str, ...]:
    """Return the names of the items that are lists of persons, which are public only for a limited time."""
    return tuple(sorted({item.name for item in config.catalogue.private_items()}))


def languages_below(config: CountyConfig) -> tuple[str, ...]:
    """Return the folders of the further languages, such as "en". The main language has no folder."""
    return tuple(language.code for language in config.languages[1:])
