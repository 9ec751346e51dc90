"""Makes a page's links work when it is opened from a disk, where a link to a folder lists its files."""

from __future__ import annotations

import re

# A relative link to a folder, up to its fragment. Texts are escaped, so they cannot match.
_FOLDER_LINK = re.compile(rb'<a\s[^<>]*?(?<=\s)href="(?!/)[^":#?]*/(?=[#"])')


def with_file_links(page: bytes) -> bytes:
    """Return a finished page in which each link to a folder of its site names that folder's index.html."""
    return _FOLDER_LINK.sub(rb"\g<0>index.html", page)
