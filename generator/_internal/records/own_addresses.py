"""Keeps a county's own pages and files off the addresses of its villages and of the portal."""

from __future__ import annotations

from pathlib import Path

from generator._internal.config.county_config import CountyConfig
from generator._internal.config.own_site.mkdocs_file import MkDocsFile
from generator._internal.config.own_site.own_files import PORTAL_FILES, page_url
from generator._internal.messages import _
from generator._internal.model.finding import SetupError
from generator._internal.records.find_files import RESERVED_SLUGS, County


def require_free_addresses(config: CountyConfig, county: County) -> None:
    """Raise SetupError where a page, or a file that it links to, would take the place of another."""
    own = MkDocsFile(config.root)
    ours = (*(RESERVED_SLUGS - {"assets"}), *PORTAL_FILES, *config.settings.languages)
    owners = dict.fromkeys(ours, _("程序自己的网页"))
    owners |= {township.folder: township.name for township in county.townships}
    owners |= {village.slug: village.name for village in county.villages}
    for name, address in _addresses(own).items():
        # Some file systems do not tell capitals apart.
        if owner := owners.get(address.lower()) or owners.get(address.lower().partition("/")[0]):
            problem = _("它的网址 {address} 已经归「{owner}」用了，请给这个文件或它的文件夹换个名字")
            file = config.display_path(own.files[name])
            raise SetupError(problem.format(address=address, owner=owner), file=file)
        owners[address.lower()] = name


def own_folders(root: Path) -> dict[str, str]:
    """Return the names that no new village or township can take, each with the file that has it."""
    return {address.lower().partition("/")[0]: name for name, address in _addresses(MkDocsFile(root)).items()}


def _addresses(own: MkDocsFile) -> dict[str, str]:
    return {name: page_url(name) if name.endswith(".md") else name for name in (*own.pages, *own.linked)}
