"""Prevents a county's custom pages and files from taking the URL of a village or a built-in page."""

from __future__ import annotations

from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.own_site.own_files import PORTAL_FILES, page_url
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.read.folders.find_files import RESERVED_SLUGS, County


def require_free_addresses(config: CountyConfig, county: County) -> None:
    """Raise SetupError if the URL of a custom page, or of a file that it links to, is already taken."""
    mkdocs_file = MkDocsFile(config.root)
    built_in = (*(RESERVED_SLUGS - {"assets"}), *PORTAL_FILES, *config.settings.languages)
    owners = dict.fromkeys(built_in, _("the program's own pages"))
    owners |= {township.folder: township.name for township in county.townships}
    owners |= {village.slug: village.name for village in county.villages}
    for name, address in _addresses(mkdocs_file).items():
        # Compare in lower case, because some file systems are case-insensitive.
        if owner := owners.get(address.lower()) or owners.get(address.lower().partition("/")[0]):
            problem = _("its address {address} is taken by “{owner}”; rename this file or its folder")
            file = config.display_path(mkdocs_file.files[name])
            raise SetupError(problem.format(address=address, owner=owner), file=file)
        owners[address.lower()] = name


def own_folders(root: Path) -> dict[str, str]:
    """Map each top-level name that a custom file uses to that file. New villages cannot take these names."""
    return {address.lower().partition("/")[0]: name for name, address in _addresses(MkDocsFile(root)).items()}


def _addresses(mkdocs_file: MkDocsFile) -> dict[str, str]:
    return {
        name: page_url(name) if name.endswith(".md") else name
        for name in (*mkdocs_file.pages, *mkdocs_file.linked)
    }
