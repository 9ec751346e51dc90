"""``python -m tests.manual.generated`` (`make docs`) writes the generated parts of docs/ anew."""

from __future__ import annotations

from pathlib import Path

from generator._internal import MANUAL_FOLDER
from generator._internal.commands.county.docs import generated_parts
from generator._internal.site.mkdocs.manual import with_references
from generator.cli import verbs


def outdated_pages() -> dict[Path, str]:
    """Return the pages whose generated parts are not current, with the text that they should have."""
    parts = generated_parts(verbs)
    texts = {path: path.read_text("utf-8") for path in MANUAL_FOLDER.glob("*.md")}
    return {path: new for path, text in texts.items() if (new := with_references(text, parts)) != text}


if __name__ == "__main__":
    for path, text in outdated_pages().items():
        path.write_text(text, "utf-8", newline="\n")
        print(path.name)
