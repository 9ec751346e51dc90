"""With a custom hooks folder, sync still scans what it sends, and nothing is written there unasked."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from random import Random

import pytest

from generator.core.git.hooks.install_hooks import (
    has_shared_hooks,
    install_list_hooks,
    install_publisher,
)
from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI
from tests.support.privacy.generators import mobile
from tests.support.publish.shown_county import SETTINGS

pytestmark = pytest.mark.slow

PHONE = str(mobile(Random(23)))
LEAK = f"事项,说明\n甲,{PHONE}\n"
CLEAN = "事项,金额\n修路,100\n"
WARNING = "提交时不查个人信息"


@pytest.fixture
def shared(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return an empty hooks folder that the global configuration names; ``Repo`` does not read that."""
    folder = tmp_path / "hooks"
    folder.mkdir()
    config = tmp_path / "gitconfig"
    config.write_text(f"[core]\nhooksPath = {folder}\n", "utf-8")
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(config))
    return folder


@pytest.fixture
def hub(tmp_path: Path) -> Repo:
    return Repo(tmp_path / "county.git", bare=True)


@pytest.fixture
def clone(tmp_path: Path, hub: Repo) -> Repo:
    repo = Repo(tmp_path / "county")
    settings = (line for line in SETTINGS.splitlines(keepends=True) if "private_content" not in line)
    repo.write("site_config/county.yaml", "".join(settings))
    repo.commit(content__a=CLEAN)
    repo.git("remote", "add", "origin", hub.root)
    return repo


@pytest.mark.parametrize("sent_to", [None, "main", "another"])
def test_sync_does_not_send_a_number_even_if_a_later_commit_removed_it(shared, clone, hub, sent_to):
    if sent_to:
        clone.git("push", "origin", f"main:{sent_to}")
    clone.commit(content__a=LEAK)
    clone.commit(content__a=CLEAN)

    done = cunwu("sync", cwd=clone.root)

    assert done.returncode == 1
    assert "有手机号码" in done.stderr
    assert PHONE not in done.stdout + done.stderr
    assert PHONE.encode() not in hub.stored()


@pytest.mark.parametrize("setting", [os.devnull, ""])
def test_sync_scans_and_warns_in_a_clone_whose_hooks_are_switched_off(clone, hub, setting):
    clone.git("config", "core.hooksPath", setting)
    clone.commit(content__a=LEAK)

    done = cunwu("sync", cwd=clone.root)

    assert WARNING in done.stderr
    assert "有手机号码" in done.stderr
    assert not hub.stored()


def test_sync_sends_nothing_if_the_scan_cannot_finish(shared, clone, hub):
    clone.write("site_config/privacy_allow.yaml", "allow: [")

    done = cunwu("sync", cwd=clone.root)

    assert done.returncode == 1
    assert "个人信息检查没有做完" in done.stderr
    assert not hub.stored()


def test_sync_is_not_stopped_by_what_the_remote_already_has(shared, clone, hub):
    clone.commit(content__a=LEAK)
    clone.git("push", "origin", "main")
    tip = clone.commit(content__a=CLEAN)

    cunwu("sync", cwd=clone.root)

    assert hub.git("rev-parse", "main") == tip


def test_sync_runs_the_user_s_hook_and_adds_none_to_its_folder(shared, clone, hub):
    hook = shared / "pre-push"
    hook.write_text("#!/bin/sh\necho not today >&2\nexit 1\n", "utf-8")
    hook.chmod(0o755)

    done = cunwu("sync", cwd=clone.root)

    assert "not today" in done.stderr
    assert WARNING in done.stderr
    assert not hub.stored()
    assert list(shared.iterdir()) == [hook]


def test_the_push_hook_does_not_repeat_the_scan_of_sync(clone, hub):
    clone.write("notes.zip", b"PK\x03\x04 damaged")
    tip = clone.commit()

    done = cunwu("sync", cwd=clone.root)

    assert done.stderr.count("notes.zip") == 1
    assert hub.git("rev-parse", "main") == tip


def test_init_warns_and_leaves_the_shared_folder_empty(shared, tmp_path):
    done = cunwu("init", tmp_path / "county", *QINGXI)

    assert done.returncode == 0
    assert WARNING in done.stderr
    assert not list(shared.iterdir())


def test_install_hook_writes_into_the_shared_folder_and_ends_the_warning(shared, clone):
    cunwu("privacy", "install-hook", cwd=clone.root)

    assert (shared / "pre-commit").is_file()
    assert WARNING not in cunwu("sync", cwd=clone.root).stderr


@pytest.mark.parametrize(("setting", "is_shared"), [("../hooks", True), (".githooks", False)])
def test_a_repository_s_own_setting_is_shared_only_if_it_names_the_same_folder(
    shared, clone, setting, is_shared
):
    clone.git("config", "core.hooksPath", setting)

    assert has_shared_hooks(clone.root) is is_shared


@pytest.mark.parametrize("is_set_later", [False, True])
def test_a_server_runs_its_own_hooks(shared, clone, hub, tmp_path, monkeypatch, is_set_later):
    lists = Repo(tmp_path / "county-private.git", bare=True)
    with monkeypatch.context() as patch:
        if is_set_later:
            patch.setenv("GIT_CONFIG_GLOBAL", os.devnull)
        install_publisher(hub.root, tmp_path / "publish.sh", {}, force=False)
        install_list_hooks(lists.root, hub.root, force=False)
    clone.commit(content__a=LEAK)

    push = ["git", "push", "origin", "main"]
    done = subprocess.run(push, cwd=clone.root, capture_output=True, text=True, check=False)

    assert "有手机号码" in done.stderr
    assert not hub.stored()
    assert not list(shared.iterdir())
