"""A real Gitea on loopback, and a runner that takes its jobs and runs them with act.

conda-forge has no build of Gitea's own runner, which is act and the three calls that ``Runner`` makes.
"""

from __future__ import annotations

import base64
import json
import os
import pwd
import re
import secrets
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

BUILD = Path(__file__).parents[2] / "build"
PROGRAMS = BUILD / "hosts/bin"
OWNER = "county-admin"
_SUCCESS, _FAILURE = 1, 2
_SETTINGS = """
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = {port}
ROOT_URL = http://127.0.0.1:{port}/
OFFLINE_MODE = true
DISABLE_SSH = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
[repository]
ENABLE_PUSH_CREATE_USER = true
DISABLE_MIGRATIONS = true
[actions]
DEFAULT_ACTIONS_URL = self
[cron.update_checker]
ENABLED = false
[mirror]
ENABLED = false
"""
_DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def ask(address: str, headers: dict[str, str], body: object = None, method: str | None = None) -> bytes:
    """Return the answer to a request whose body, if any, is JSON."""
    content = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(
        address, content, headers | {"Content-Type": "application/json"}, method=method
    )
    with _DIRECT.open(request, timeout=120) as answer:
        return bytes(answer.read())


@dataclass(frozen=True)
class Gitea:
    """The server at ``address``, as the owner of ``token`` sees it."""

    address: str
    token: str

    def get(self, path: str) -> bytes:
        return ask(f"{self.address}/api/v1/{path}", {"Authorization": f"token {self.token}"})

    def send(self, path: str, body: object, method: str = "POST") -> Any:
        headers = {"Authorization": f"token {self.token}"}
        return json.loads(ask(f"{self.address}/api/v1/{path}", headers, body, method) or "null")

    def colleague(self, name: str, repository: str) -> Gitea:
        """Make an account that may write to ``repository``; return the server as that account sees it."""
        password = secrets.token_urlsafe()
        account = {"username": name, "email": f"{name}@example.invalid", "password": password}
        self.send("admin/users", account | {"must_change_password": False})
        self.send(f"repos/{OWNER}/{repository}/collaborators/{name}", {"permission": "write"}, "PUT")
        login = {"Authorization": "Basic " + base64.b64encode(f"{name}:{password}".encode()).decode()}
        token = ask(f"{self.address}/api/v1/users/{name}/tokens", login, {"name": "work", "scopes": ["all"]})
        return Gitea(self.address, json.loads(token)["sha1"])

    def repository(self, name: str, *, is_private: bool = True) -> str:
        """Make a repository; return its address with the administrator's token."""
        self.send("user/repos", {"name": name, "private": is_private})
        return f"{self.address}/{OWNER}/{name}.git".replace("://", f"://{OWNER}:{self.token}@")


@contextmanager
def running_gitea() -> Iterator[Gitea]:
    """Yield a new server that makes no call to the outside."""
    with tempfile.TemporaryDirectory(prefix="gitea-") as name, socket.socket() as probe:
        home = Path(name)
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
        probe.close()
        (home / "app.ini").write_text(_SETTINGS.format(port=port), "ascii")
        # Gitea does not run as root, and another user may be unable to read the checkout.
        user = pwd.getpwuid(os.getuid()) if os.getuid() else pwd.getpwnam("nobody")
        command = [shutil.copy(PROGRAMS / "gitea", home), "--work-path", name, "--config", f"{name}/app.ini"]
        for path in (home, *home.iterdir()):
            os.chown(path, user.pw_uid, user.pw_gid)
        how: dict[str, Any] = {"user": user.pw_uid, "group": user.pw_gid, "cwd": home}
        how["env"] = {"HOME": name, "USER": user.pw_name, "PATH": os.defpath}
        subprocess.run([*command, "migrate"], check=True, capture_output=True, **how)
        account = ("--username", OWNER, "--email", "admin@example.invalid", "--admin", "--random-password")
        options = ("--must-change-password=false", "--access-token")
        output = subprocess.check_output([*command, "admin", "user", "create", *account, *options], **how)
        token = output.decode().partition("successfully created... ")[2].split()[0]
        gitea = Gitea(f"http://127.0.0.1:{port}", token)
        with subprocess.Popen([*command, "web"], stdout=subprocess.DEVNULL, **how) as server:
            try:
                while server.poll() is None:
                    with suppress(OSError):
                        gitea.get("version")
                        break
                    time.sleep(0.2)
                yield gitea
            finally:
                server.kill()


def bare_machine(home: Path) -> dict[str, str]:
    """Return the environment of a machine with a new Python, and an index of the locked packages alone."""
    subprocess.run([sys.executable, "-m", "venv", home / "python"], check=True)
    pip = {"PIP_CONFIG_FILE": os.devnull, "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(BUILD / "wheels")}
    variables = {"HOME": str(home), "LANG": "C.UTF-8", "PATH": f"{home}/python/bin:{os.defpath}"}
    return variables | pip | {"PIP_COMPILE": "0", "PIP_DISABLE_PIP_VERSION_CHECK": "1"}


class Runner:
    """A machine that is registered with one repository, under both labels of the workflow."""

    LABELS = ("cunwu", "cunwu-check")

    def __init__(self, gitea: Gitea, repository: str, home: Path) -> None:
        self.gitea, self.home, self.environment = gitea, home, bare_machine(home)
        self._headers: dict[str, str] = {}
        token = gitea.send(f"repos/{OWNER}/{repository}/actions/runners/registration-token", {})["token"]
        known = self._call("Register", {"name": home.name, "token": token, "labels": self.LABELS})["runner"]
        self._headers = {"x-runner-uuid": known["uuid"], "x-runner-token": known["token"]}

    def work(self) -> subprocess.CompletedProcess[str]:
        """Run the jobs that Gitea hands out until one is not skipped, and return how that one ended."""
        for _try in range(120):
            if not (task := self._call("FetchTask", {}).get("task")):
                time.sleep(0.5)
                continue
            done = self._act(task)
            result = _FAILURE if done.returncode else _SUCCESS
            self._call("UpdateTask", {"state": {"id": task["id"], "result": result}})
            if done.returncode or "Set up job" in done.stdout:
                return done
        raise TimeoutError("Gitea has no job")

    def _call(self, name: str, body: object) -> Any:
        address = f"{self.gitea.address}/api/actions/runner.v1.RunnerService/{name}"
        return json.loads(ask(address, self._headers, body))

    def _act(self, task: dict[str, Any]) -> subprocess.CompletedProcess[str]:
        facts, folder = task["context"], Path(tempfile.mkdtemp(dir=self.home))
        # Gitea writes this number as a text, which its own fork of act takes and act does not.
        job = re.sub(rb'(timeout-minutes: )"(\d+)"', rb"\1\2", base64.b64decode(task["workflowPayload"]))
        (folder / "job.yml").write_bytes(job)
        (folder / "event.json").write_text(json.dumps(facts["event"]), "utf-8")
        names = ("server_url", "repository", "ref", "run_id")
        given = {f"GITHUB_{name.upper()}": facts[name] for name in names} | {
            "ACTIONS_RUNTIME_URL": f"{self.gitea.address}/api/actions_pipeline/",
            "ACTIONS_RUNTIME_TOKEN": facts["gitea_runtime_token"],
        }
        settings = {"env": given, "secret": task["secrets"], "var": task.get("vars", {})}
        command = [
            *(str(PROGRAMS / "act"), facts["event_name"], "--workflows=job.yml", "--eventpath=event.json"),
            *("--no-cache-server", "--action-offline-mode", "--container-daemon-socket=-"),
            *(f"--platform={label}=-self-hosted" for label in self.LABELS),
            *(f"--{kind}={key}={text}" for kind, values in settings.items() for key, text in values.items()),
        ]
        quiet = {"ACT_DISABLE_VERSION_CHECK": "1", "DOCKER_HOST": f"unix://{folder}/none"}
        return subprocess.run(
            command,
            cwd=folder,
            env=self.environment | quiet,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
