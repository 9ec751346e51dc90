"""``python -m tests.whole.manual.generated`` (`make docs`) updates the generated parts of docs/."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

from generator import MANUAL_FOLDER, SHIPPED_FOLDER
from generator.cli import verbs
from generator.commands.county.manual_parts import generated_parts
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.render.portal.desk_tutorial_page import how_pictures
from tests.support.manual.pages import CHINESE, MANUAL, text_of

# A new part needs only its opening marker.
_GENERATED = re.compile(
    r"^<!-- generated: ([a-z-]+) -->$(?:(?:(?!<!-- generated: ).)*?^<!-- /generated -->$)?",
    re.MULTILINE | re.DOTALL,
)
# MkDocs reads only docs/, so the manual has copies of the screenshots that the sites show.
_DESK_PICTURES = MANUAL_FOLDER / "zh/guides/desk"


def with_parts(text: str, parts: Mapping[str, str]) -> str:
    """Return a page's Markdown with its generated parts replaced by ``parts``."""

    def regenerated(marker: re.Match[str]) -> str:
        name = marker[1]
        return f"<!-- generated: {name} -->\n\n{parts[name].strip()}\n\n<!-- /generated -->"

    return _GENERATED.sub(regenerated, text)


def outdated_files() -> dict[Path, bytes]:
    """Return the files that are not current, with the content that they should have."""
    with use_language(None):
        chinese_parts = generated_parts(verbs)
    with use_language(load_language(SHIPPED_FOLDER, "en")):
        english_parts = generated_parts(verbs)
    wanted = {_DESK_PICTURES / Path(picture.path).name: picture.content for picture in how_pictures()}
    for page, path in MANUAL.items():
        parts = chinese_parts if page.startswith(CHINESE) else english_parts
        wanted[path] = with_parts(text_of(page), parts).encode()
    return {
        path: content for path, content in wanted.items() if not path.exists() or path.read_bytes() != content
    }


if __name__ == "__main__":
    for path, content in outdated_files().items():
        path.parent.mkdir(exist_ok=True)
        path.write_bytes(content)
        print(path.relative_to(MANUAL_FOLDER))
