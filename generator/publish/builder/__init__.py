"""The incremental build: detects changed villages, renders them in workers and writes the output.

Changes are detected from git's index rather than from the commit's tree, because a checkout may convert line
endings. File sizes and times are used where git cannot answer. If you make a page depend on the publication
log in a new way, update ``harmless_first_line`` and ``past_before_log`` too.

``build/state`` is a cache that may be deleted at any time. The audit's red flags are stored outside it,
because pipelines upload that folder to where others can read it.

When the site is published, a village keeps the pages that are already online if it would lose a page, was not
built, or is pinned by a rollback. Its expired lists of persons are still removed.
"""
