"""Adds the digests of this version's templates to the list of released ones. Run it for each release."""

from __future__ import annotations

from generator.core.config.setup_files import file_digest
from generator.render.templating.built_in_templates import FOLDERS, RELEASED_DIGESTS
from generator.render.templating.own_assets import PACKAGE_THEME


def current_lines() -> set[str]:
    """Return a line with the name and digest of each built-in template and theme file."""
    files = [(folder, path) for folder in FOLDERS for path in folder.rglob("*.j2")]
    files += [(PACKAGE_THEME, path) for path in PACKAGE_THEME.rglob("*") if path.is_file()]
    return {f"{path.relative_to(folder).as_posix()}\t{file_digest(path)}" for folder, path in files}


def main() -> None:
    """Rewrite the list."""
    lines = current_lines().union(RELEASED_DIGESTS.read_text("utf-8").splitlines())
    RELEASED_DIGESTS.write_text("".join(f"{line}\n" for line in sorted(lines)), "utf-8", newline="\n")


if __name__ == "__main__":
    main()
