"""Schedules a nightly publication, since lists expire and obligations fall due without any push."""

from __future__ import annotations

import re
import shlex
from dataclasses import dataclass
from datetime import datetime, time
from pathlib import Path

from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.system.run_program import run_program
from generator.core.system.text_templates import render_template
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import CHINA

# A quarter past four in the morning in China, whatever the server's own clock is set to.
_WHEN = time(4, 17)
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
_TEMPLATES = Path(__file__).with_name("templates")


@dataclass(frozen=True, slots=True)
class NightlyJob:
    """What runs every night: ``script`` of the server at ``repository``, as ``user``."""

    repository: Path
    script: Path
    user: str

    @property
    def name(self) -> str:
        """Return what the job is called on this machine."""
        return job_name(self.repository)

    def units(self) -> dict[str, str]:
        """Return the files by which systemd runs the job, by their names."""
        values = {
            "repository": self.repository,
            "user": self.user,
            "path": PATH,
            "script": unit_word(str(self.script)),
            "when": _WHEN,
        }
        return {
            f"{self.name}.{unit}": render_template(_TEMPLATES / f"nightly.{unit}.j2", **values)
            for unit in ("service", "timer")
        }

    def cron_line(self, now: datetime, *, with_user: bool) -> str:
        """Return the job's crontab line, converted to the time zone of ``now``: cron uses local time."""
        local = datetime.combine(now.astimezone(CHINA), _WHEN, CHINA).astimezone(now.tzinfo)
        user_field = f"{self.user} " if with_user else ""
        script = shlex.quote(str(self.script)).replace("%", r"\%")
        return f"{local.minute} {local.hour} * * * {user_field}/bin/sh {script} >/dev/null"

    def install(self, etc: Path, now: datetime, *, has_systemd: bool) -> Path:
        """Install the job below ``etc`` and return its file; raises SetupError without systemd or cron."""
        if has_systemd:
            for name, content in self.units().items():
                write_atomic(etc / "systemd/system" / name, content.encode(), mode=0o644)
            for words in (("daemon-reload",), ("enable", "--now", f"{self.name}.timer")):
                result = run_program(["systemctl", *words])
                if result.returncode:
                    raise SetupError(
                        _("systemd did not accept the timer: {problem}").format(
                            problem=result.stderr.decode().strip()
                        )
                    )
            return etc / "systemd/system" / f"{self.name}.timer"
        folder = etc / "cron.d"
        if not folder.is_dir():
            raise SetupError(
                _(
                    "This machine has neither systemd nor cron and can run nothing each night. "
                    "Install cron and run install-server again"
                )
            )
        content = render_template(
            _TEMPLATES / "nightly.cron.j2", path=PATH, line=self.cron_line(now, with_user=True)
        )
        # cron ignores files with a dot in their name.
        path = folder / self.name.replace(".", "-")
        write_atomic(path, content.encode(), mode=0o644)
        return path


def job_name(repository: Path) -> str:
    """Return how the names of the services of the server at ``repository`` begin."""
    file_stem = repository.name.removesuffix(".git")
    # systemd takes no other characters in a name, and cron none of its escapes.
    return "cunwu-" + re.sub(r"[^A-Za-z0-9_.-]", lambda match: f"_{ord(match[0]):x}", file_stem)


def unit_word(word: str) -> str:
    """Return a word as a command in a systemd unit writes it."""
    # systemd reads "%%" and "$$" as the literal characters.
    word = re.sub(r"[%$]", r"\g<0>\g<0>", word)
    if not re.search(r"""[\s"'\\]""", word):
        return word
    escaped = re.sub(r'["\\]', r"\\\g<0>", word)
    return f'"{escaped}"'
