"""Names the Markdown extensions that a county's custom pages may use.

None of them reads a file, imports a module that the county names, or needs a script. Their options are fixed,
because options such as ``custom_fences`` and ``slugify`` name functions to call.
"""

from __future__ import annotations

ALWAYS_ON = ("tables", "fenced_code", "sane_lists", "toc", "admonition", "footnotes")
# Each of these changes the meaning of some plain text, so it applies only if mkdocs.yml lists it.
OPTIONAL = (
    "abbr",
    "attr_list",
    "def_list",
    "md_in_html",
    "pymdownx.details",
    "pymdownx.superfences",
    "pymdownx.tabbed",
    "pymdownx.tasklist",
)
# Material's manual asks for these options. They select markup for Material's styles, which ours replace.
STYLE_OPTIONS = ("pymdownx.tabbed.alternate_style", "pymdownx.tasklist.custom_checkbox")


def short_name(written: object) -> str:
    """Return the usual name of an extension, which mkdocs.yml may also give as the path of its module."""
    return str(written).removeprefix("markdown.extensions.")
