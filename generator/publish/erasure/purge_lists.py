"""Connects a purge of the private repository with the signers and the log of the public one.

A purge rewrites the git history to remove personal data. The private repository holds the lists of persons.
"""

from __future__ import annotations

from pathlib import Path

from generator.core.config.settings import lists_folder
from generator.core.git.file_versions import committed_names
from generator.core.git.run_git import git_output
from generator.core.git.ssh_signatures import Signer, find_signer
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.privacy.purge.purge_record import ALLOWED
from generator.read.folders.stored_files import record_key

_SETTINGS = "site_config/county.yaml"


def holds_lists(root: Path) -> bool:
    """Return whether ``root`` is assumed to be the private repository, as it has no county.yaml."""
    return not (root / _SETTINGS).is_file()


def county_beside(root: Path) -> Path | None:
    """Return the county, around or beside ``root``, whose lists are in that repository."""
    beside = sorted(path.parents[1] for path in root.parent.glob(f"*/{_SETTINGS}"))
    if not holds_lists(root):
        return None
    for county in (root.parent, *beside):
        private = lists_folder(county)
        if private is not None and private.resolve().is_relative_to(root):
            return county
    return None


def with_former_names(root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:
    """Return ``paths``, and in the private repository also the names of their earlier versions."""
    if county_beside(root) is None:
        return paths
    names = (
        name
        for path in paths
        for name in committed_names(root, path, lambda list_path: (record_key(list_path),))
    )
    return tuple(dict.fromkeys(names))


def purge_signer(root: Path, key: Path | None) -> Signer:
    """Return the signer of a purge at ``root``. A purge of lists needs a key that their county allows."""
    county = county_beside(root)
    if county is not None and (county / ALLOWED).is_file():
        signs_from = root if git_output(root, "config", "user.signingkey") else county
        try:
            return find_signer(signs_from, key, county / ALLOWED)
        except SetupError as problem:
            message = _(
                "A purge of lists is signed with a key listed in the county's repository ({folder}); "
                "to skip signing, add --unsigned. {problem}"
            )
            raise SetupError(message.format(folder=county, problem=problem)) from None
    if holds_lists(root) and not (root / ALLOWED).is_file():
        raise SetupError(
            _(
                "A purge of lists is signed with a key listed in the county's repository ({file}), "
                "and that file was not found beside this one. Clone the county's repository beside it "
                "and list the key there; to skip signing, add --unsigned"
            ).format(file=ALLOWED)
        )
    return find_signer(root, key, root / ALLOWED)
