"""What a pipeline's earlier steps and runs know about the built site, so that publishing repeats nothing."""

from __future__ import annotations

from dataclasses import dataclass, field

from generator.core.values.manifest import Manifest


@dataclass(frozen=True, slots=True)
class PipelineSite:
    """A pipeline's built site. Villages are given by the root hashes of their manifests."""

    # The manifest of the last release, if its files passed today's privacy rules.
    passed: Manifest = field(default_factory=lambda: Manifest({}))
    # Whether the job's folders are discarded, because a code host or a bucket serves the site. The built
    # villages can then be moved into the release.
    is_disposable: bool = False
    # The villages whose files this run took from the cache, and hashed.
    restored: frozenset[str] = frozenset()
    # The villages that the bucket has already. Their pages stay in the cache, and the release lacks them.
    # They passed today's rules, and have no expired list, because the build would have given them new pages.
    uploaded: frozenset[str] = frozenset()

    def has_passed(self, part: str, root_hash: str) -> bool:
        """Return whether the village with the manifest ``part`` needs no privacy scan."""
        return self.passed.parts.get(part) == root_hash

    def is_checked(self, part: str, root_hash: str) -> bool:
        """Return whether a village can enter the release unread."""
        return self.is_disposable and root_hash in self.restored and self.has_passed(part, root_hash)
