"""Blocks: the commands that README and the manual show, found in their Markdown and run as they stand."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from tests.support.browser.web_servers import free_port
from tests.support.git.repositories import left_alone
from tests.support.manual.pages import text_of
from tests.support.previews import wait_for
from tests.support.wheel import without_source

_FENCE = re.compile(r"^(<!-- not run: [^\n]+ -->\n)?```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
_FILE = re.compile(r"# ((?:schemas|site_config|content)/\S+)\n")
_SERVE = "cunwu serve\n"
# Behind a block, where it came to stand, for the next one to start from.
_WHERE = '\nprintf "%s" "$PWD" >"$BLOCK_ENDED_IN"\n'


@dataclass(frozen=True)
class Block:
    """One fenced block: the page it is on, its language and its text.

    A block ``is_excused`` if the line before it is ``<!-- not run: REASON -->``.
    """

    page: str
    language: str
    text: str
    is_excused: bool = False

    @property
    def first(self) -> str:
        """Return the first line."""
        return self.text.partition("\n")[0]


def blocks_of(page: str) -> list[Block]:
    """Return the fenced blocks of a page, in order."""
    fences = _FENCE.findall(text_of(page))
    return [Block(page, language, text, bool(excuse)) for excuse, language, text in fences]


class Reader:
    """Somebody who follows a page: in one folder, from block to block.

    ``elsewhere`` says which words of the page stand for what on this machine; ``program`` is the cunwu used.
    """

    def __init__(
        self, folder: Path, elsewhere: Mapping[str, str] | None = None, program: Path | None = None
    ) -> None:
        self.home = self.folder = folder
        self.elsewhere = elsewhere or {}
        self.previewed = ""
        programs = Path(program or sys.executable).parent
        around = without_source() if program else left_alone()
        self.environment = around | {
            "HOME": str(folder),
            "PATH": f"{programs}:{around['PATH']}",
            "BLOCK_ENDED_IN": str(folder / ".ended"),
            "CUNWU_USER": "admin",
        }

    def follow(self, block: Block) -> subprocess.CompletedProcess[str]:
        """Do what ``block`` shows, and return what was said; it must succeed."""
        text = block.text
        for shown, here in self.elsewhere.items():
            text = text.replace(shown, here)
        file = _FILE.match(text)
        if block.language == "yaml" and file is not None:
            (self.folder / file[1]).write_text(text, encoding="utf-8")
            return subprocess.CompletedProcess([], 0, "", "")
        self.environment |= dict(re.findall(r"(?m)^export (\w+)=(\w+)$", text))
        done = self.run(text.removesuffix(_SERVE).replace("# exit 1\n", "&& exit 9 || [ $? = 1 ]\n"))
        assert done.returncode == 0, f"{block.page}:\n{text}\n{done.stdout}{done.stderr}"
        self.folder = Path((self.home / ".ended").read_text(encoding="utf-8"))
        if text.endswith(_SERVE):
            done.stdout += self._preview(block.page)
        return done

    def _preview(self, page: str) -> str:
        """Serve, keep what the first address that ``page`` quotes shows, and return what was said."""
        path = re.findall(r"`http://127.0.0.1:8000(/\S*)`", text_of(page))[0]
        port = free_port()
        with subprocess.Popen(
            ["sh", "-c", f"exec cunwu serve --port {port} 2>&1"],
            cwd=self.folder,
            env=self.environment,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        ) as server:
            try:
                self.previewed = wait_for(f"http://127.0.0.1:{port}{path}", "</html>", 180)
            finally:
                server.terminate()
            return server.communicate()[0]

    def run(self, text: str) -> subprocess.CompletedProcess[str]:
        """Run a script where the reader stands, and return how it ended."""
        return subprocess.run(
            ["sh", "-euc", text + _WHERE],
            cwd=self.folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            encoding="utf-8",
            check=False,
        )
