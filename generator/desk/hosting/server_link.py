"""Ties the county's desk to its server: waits for the first push, clones, and hands over the accounts."""

from __future__ import annotations

import sqlite3
import threading
import time
from contextlib import suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from generator.admin.server.desk_gate import IS_READY, NOT_YET, STAND_BY
from generator.admin.server.desk_service import DeskPaths
from generator.admin.server.web_server import notice_page
from generator.core.language import N_, _, translate_message
from generator.core.system.console import Console
from generator.core.system.loopback_server import serving
from generator.core.system.run_program import run_program, run_while_alive
from generator.core.values.finding import SetupError
from generator.desk.accounts.database import FILE
from generator.desk.hosting.accounts_copy import exchange_accounts
from generator.desk.hosting.desk_clones import connect_clones, has_clones

_WAITING = N_(
    "The server has not received the county's records yet, or is being restored. "
    "The desk then opens by itself; reload in a few minutes."
)
_POLL_SECONDS = 2
_COMPARE_SECONDS = 60
_RESTART_SECONDS = 60


def link_to_server(paths: DeskPaths, home_folder: Path, port: int, console: Console) -> Path:
    """Return the desk's clone once there is one, and keep the server's copy of the accounts current."""
    root = paths.clone_in(home_folder)
    home_folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    if not has_clones(root) and _why_not_ready(paths):
        _wait_for_records(paths, port, console)
    for note in connect_clones(paths, root):
        console.warn(note)
    # Restored accounts are there before anybody signs in.
    problem = _exchange(paths, home_folder, "", console)
    threading.Thread(target=_keep_accounts, args=(paths, home_folder, problem, console), daemon=True).start()
    threading.Thread(target=_keep_standby, args=(paths,), daemon=True).start()
    return root


class _WaitingPage(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        page = notice_page(_("The desk is not open yet"), translate_message(_WAITING)).encode()
        self.send_response_only(HTTPStatus.SERVICE_UNAVAILABLE)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Content-Length", str(len(page)))
        self.send_header("Cache-Control", "no-store")
        self.end_headers()
        self.wfile.write(page)

    do_POST = do_GET

    def log_message(self, format: str, *arguments: object) -> None:
        """Log nothing: the address may be an invitation."""


def _why_not_ready(paths: DeskPaths) -> str:
    answer = run_program([*paths.gate_command(), IS_READY])
    if answer.returncode in (0, NOT_YET):
        return translate_message(_WAITING) if answer.returncode else ""
    problem = answer.stderr.decode("utf-8", "replace").strip()
    return _("Cannot reach the server's repository; still waiting: {problem}").format(problem=problem)


def _wait_for_records(paths: DeskPaths, port: int, console: Console) -> None:
    problem = ""
    with serving(port, _WaitingPage):
        while why := _why_not_ready(paths):
            if why != problem:
                console.say(problem := why)
            time.sleep(_POLL_SECONDS)


def _keep_accounts(paths: DeskPaths, home_folder: Path, problem: str, console: Console) -> None:
    seen = _changed_at(home_folder)
    compared = time.monotonic()
    while True:
        time.sleep(_POLL_SECONDS)
        changed = _changed_at(home_folder)
        if changed != seen or time.monotonic() - compared > _COMPARE_SECONDS:
            seen = changed
            compared = time.monotonic()
            problem = _exchange(paths, home_folder, problem, console)


def _keep_standby(paths: DeskPaths) -> None:
    """Have the server keep its program loaded. Without that, pushes only take longer."""
    while True:
        with suppress(OSError):
            run_while_alive([*paths.gate_command(), STAND_BY])
        time.sleep(_RESTART_SECONDS)


def _changed_at(home_folder: Path) -> list[int]:
    return [path.stat().st_mtime_ns for path in (home_folder / FILE, home_folder / "keys") if path.exists()]


def _exchange(paths: DeskPaths, home_folder: Path, last_problem: str, console: Console) -> str:
    """Exchange the accounts, and return the problem; the ``last_problem`` is not printed again."""
    try:
        if exchange_accounts(paths.gate_command(), home_folder):
            console.say(
                _(
                    "Took over the backed-up accounts; "
                    "everybody must sign in again, and unused invitations must be sent again"
                )
            )
    except (SetupError, OSError, sqlite3.Error) as problem:
        if str(problem) != last_problem:
            console.warn(str(problem))
        return str(problem)
    return ""
