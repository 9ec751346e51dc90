"""The steps of a deployment that concern its mirrors, and what their failures mean for its outcome."""

from __future__ import annotations

from generator.core.config.county_config import CountyConfig
from generator.core.git.remote.push_outcome import Outcome
from generator.core.language import _, join_list
from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.deploy_job import JobRun, StepError
from generator.publish.deploy.verify_bucket import require_pages_removed, verify_bucket
from generator.publish.mirrors.bucket_client import Bucket
from generator.publish.mirrors.bucket_index import INDEX, BucketIndex, read_root, village_digest
from generator.publish.mirrors.bucket_keys import environment_keys, stored_keys
from generator.publish.mirrors.bucket_objects import Headers
from generator.publish.mirrors.known_mirrors import KnownMirror
from generator.publish.mirrors.list_items import configured_lists
from generator.publish.mirrors.mirror_access import open_bucket
from generator.publish.mirrors.update_mirrors import update_mirrors
from generator.publish.storage.release_folders import CURRENT


def require_bucket(run: JobRun, mirror: KnownMirror) -> Bucket:
    """Return the pipeline's bucket; raises StepError if it cannot be used."""
    if run.bucket is None:
        with run.step(
            _("the bucket cannot be used; see above. Expired lists cannot be removed until this is fixed")
        ):
            run.bucket = open_bucket(mirror, environment_keys() or stored_keys(run.job.root, mirror))
    return run.bucket


def has_whole_release(bucket: Bucket, log: bytes) -> bool:
    """Return whether the release with the publication ``log`` was uploaded to its end; raises SetupError."""
    index = read_root(bucket.read(INDEX) or b"")
    return index is not None and index.is_complete and bucket.read(LOG) == log


def villages_in_bucket(bucket: Bucket, config: CountyConfig, release: Manifest) -> set[str]:
    """Return the root hashes of the villages of ``release`` that an upload would skip; raises SetupError."""
    index = read_root(bucket.read(INDEX) or b"") or BucketIndex()
    headers = Headers.of(configured_lists(config).pattern)
    return {
        root_hash
        for part, root_hash in release.parts.items()
        if index.has_village(part, village_digest(root_hash, headers))
    }


def deploy_mirrors(run: JobRun) -> None:
    """Update the job's bucket and the noted mirrors; a failure makes a good outcome ``unverified``."""
    try:
        _update_and_verify(run)
    except StepError as error:
        if run.outcome.is_served and run.outcome is not Outcome.UNLOGGED:
            run.note(Outcome.UNVERIFIED, str(error))
        else:
            run.console.warn(str(error))
        if run.job.bucket and not run.job.is_scheduled:
            # A pipeline's bucket is the site that villagers read, so a run for a push must fail too.
            run.fail_after_deploying(str(error))


def _update_and_verify(run: JobRun) -> None:
    job = run.job
    with run.step(_("the copies were not updated; see above"), title=_("Copies")):
        updates = update_mirrors(job.root, job.target, [job.bucket] if job.bucket else [], run.console)
    if job.bucket and updates[job.bucket].is_complete:
        with run.step(_("the live site failed verification; see above")):
            verify_bucket(job, require_bucket(run, job.bucket), updates[job.bucket].touched, run.console)
            if job.is_staged:
                require_pages_removed(job.root, job.target / CURRENT)
    if failed := [mirror.name for mirror, update in updates.items() if not update.is_complete]:
        raise StepError(
            _("these places are not up to date (see above): {names}").format(names=join_list(failed))
        )
