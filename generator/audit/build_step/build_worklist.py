"""Writes the pages of the worklist whose inputs changed into the audit site.

The list of these pages is stored in the private cache of flags, because even their file names reveal which
flags were raised.

The *worklist* is the auditor's list of the county's flags. An *edition* is the audit site in one language.
"""

from __future__ import annotations

import shutil
from datetime import date

from generator.audit.flags.lot_seed import lot_seed
from generator.compare.versions.log_cache import has_log
from generator.core.config.county_config import CountyConfig
from generator.core.language.languages import ENGLISH
from generator.core.system.cache_database import CacheDatabase
from generator.core.system.packed_text import digest_of
from generator.core.values.period import Period
from generator.publish.builder.built_sites import BuiltSite, BuiltSites
from generator.publish.builder.flag_cache import FlagCache
from generator.publish.builder.portal.page_groups import SiteTarget, write_changed_groups
from generator.publish.builder.portal.portal_context import PortalContext
from generator.publish.builder.write_output import WriteResult, is_unchanged
from generator.read.folders.find_files import County

_WORKLIST = "_worklist"
_FRONT = "front pages of worklist"
_SEED = "seed of lots"


def write_worklist(
    config: CountyConfig, county: County, context: PortalContext, flags: FlagCache, lists_head: str
) -> tuple[list[str], WriteResult]:
    """Write the worklist's pages except the first, whose content is returned for each edition.

    ``lists_head`` is the commit of the private content folder, or "" if that has no repository of its own.
    """
    cache = flags.database
    sites = BuiltSites(flags.database)
    seed = _seed(config, context.as_of, lists_head, cache)
    digests = flags.digests()
    sources = config.settings.private_content is not None, has_log(config)
    inputs = digest_of(
        context.setup, repr((context.as_of, seed, sources, county.townships, digests, context.unbuilt))
    )
    inputs = digest_of(
        inputs,
        *(f"{village.folder} {village.slug} {village.name} {village.kind}" for village in county.villages),
    )
    former = sites.get(_WORKLIST)
    fronts = cache.get_json(_FRONT, inputs)
    if fronts is not None and former.source_digest == inputs and is_unchanged(context.audit, former.stats):
        return list(fronts), WriteResult(former.stats.keys(), 0, 0)
    # A build that changes no flag loads neither the red flags nor the templates.
    from generator.audit.build_step.worklist_groups import groups_by_edition
    from generator.audit.pages.worklist_addresses import FOLDER

    if not former.stats:
        # Without the list of an earlier build, the pages of flags that are gone would never be removed.
        shutil.rmtree(context.audit / FOLDER, ignore_errors=True)
        shutil.rmtree(context.audit / ENGLISH / FOLDER, ignore_errors=True)
    editions = groups_by_edition(config, county, context, flags, seed)
    groups = [group for edition in editions for group in edition.all()]
    target = SiteTarget(_WORKLIST, context.audit, sites)
    written = write_changed_groups(target, groups, BuiltSite(inputs, context.as_of), {})
    fronts = [edition.front() for edition in editions]
    cache.replace_json(_FRONT, inputs, fronts)
    for edition in editions:
        edition.keep()
    return fronts, written._replace(paths=sites.get(_WORKLIST).stats.keys())


def _seed(config: CountyConfig, day: date, lists_head: str, cache: CacheDatabase) -> str:
    key = f"{lists_head} {Period.holding(day, 'quarter').text}"
    seed = cache.get_json(_SEED, key) if lists_head else ""
    if seed is None:
        seed = lot_seed(config, day)
        cache.replace_json(_SEED, key, seed)
    return str(seed)
