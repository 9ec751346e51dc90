"""``python -m tests.whole.manual.generated`` (`make docs`) updates the generated parts of docs/."""

from __future__ import annotations

from pathlib import Path

from generator import MANUAL_FOLDER
from generator.cli import verbs
from generator.commands.county.docs import generated_parts, in_both_languages, red_flag_pages
from generator.render.mkdocs.manual import CHAPTERS, source_of, with_references


def outdated_pages() -> dict[Path, str]:
    """Return the pages that are not current, with the text that they should have; "" is none."""
    parts = in_both_languages(lambda: generated_parts(verbs))
    texts = {path: path.read_text("utf-8") for path in map(source_of, CHAPTERS)}
    wanted = {path: with_references(text, parts) for path, text in texts.items()}
    kept = {path: path.read_text("utf-8") for path in MANUAL_FOLDER.glob("reference/red-flags/*.md")}
    wanted |= dict.fromkeys(kept, "")
    wanted |= {source_of(name): text for name, text in in_both_languages(red_flag_pages).items()}
    return {path: text for path, text in wanted.items() if text != (texts | kept).get(path)}


if __name__ == "__main__":
    for path, text in outdated_pages().items():
        path.parent.mkdir(exist_ok=True)
        path.write_text(text, "utf-8", newline="\n")
        if not text:
            path.unlink()
        print(path.name)
