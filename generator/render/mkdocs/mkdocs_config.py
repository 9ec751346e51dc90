"""Loads the county's mkdocs.yml safely, and adds the county's settings to it."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from pathlib import Path
from types import MappingProxyType
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from generator.core.config.own_site.mkdocs_file import FILE, THEME, MkDocsFile
from generator.core.config.settings import Settings
from generator.core.language import _
from generator.core.language.translate import lazy_messages
from generator.core.values.finding import SetupError
from generator.core.values.site import Site
from generator.render.mkdocs.site_menu import TAB_TOPICS
from generator.render.mkdocs.theme_folder import base_styles, place_theme, published_name
from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.own_assets import PACKAGE_THEME

if TYPE_CHECKING:
    from mkdocs.config.defaults import MkDocsConfig

# Draws the QR code of a page; the browser loads it when a reader asks for the code.
CODE_SCRIPT = "assets/qr.js"
# The mark in the header and footer. It is also the default icon, so browsers load it only once.
MARK = "assets/cunwu.svg"
# The rules for the header of the audit site.
_AUDIT_STYLE = "assets/audit.css"
NOTHING: Mapping[str, object] = MappingProxyType({})

_KNOWN_HOSTS = ("GitHub", "GitLab", "Bitbucket")


def load_configuration(root: Path, settings: Settings, mkdocs_file: MkDocsFile | None = None) -> MkDocsConfig:
    """Return the base configuration of every site; raise SetupError when mkdocs.yml is missing or broken."""
    # Imported here because most builds have their frames cached, and never load MkDocs.
    from mkdocs.config.defaults import MkDocsConfig

    config = MkDocsConfig(config_file_path=str(root / FILE))
    mkdocs_file = mkdocs_file or MkDocsFile(root)
    config.load_dict(mkdocs_file.for_mkdocs())
    theme = config.data.get("theme")
    if isinstance(theme, dict) and not (root / str(theme.get("custom_dir", ""))).is_dir():
        # git stores no empty folder, so a county without a custom theme has no theme folder.
        theme.pop("custom_dir", None)
    # The pages are already rendered, so MkDocs needs no hooks, Markdown extensions or documents.
    config.load_dict({"hooks": [], "markdown_extensions": [], "plugins": [], "docs_dir": str(PACKAGE_THEME)})
    given_name = config.get("repo_name")
    errors, _warnings = config.validate()
    for key, reason in errors:
        raise _setting_error(key, str(reason))
    if config.repo_url and not given_name and config.repo_name not in _KNOWN_HOSTS:
        # MkDocs names any other host by its first label, which turns git.example.org into "Git".
        config.repo_name = urlsplit(config.repo_url).hostname
    custom = CountyTheme(theme_folder(config, root))
    config.theme["has_templates"] = bool(CountyTheme(root / THEME).used or custom.used)
    config.extra["has_custom_main"] = mkdocs_file.has_custom_main and "main.html" in custom.used
    config.theme["copies"] = custom.copies
    complete_configuration(config, settings, mkdocs_file)
    return config


def theme_folder(config: MkDocsConfig, root: Path) -> Path:
    """Return the folder of the county's own templates and assets; raises SetupError.

    The folder must lie inside ``root``: a county must not publish other files of the machine.
    """
    folder = Path(config.theme.custom_dir or root / THEME)
    if not folder.resolve().is_relative_to(root.resolve()):
        with lazy_messages():
            problem = _("should be a folder inside the county folder, such as {folder}").format(folder=THEME)
        raise _setting_error("theme.custom_dir", problem)
    return folder


def complete_configuration(config: MkDocsConfig, settings: Settings, mkdocs_file: MkDocsFile) -> None:
    """Add the package's theme folder, and the county's own files and template variables, to ``config``."""
    place_theme(config.theme)
    config.theme["own_files"] = mkdocs_file.files
    config.theme["colour"] = mkdocs_file.colour
    config.theme["has_own_site"] = bool(
        mkdocs_file.logo or mkdocs_file.menu or config.extra["has_custom_main"]
    )
    logo = mkdocs_file.logo and published_name(config.theme, mkdocs_file.logo)
    config.extra.update(
        tab_topics=list(TAB_TOPICS),
        own_menu=mkdocs_file.menu,
        own_logo=logo,
        own_colour=mkdocs_file.colour,
        own_copyright=mkdocs_file.copyright,
    )
    config.site_url = site_address(settings) or None
    config.extra.update(county_facts(settings))
    sheets = (*base_styles(config.theme), *config.extra_css)
    config.extra_css = [_asset_name(config, "extra_css", name) for name in sheets]
    config.extra_javascript = [
        _asset_name(config, "extra_javascript", name) for name in config.extra_javascript
    ]
    config.theme["favicon"] = _asset_name(config, "theme.favicon", config.theme["favicon"])
    config.extra["code_script"] = published_name(config.theme, CODE_SCRIPT)
    config.extra["mark"] = published_name(config.theme, MARK)
    config.extra["audit_style"] = published_name(config.theme, _AUDIT_STYLE)


def _asset_name(config: MkDocsConfig, key: str, name: object) -> str:
    """Return the published name of a file that mkdocs.yml lists; a missing file is reported under ``key``."""
    try:
        return published_name(config.theme, str(name))
    except SetupError as error:
        if error.file != FILE:
            raise
        raise _setting_error(key, error.problem) from None


def _setting_error(key: str, problem: str) -> SetupError:
    """Return the error for a key of mkdocs.yml, to be printed in the user's language and not the page's."""
    with lazy_messages():
        return SetupError(problem, file=FILE, key=key)


def site_address(settings: Settings) -> str:
    """Return the site's public address, ending in "/"; "" if the settings give none."""
    return f"{settings.site_url.rstrip('/')}/" if settings.site_url else ""


def county_facts(settings: Settings) -> dict[str, object]:
    """Return the county's template variables for the theme."""
    return {
        "county": settings.county_name,
        "portal": settings.title,
        "top": "",
        "is_demo": settings.is_demo,
        "demo_day": settings.demo_day.isoformat() if settings.demo_day else "",
        "filing_numbers": list(settings.filing_numbers),
    }


def with_names(
    config: MkDocsConfig, heading: str, *, name: str, home: str, more: Mapping[str, object] = NOTHING
) -> MkDocsConfig:
    """Return a copy of ``config`` with a site's heading, short name and address.

    ``more`` holds the additional variables of a site with several languages.
    """
    site_config = copy.copy(config)
    extra = {**config.extra, "name": name, "home": home, **more}
    site_config.data = {**config.data, "site_name": heading, "extra": extra}
    return site_config


def short_name(site: Site) -> str:
    """Return a site's name without its subtitle: "Qingshi" for "Qingshi · Village affairs"."""
    return site.name.partition(" · ")[0]
