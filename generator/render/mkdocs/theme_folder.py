"""Finds theme files (the county's, then ours, then Material's) and translates the scripts' messages.

A "published name" has a digest of the file's content before its suffix, such as assets/cunwu.1a2b3c4d.js.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.config.own_site.mkdocs_file import FILE, STYLE
from generator.core.config.own_site.own_files import file_in
from generator.core.config.own_site.primary_colour import colour_rules
from generator.core.language import _, translate_message
from generator.core.language.embedded_messages import file_with_chinese_messages
from generator.core.language.translate import lazy_messages
from generator.core.values.finding import SetupError
from generator.core.values.site import File
from generator.privacy.redact.clean_own_file import shown_content
from generator.render.templating.own_assets import PACKAGE_THEME, compact, with_digest
from generator.render.templating.page_styles import SUMS_STYLE

if TYPE_CHECKING:
    from mkdocs.theme import Theme

# Search pages link to the first of these scripts, which loads the others.
SEARCH_SCRIPT = "assets/search.js"
_TRADITIONAL_SCRIPT = "assets/traditional.js"
SEARCH_SCRIPTS = (
    SEARCH_SCRIPT,
    _TRADITIONAL_SCRIPT,
    "assets/ranking.js",
    "assets/cards.js",
    "assets/county.js",
)
# The first script loads these on a tap, or on the pages that need them, so no page links to them.
_FIRST_SCRIPT = "assets/cunwu.js"
# Published at the start of the first script, also of a county's copy, so that every other script can use it.
_FORMAT_SCRIPT = "assets/format.js"
BILL_SCRIPT = "assets/bill.js"
VILLAGES_SCRIPT = "assets/villages.js"
_OWNERS_SCRIPT = "assets/owners.js"
PICTURE_SCRIPTS = ("assets/qr.js", "assets/picture.js", "assets/share.js")
TAP_SCRIPTS = (
    "assets/panel.js",
    "assets/points.js",
    "assets/listen.js",
    "assets/asking.js",
    BILL_SCRIPT,
    _OWNERS_SCRIPT,
    "assets/periods.js",
    "assets/groups.js",
    VILLAGES_SCRIPT,
    *PICTURE_SCRIPTS,
)
# The scripts that a script may load, whose names it needs with their digests.
_LOADED_BY = {
    _FIRST_SCRIPT: TAP_SCRIPTS,
    BILL_SCRIPT: (_OWNERS_SCRIPT,),
    SEARCH_SCRIPT: SEARCH_SCRIPTS[1:],
    VILLAGES_SCRIPT: (_TRADITIONAL_SCRIPT,),
}
# These two names carry no digest: browsers poll the worker for updates, other programs fetch the picture.
WORKER = "sw.js"
SHARE_PICTURE = "assets/share.png"
# The scripts that contain messages; the search script gets its messages from the search page.
SPEAKING_SCRIPTS = (_FIRST_SCRIPT, _FORMAT_SCRIPT, "assets/reader.js", *TAP_SCRIPTS)
# The text of a call such as _("Search") in a script.
_MESSAGE = re.compile(r'\b_\("((?:[^"\\]|\\.)*)"')
_IMPORT = re.compile(rb'@import "\.\./((?:styles|assets)/\w+\.css)";')
# Lists the source files of the built-in styles.
BASE_STYLE = "assets/base.css"
# Custom templates need not link to the sheets of single pages, and may add lines to the footer.
_CUSTOM_STYLES = (
    SUMS_STYLE,
    "assets/kinds.css",
    "assets/subsidies.css",
    "assets/township.css",
    "styles/custom_footer.css",
)
_DIGEST = re.compile(r"\.[0-9a-f]{8}(?=\.\w+$)")


def place_theme(theme: Theme) -> None:
    """Insert the package's templates in the search path, after the county's and before Material's."""
    if str(PACKAGE_THEME) not in theme.dirs:
        theme.dirs.insert(0 if theme.custom_dir is None else 1, str(PACKAGE_THEME))


def published_name(theme: Theme, name: str) -> str:
    """Return ``name`` with a digest of the content, so that browsers may keep the file for ever."""
    return with_digest(name, content_of(theme, name))


def content_of(theme: Theme, name: str) -> bytes:
    """Return the content of ``name``, be it the theme's own name or a published one."""
    source = source_of(theme, name)
    if source is None:
        # The current language is the page's, but the error is printed in the user's.
        with lazy_messages():
            raise SetupError(
                _("{file} was not found; put it in the docs folder").format(file=name), file=FILE
            )
    is_ours = source.is_relative_to(PACKAGE_THEME)
    content = source.read_bytes() if is_ours else shown_content(source)
    plain_name = _DIGEST.sub("", name)
    if plain_name in SPEAKING_SCRIPTS:
        content = file_with_chinese_messages(content, source.suffix)
    if plain_name == _FIRST_SCRIPT:
        content = content_of(theme, _FORMAT_SCRIPT) + b"\n" + content
    for script in _LOADED_BY.get(plain_name, ()):
        content = content.replace(f'"{script}"'.encode(), f'"{published_name(theme, script)}"'.encode())
    if is_ours and source.suffix == ".css":
        content = _IMPORT.sub(lambda match: content_of(theme, match[1].decode()), content)
    elif plain_name == STYLE:
        # A copy of our file imports the built-in styles, which are already loaded before it.
        content = content.replace(f'@import "../{BASE_STYLE}";'.encode(), b"")
    if plain_name == BASE_STYLE and theme.get("has_templates"):
        content += b"".join(content_of(theme, sheet) for sheet in _CUSTOM_STYLES)
    if plain_name == STYLE and theme.get("has_own_site"):
        content += content_of(theme, "assets/own_site.css")
    if plain_name == STYLE and theme.get("colour"):
        content += colour_rules(theme["colour"]).encode()
    return compact(content, source.suffix) if is_ours else content


def base_styles(theme: Theme) -> list[str]:
    """Return the sheets to load before a county's replacement for cunwu.css, which may lack newer rules."""
    return [] if source_of(theme, STYLE) == PACKAGE_THEME / STYLE else [BASE_STYLE]


def source_of(theme: Theme, name: str) -> Path | None:
    """Return the file behind a name or a published name: the county's own, or else the theme's.

    The current built-in file replaces the county's unedited copy.
    """
    county_files: dict[str, Path] = theme.get("own_files", {})
    names = (name.removeprefix("./"), _DIGEST.sub("", name))
    for candidate in names:
        if candidate in theme.get("copies", ()):
            return file_in([PACKAGE_THEME], candidate)
        if source := county_files.get(candidate) or file_in(map(Path, theme.dirs), candidate):
            return source
    return None


def script_messages(theme: Theme) -> tuple[str, ...]:
    """Return every message of the scripts."""
    return messages_in(content_of(theme, name) for name in SPEAKING_SCRIPTS)


def messages_in(scripts: Iterable[bytes]) -> tuple[str, ...]:
    """Return the messages of ``scripts``, which have the Chinese text of each."""
    texts = (script.decode() for script in scripts)
    return tuple(
        dict.fromkeys(json.loads(f'"{literal}"') for text in texts for literal in _MESSAGE.findall(text))
    )


def words_file(theme: Theme, code: str) -> File:
    """Return the script with the translated messages of the current language, whose tag is ``code``."""
    content = words_script(script_messages(theme))
    return File(with_digest(f"assets/words.{code}.js", content), content)


def words_script(messages: Iterable[str]) -> bytes:
    """Return the statement that gives the scripts their ``messages`` in the current language."""
    translations = {
        message: translation for message in messages if (translation := translate_message(message)) != message
    }
    return f"self.cunwuWords = {json.dumps(translations, ensure_ascii=False, indent=0)};\n".encode()
