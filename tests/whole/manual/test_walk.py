"""A new operator's walk: the page from its beginning, on a server that has a user of its own."""

from __future__ import annotations

import hashlib
import json
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.browser.web_servers import Server, free_port, nginx
from tests.support.manual.blocks import Block, Reader, blocks_of
from tests.support.publish.machines import ssh_server
from tests.support.server_places import readable_place

USER = "cunwu-walked"
NAME = "cunwu.example.gov.cn"
SERVER, OWN = "# 服务器，root", "# 自己的电脑"
# By what stands in a block: what the test does in another way, and how.
INSTEAD = {
    "pip wheel": "tests/test_installing.py builds the wheel, twice",
    "apt-get install": "tests/test_installing.py installs the wheel; nothing is installed on this machine",
    "--desk ": "tests/desk/hosting/test_install_desk.py installs a desk, but no service and no file of nginx",
    "cunwu backup": "scripts/debian_trial.py backs up a real server",
    "cunwu restore": "scripts/debian_trial.py restores it on a second one",
    "cunwu doctor": "scripts/debian_trial.py checks the restored server",
}
EMERGENCY = "cunwu rollback"


class Walk:
    """The operator's page, block after block; a block says where it is typed."""

    def __init__(self, reader: Reader, home: Path) -> None:
        self.reader, self.home = reader, home
        self._left = [block for block in blocks_of("zh/guides/server") if block.language == "sh"]

    def step(self, holds: str) -> str:
        """Do the next block, which must hold these words, and return all that was said."""
        block = self._left.pop(0)
        assert holds in block.text, f"the page goes on with: {block.text}"
        return self._do(block)

    def later(self, holds: str) -> Block:
        """Take away and return the block that holds these words, to be done when its hour comes."""
        (block,) = [block for block in self._left if holds in block.text]
        self._left.remove(block)
        return block

    def _do(self, block: Block) -> str:
        assert block.first.startswith((SERVER, OWN)), block.first
        is_county = "county 里" in block.first
        self.reader.folder = self.home / "county" if is_county else self.home
        done = self.reader.follow(block)
        return done.stdout + done.stderr

    def do(self, block: Block) -> str:
        """Do a block that was taken away before."""
        return self._do(block)

    @property
    def left(self) -> list[Block]:
        """Return the blocks that were not reached."""
        return self._left


def as_an_older_engine_left_it(county: Path) -> bytes:
    """Lay an older engine's file into a county, and return what the file should become."""
    lock, file = county / "site_config/engine.lock", county / "ci/check.sh"
    content, old = file.read_bytes(), b"#!/bin/sh\n# old\n"
    facts = json.loads(lock.read_bytes())
    facts["files"]["ci/check.sh"] = hashlib.sha256(old).hexdigest()
    file.write_bytes(old)
    lock.write_text(json.dumps(facts, ensure_ascii=False), encoding="utf-8")
    subprocess.run(["git", "-C", county, "commit", "--quiet", "--all", "--message", "旧版"], check=True)
    return content


@pytest.fixture
def ground() -> Iterator[tuple[Path, Path]]:
    """Yield a machine's worth of folders, and the program; the server's user goes at the end."""
    with readable_place() as (folder, program):
        for name in ("srv", "etc/nginx/conf.d", "etc/ssl", "own"):
            (folder / name).mkdir(parents=True)
        try:
            yield folder, program
        finally:
            subprocess.run(["userdel", USER], check=False, capture_output=True)


@pytest.mark.soak
@pytest.mark.skipif(os.geteuid() != 0, reason="a server is set up by root")
def test_a_new_operator_gets_to_a_page_that_goes_on_by_itself(ground: tuple[Path, Path]):
    folder, program = ground
    port = free_port()
    with ssh_server(folder / "ssh") as (_who, ssh):
        for name in ("", "own", "allowed"):
            (folder / "ssh" / name).chmod(0o755 if not name else 0o644 if name == "allowed" else 0o600)
        here = {
            # No timer of a test's outlives it, and this machine's nginx is left alone: the trial runs both.
            "--user git --county county": f"--user {USER} --no-night",
            f"--name {NAME} --backup /mnt/": "--backup /srv/",
            "su git ": f"su {USER} ",
            "git@服务器": f"{USER}@127.0.0.1",
            "[服务器]": "[127.0.0.1]",
            "git clone ": "rm -r county county-private; git clone ",
            "名单.xlsx": "名单.csv",
            "&& systemctl reload nginx": "-c /dev/null || true",
            **{f"/{name}/": f"{folder}/{name}/" for name in ("srv", "etc")},
        }
        reader = Reader(folder / "own", here, program)
        reader.environment |= {"GIT_SSH_COMMAND": ssh, "TMPDIR": "/tmp"}
        walk = Walk(reader, folder / "own")
        emergency = walk.later(EMERGENCY)
        for words in INSTEAD:
            walk.later(words)

        (folder / "own/名单.csv").write_text("乡镇,村名,区划代码\n清溪镇,青石村,999901201000\n", "utf-8")
        assert "已发布" in walk.step("cunwu init county")
        live = folder / "srv/cunwu/current"
        assert (live / "qingshi/index.html").is_file()

        assert "已同步" in walk.step("git clone")
        places = f"--root {folder}/srv/git/county-work/county --site {folder}/srv/cunwu"
        part = reader.run(f"cunwu server-config nginx {places} --name {NAME} --listen {port} --part").stdout
        config = (
            "user www-data;\npid /run/nginx.pid;\nerror_log /var/log/nginx/error.log;\n"
            f"events {{}}\nhttp {{\naccess_log off;\n{part}\n}}\n"
        )
        with nginx(config, folder / "running", port) as server:
            assert "青石村" in seen(server, "/qingshi/")
            output = walk.step("titel")
            assert "推送没有完成：上面的设置有误" in output
            assert "county.yaml" in output
            assert "titel" in output
            walk.step("--certificate")

            newest = live.resolve()
            village = folder / "own/county/content/qingxi/qingshi/village.yaml"
            village.write_text(village.read_text("utf-8").replace("青石村", "青石板村"), encoding="utf-8")
            reader.folder = folder / "own/county"
            assert reader.run("git commit -qam 改名 && git pull -q --rebase && git push").returncode == 0
            assert "青石板村" in seen(server, "/qingshi/")
            assert live.resolve() != newest
            assert "公开日志已经登记到仓库" in walk.do(emergency)
            for _night in range(3):
                night = f"su {USER} -s /bin/sh -c 'sh {folder}/srv/git/county.git/hooks/cunwu-night'"
                assert "网站停在退回以后的样子" in reader.run(night).stdout
            assert "青石板村" not in seen(server, "/qingshi/")

        renewed = as_an_older_engine_left_it(folder / "own/county")
        # No record, nor any setting, is another: the site stays where it was put back.
        assert "网站停在退回以后的样子" in walk.step("cunwu upgrade")
        assert (folder / "own/county/ci/check.sh").read_bytes() == renewed
    assert walk.left == []


def seen(server: Server, path: str) -> str:
    """Return the page at ``path`` as a villager is sent it."""
    answer = server.get(path, host=NAME)
    assert answer.status == 200
    return answer.body.decode()


def test_everything_done_in_another_way_is_on_the_page():
    text = "".join(block.text for block in blocks_of("zh/guides/server"))

    assert all(words in text for words in (*INSTEAD, EMERGENCY))


def test_every_command_of_the_page_says_where_it_is_typed():
    firsts = [block.first for block in blocks_of("zh/guides/server") if block.language == "sh"]
    places = (SERVER, OWN, "# 任何一台有源代码的电脑")

    assert [first for first in firsts if not first.startswith(places)] == []


def commands_and_options(page: str) -> list[list[str]]:
    """Return the subcommands of cunwu and git, and the long options, in each block of a page."""
    scripts = [re.sub("#.*", "", block.text) for block in blocks_of(page) if block.language == "sh"]
    # Only the English guide creates an English county.
    return [re.findall(r"(?:cunwu|git) [a-z-]+|--(?!english)[a-z-]+", script) for script in scripts]


def test_the_english_guide_has_the_commands_that_are_walked_in_chinese():
    assert commands_and_options("guides/server") == commands_and_options("zh/guides/server")
