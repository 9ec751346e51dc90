"""The hooks that earlier releases installed still pass clean work, and still refuse personal data.

``tests/whole/released/hooks/`` holds what each release's ``privacy install-hook`` wrote, with and without
``--server``. Only the path of Python is replaced, by @python@. 29364e62a wrote the same hooks as 359aa3a77;
its folder holds what ``install-server`` wrote, for ``tests/admin/server/test_stored_commands.py``.
"""

from __future__ import annotations

import re
import shlex
import sys
from pathlib import Path
from random import Random

import pytest

from tests.support.git.repositories import Repo
from tests.support.privacy.generators import mobile
from tests.support.sample import ROOT

HOOKS = ROOT / "tests/whole/released/hooks"
PHONE = str(mobile(Random(23)))
LEAK = f"事项,说明\n甲,{PHONE}\n"
CLEAN = "事项,金额\n修路,100\n"

pytestmark = pytest.mark.slow


def distinct_hooks(*names: str) -> list[tuple[str, str]]:
    """Return a release and a hook's name for each set of commands with which such a hook calls cunwu."""
    hooks = {}
    for name in names:
        for hook in sorted(HOOKS.glob(f"*/{name}")):
            commands = re.findall(r"\bguard (\w.*?)(?: >&2| \|\||$)", hook.read_text("utf-8"), re.MULTILINE)
            assert commands, hook
            hooks[name, frozenset(commands)] = (hook.parent.name, name)
    return list(hooks.values())


def install(release: str, name: str, repo: Repo) -> None:
    script = (HOOKS / release / name).read_text("utf-8").replace("@python@", shlex.quote(sys.executable))
    repo.write(repo.git("rev-parse", "--git-path", f"hooks/{name}"), script).chmod(0o755)


@pytest.mark.parametrize(("release", "name"), distinct_hooks("pre-commit", "commit-msg"))
def test_a_commit_is_refused_only_with_a_phone_number(tmp_path: Path, release: str, name: str):
    clone = Repo(tmp_path)
    install(release, name, clone)
    clean = clone.commit(content__a=CLEAN)
    clone.write("content/a.csv", LEAK)

    done = clone.attempt("commit", "--all", "--message", f"电话{PHONE}")

    assert "有手机号码" in done.stderr
    assert clone.git("rev-parse", "HEAD") == clean


@pytest.mark.parametrize(("release", "name"), distinct_hooks("pre-push", "pre-receive"))
def test_a_push_is_refused_only_with_a_phone_number(tmp_path: Path, release: str, name: str):
    clone = Repo(tmp_path / "clone")
    hub = Repo(tmp_path / "hub.git", bare=True)
    install(release, name, hub if name == "pre-receive" else clone)
    clean = clone.commit(content__a=CLEAN)
    clone.git("push", hub.root, "main")
    clone.commit(content__a=LEAK)

    done = clone.attempt("push", hub.root, "main")

    assert "有手机号码" in done.stderr
    assert hub.git("rev-parse", "main") == clean
