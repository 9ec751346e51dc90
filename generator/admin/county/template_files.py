"""The template files that ``init`` and ``upgrade`` copy into a county's repository.

The "engine" is this program, cunwu.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path

from generator import PACKAGE_FOLDER, SHIPPED_FOLDER
from generator.admin.county.english_files import in_language
from generator.admin.county.sample_years import with_earlier_years
from generator.core.config.catalogue.schemas import Catalogue, load_catalogue
from generator.core.config.rule_files import RULE_FOLDERS
from generator.core.config.settings import USUAL_CATEGORIES
from generator.core.language import _
from generator.core.language.languages import SOURCE
from generator.core.system.program_files import files_below
from generator.core.values.finding import SetupError

_FILES = Path(__file__).parent / "files"
# The rule files of which a new county gets a copy: the schemas of finance, subsidies, elections and village
# rules, and the files that explain them.
_COPIED_RULES = (
    "schemas/README.md",
    "schemas/election.yaml",
    "schemas/en",
    "schemas/finance.yaml",
    "schemas/subsidy.yaml",
    "schemas/village_rules.yaml",
)
CLEAN_SCRIPT = "ci/clean.sh"
GITHUB_WORKFLOW = ".github/workflows/cunwu.yml"
NIGHTLY_WORKFLOW = ".github/workflows/cunwu-nightly.yml"
# The nightly workflow's template lacks the settings and the job that publishes, which are taken from GitHub's
# main workflow. Calling the main workflow instead would fail if a county had kept its own version, which may
# not allow calls.
_NIGHTLY_TEMPLATE = "github-nightly.yml"
_NIGHTLY_PARTS = re.compile(
    r"^(?:permissions|env|defaults):\n(?:  .*\n)+|^jobs:\n|^  publish:\n(?:    .*\n)+", re.MULTILINE
)
# Where each file of a host's pipeline belongs; "all" is for every county.
PIPELINES: Mapping[str, Mapping[str, str]] = {
    "all": {
        "mkdocs.yml": "mkdocs.yml",
        "check.sh": "ci/check.sh",
        "clean.sh": CLEAN_SCRIPT,
        "install.sh": "ci/install.sh",
        "publish.sh": "ci/publish.sh",
        "served.sh": "ci/served.sh",
        "gitattributes": ".gitattributes",
    },
    "github": {"github.yml": GITHUB_WORKFLOW, _NIGHTLY_TEMPLATE: NIGHTLY_WORKFLOW},
    "gitlab": {"gitlab.yml": ".gitlab-ci.yml"},
    "gitea": {"gitea.yml": ".gitea/workflows/cunwu.yml"},
}
HOSTS = tuple(name for name in PIPELINES if name != "all")
_COMMENT = "#"
# A server's hooks store this path, so it must never change.
PUBLISH_SCRIPT = PACKAGE_FOLDER / "scaffold/files/publish.sh"
_SETTINGS = "site_config/county.yaml"
_SAMPLE = ("content", "content_private", _SETTINGS, "site_config/demo_receipts")


def shipped_folder() -> Path:
    """Return where schemas, profiles and the made-up county lie: in the package, or around its source."""
    if (SHIPPED_FOLDER / "schemas").is_dir() and (SHIPPED_FOLDER / "site_config" / "profiles").is_dir():
        return SHIPPED_FOLDER
    raise SetupError(
        _(
            "The installed program is incomplete: the definitions of the disclosure items are missing. "
            "Please reinstall cunwu"
        )
    )


def shipped_catalogue(only: tuple[str, ...] = ()) -> Catalogue:
    """Return the built-in items: all of them, or those that ``only`` names."""
    return load_catalogue(shipped_folder(), USUAL_CATEGORIES, only=only)


def built_in_rules(names: tuple[str, ...] = RULE_FOLDERS) -> dict[str, bytes]:
    """Return the program's schemas, vocabularies, laws, code lists and profiles below ``names``, by path."""
    return {name: path.read_bytes() for name, path in files_below(shipped_folder(), names).items()}


def current_files(
    hosts: tuple[str, ...], language: str = SOURCE, *, uses_built_in: bool = False
) -> dict[str, bytes]:
    """Return the files that the engine keeps current in a county, by path; ``hosts`` are the code hosts."""
    files = built_in_rules(_COPIED_RULES if uses_built_in else RULE_FOLDERS)
    # MkDocs asks for both folders, and git stores no empty one.
    files |= {"docs/.gitkeep": b"", "site_config/theme/.gitkeep": b""}
    for group in ("all", *hosts):
        for name, destination in PIPELINES[group].items():
            files[destination] = template_text(name, language).encode()
    return dict(sorted(files.items()))


def locked_packages(lock: str = "run.lock") -> str:
    """Return a shipped file of requirements/ as pip reads it: versions, and the hashes of all their files."""
    lines = (shipped_folder() / "requirements" / lock).read_text(encoding="utf-8").splitlines()
    # The "via" comments help only where the lock is generated.
    requirements = (line for line in lines if not line.lstrip().startswith(_COMMENT))
    title = _(
        "the packages that the program uses, with their hashes; "
        "they change with the program, do not edit by hand"
    )
    return "".join(f"{line}\n" for line in (f"# {title}", *requirements))


def sample_files(folder: Path | None = None) -> dict[str, bytes]:
    """Return the records and settings of the made-up county, the shipped one or that in ``folder``."""
    folder = folder or shipped_folder()
    if not (folder / "content").is_dir():
        raise SetupError(
            _("the copy of cunwu bundled in a county's repository has no sample data; use the full wheel")
        )
    files = {name: path.read_bytes() for name, path in files_below(folder, _SAMPLE).items()}
    return with_earlier_years(files)


def template_text(name: str, language: str = SOURCE) -> str:
    """Return the text of a template file, with its placeholders unfilled."""
    text = in_language(name, (_FILES / name).read_text(encoding="utf-8"), language)
    if name == _NIGHTLY_TEMPLATE:
        shared = "".join(_NIGHTLY_PARTS.findall(template_text("github.yml", language)))
        text = text.replace("jobs:\n", shared)
    return text
