"""What a server stores names only stable entry points, and what 0.7.0 stored is safe until it is renewed.

``tests/whole/released/hooks/29364e62a/`` holds the hooks that 0.7.0's ``install-server`` wrote into both
repositories. Only the paths are replaced, by @python@, @program@ and @store@.
"""

from __future__ import annotations

import re
import shlex
import socket
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path
from random import Random

import pytest

from generator.admin.backups.desk_health import desk_readings
from generator.admin.county.template_files import PUBLISH_SCRIPT
from generator.admin.health.server_health import Health, HealthReading
from generator.admin.health.store_health import examine_store
from generator.admin.server.desk_service import DeskPaths, DeskService
from generator.admin.server.nightly_job import NightlyJob
from generator.admin.server.server_state import lists_beside, read_state
from generator.core.git.hooks.hook_templates import list_scripts, nightly_script, publishing_script, scripts
from generator.core.git.hooks.install_diff_driver import driver_commands
from generator.privacy.purge.id_digest import id_digest
from tests.support.cli import cunwu
from tests.support.counties import written
from tests.support.git.repositories import Repo, left_alone
from tests.support.privacy.generators import mobile
from tests.support.publish.hooked_server import COUNTY, LISTED, published_server
from tests.support.publish.office import LIST, Office, append, commit, git
from tests.support.publish.shown_county import AUGUST, LEDGER, SETTINGS
from tests.support.sample import ROOT

RELEASED_HOOKS = ROOT / "tests/whole/released/hooks/29364e62a"
ENTRY_POINTS = {"generator.cli", "generator/scaffold/files/publish.sh"}
LIST_PAGE = "qingshi/subsidy/2026Q2--elderly/index.html"
PURGE = ("--kind", "name", "--role", "县管理员", "--reason", "期满", "--unsigned", "--yes", "--push")


def named_code(text: str) -> set[str]:
    """Return the modules and files of the package that ``text`` names."""
    return set(re.findall(r"\bgenerator[./][\w./]+", text.replace(str(ROOT), "")))


def test_hooks_services_and_git_settings_name_only_the_stable_entry_points(tmp_path: Path):
    store = Repo(tmp_path / "county.git", bare=True).root
    service = DeskService(DeskPaths(store), tmp_path / "www", "https://desk.test")
    hooks = [*scripts(is_server=False), *scripts(is_server=True), *list_scripts(store)]
    hooks += [publishing_script(PUBLISH_SCRIPT), nightly_script(store, PUBLISH_SCRIPT)]
    stored = [
        *(text for _name, text in hooks),
        *service.units("git", "git-desk").values(),
        *NightlyJob(store, store / "hooks/cunwu-night", "git").units().values(),
        shlex.join(service.paths.gate_command()),
        *driver_commands(tmp_path),
    ]

    assert named_code("\n".join(stored)) == ENTRY_POINTS


def test_pipelines_installers_and_launchers_name_only_the_stable_entry_points():
    county_files = ROOT / "generator/admin/county/files"
    files = [*county_files.rglob("*.sh"), *county_files.rglob("*.yml")]
    files += [ROOT / name for name in ("scripts/install.sh", "action.yml", ".pre-commit-hooks.yaml")]
    files.append(ROOT / "scripts/windows_bundle.py")
    lines = [line for file in files for line in file.read_text("utf-8").splitlines()]
    stored = [line for line in lines if not line.startswith("from generator")]

    assert named_code("\n".join(stored)) == {"generator.cli"}


@pytest.mark.parametrize(
    ("words", "code", "output"),
    [(["--digest-ids"], 0, f"{id_digest('abc')}\n"), (["--gate", "run", "a", "b", "c", "unknown"], 2, "")],
)
def test_a_server_s_hidden_options_answer_without_loading_the_commands(
    words: list[str], code: int, output: str
):
    command = [sys.executable, "-X", "importtime", "-P", "-m", "generator.cli", *words]

    done = subprocess.run(command, input="abc\n", capture_output=True, text=True, check=False)

    assert (done.returncode, done.stdout) == (code, output)
    assert "generator.core.language" not in done.stderr
    assert "click" not in done.stderr


def install_released_hooks(store: Path) -> None:
    for kind, repository in (("public", store), ("private", lists_beside(store))):
        for hook in (RELEASED_HOOKS / kind).iterdir():
            script = hook.read_text("utf-8").replace("@python@", sys.executable)
            script = script.replace("@program@", str(ROOT)).replace("@store@", str(store))
            (repository / "hooks" / hook.name).write_text(script, "utf-8")


def hooks_reading(store: Path) -> HealthReading:
    readings = examine_store(read_state(store), PUBLISH_SCRIPT)
    return next(reading for reading in readings if reading.name == "hooks")


@pytest.mark.slow
@pytest.mark.usefixtures("standby")
def test_the_released_hooks_refuse_a_leak_and_remove_an_expired_list(
    tmp_path_factory: pytest.TempPathFactory,
):
    server = published_server(tmp_path_factory)
    install_released_hooks(server.store)
    server.write(AUGUST, LEDGER.replace("维修水渠", f"电话{mobile(Random(23))}"))
    server.commit()
    assert "有手机号码" in server.attempt("origin", "main").stderr
    server.follow()
    assert LISTED[0] in server.page(LIST_PAGE)
    server.write(COUNTY, SETTINGS.replace("2026-09-25", "2026-10-20"))
    server.commit()
    # The date reaches the server without a push, so that only the nightly job can publish.
    server.git("--git-dir", str(server.store), "fetch", "--quiet", str(server.root), "main:main")

    night = server.night()

    assert night.returncode == 0, night.stdout
    assert LISTED[0] not in server.page(LIST_PAGE)


@pytest.mark.slow
@pytest.mark.usefixtures("standby")
def test_released_hooks_finish_a_purge_but_need_reinstalling_for_lists(tmp_path: Path):
    office = Office(tmp_path)
    install_released_hooks(office.store)
    office.post_list()
    commit(office.root)
    office.run("sync")
    blob = git(office.lists, "hash-object", LIST).strip()
    git(office.lists, "config", "user.name", "管理员")
    git(office.lists, "config", "user.email", "a@example.invalid")

    purge = cunwu("privacy", "purge", "--root", office.lists, "--file", LIST, *PURGE, cwd=office.root)

    assert purge.returncode == 1
    git(office.carrier, "branch", "desk/stale", git(office.carrier, "fsck", "--lost-found").split()[-1])
    subprocess.run(["sh", office.store / "hooks/cunwu-night"], env=left_alone(), check=False)
    git(office.carrier, "cat-file", "-e", blob, may_fail=True)
    pages = [path.read_text("utf-8") for path in office.www.rglob("index.html")]
    assert pages
    assert not [page for page in pages if "向某甲" in page]

    append(office.lists / "README.md", "\n")
    commit(office.lists)
    git(office.lists, "push", "origin", "main", may_fail=True)
    assert hooks_reading(office.store).state is Health.BAD
    assert "install-server" in hooks_reading(office.store).advice

    office.run("install-server", office.store, office.www, "--no-night")

    git(office.lists, "push", "origin", "main")
    assert hooks_reading(office.store).state is Health.GOOD


@pytest.mark.parametrize("is_released", [True, False])
def test_the_doctor_advises_install_server_only_for_the_released_gate(tmp_path: Path, is_released: bool):
    store = Repo(tmp_path / "county.git", bare=True)
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        service = DeskService(DeskPaths(store.root), tmp_path, "https://desk.test", unused.getsockname()[1])
        for key, value in (service.settings() | {"work": "work", "target": "www"}).items():
            store.git("config", f"cunwu.{key}", value)
        unit = service.units("git", "git-desk")[service.gate_unit]
        if is_released:
            unit = unit.replace(
                "-P -m generator.cli --gate", "-I -S generator/_internal/programs/desk_gate.py"
            )
        written(tmp_path, f"etc/systemd/system/{service.gate_unit}", unit)

        readings = list(desk_readings(read_state(store.root), datetime.now(UTC), tmp_path / "etc"))

    assert {"install-server" in reading.advice for reading in readings} == {is_released}
