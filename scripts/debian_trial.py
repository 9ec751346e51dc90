"""Follow the Chinese server guide on a bare Debian 12 with systemd, each command as the user it is meant for.

    python scripts/debian_trial.py /var/tmp/cunwu-trial

As root, on a machine that has debootstrap and systemd-nspawn. Thirty villages are published with a ledger, a
receipt and a list of persons; the server's disk is destroyed and the backup restored; then the same goes by
the pipeline's script. The Debians lie below the folder and have no network but their own loopback while they
run. The last one is left there, switched off; the bare one is used again by the next trial.
"""

from __future__ import annotations

import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import date, timedelta
from pathlib import Path

from openpyxl import Workbook
from PIL import Image

ROOT = Path(__file__).parents[1]
FAKETIME = "/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1"
NIGHT = "/srv/git/county.git/hooks/cunwu-night"
# Where the page puts the wheel.
WHEELS = "/tmp/cunwu"  # noqa: S108
SOURCE = "pip wheel"
INSTALL = "apt-get install --yes python3-venv"
MONTH = date.today().replace(day=1) - timedelta(days=1)
LEDGER = f"finance/{MONTH:%Y-%m}"
LIST = f"subsidy/{MONTH.year - (MONTH.month < 3)}Q{MONTH.month // 3 or 4}--elderly"
DAYS = ",".join(str(date.today() + timedelta(days)) for days in (0, 0, 14))
# What the page says in words between its commands.
KEY = """mkdir -p ~/.ssh
ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519
printf 'Host *\\n StrictHostKeyChecking accept-new\\n' > ~/.ssh/config"""
ALLOW = "cat /home/admin/.ssh/id_ed25519.pub >> /srv/git/.ssh/authorized_keys"
CERTIFICATE = """openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=cunwu.example.gov.cn \\
  -keyout /etc/ssl/cunwu.key -out /etc/ssl/cunwu.pem"""
DESK_ANSWERS = """for second in $(seq 60); do
  ! cunwu doctor /srv/git/county.git | grep '^好  填报台在本机' || exit 0
  sleep 1
done
journalctl -u cunwu-county-desk -u cunwu-county-gate; false"""
RECORDS = f"""V=content/qingxi/qingshi; mkdir -p $V/finance ../county-private/$V/subsidy
cat > $V/{LEDGER}.csv <<END
序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注
001,{MONTH:%Y-%m}-01,,期初,村委会,银行,期初,,,50000.00,
002,{MONTH:%Y-%m}-03,记-001,维修水渠,村委会,银行,维修养护,,1000.00,49000.00,
END
cat > ../county-private/$V/{LIST}.csv <<END
编号,组,户主,数量,单位,标准,金额,备注
001,一组,向某甲,3.00,月,50.00,150.00,
END
cat >> $V/publications.csv <<END
财务收支,{MONTH:%Y-%m},1,公开,报账员,村务监督委员会,{DAYS},村委会公开栏,
补贴发放,{LIST.partition("/")[2]},1,公开,报账员,村务监督委员会,{DAYS},村委会公开栏,
END
cunwu attach /opt/收据.png --village 青石村 --item finance --period {MONTH:%Y-%m} --row 002 --looked-at
cunwu privacy seal
for place in ../county-private .; do
  git -C $place add --all
  git -C $place -c user.name=县管理员 -c user.email=a@example.invalid commit --quiet --message 记录
done
git push origin main"""
RENAME = """sed -i s/青石村/青石板村/ content/qingxi/qingshi/village.yaml
git commit --quiet --all --message 改名"""
# A code host is two bare repositories without hooks. Each job clones the commit of its own push.
HOST = """git init --quiet --bare --initial-branch=main host/county.git
git init --quiet --bare --initial-branch=main host/county-private.git
git config --global user.name 县管理员; git config --global user.email a@example.invalid
cunwu init own/county --code 999900 --name 示范县 --township 清溪镇=999901000000
cd own/county
cunwu new-village qingxi qingshi 青石村 999901201000
git remote add origin ~/host/county.git"""
JOBS = """cd; for job in 1 0; do
  git clone --quiet host/county.git job$job/county
  git -C job$job/county checkout --quiet --detach main~$job
done
for job in 1 0; do
  (cd job$job/county && CI=true CUNWU_PRIVATE=~/host/county-private.git sh ci/publish.sh ~/job$job/www)
done"""
SEEN = """python3 -c '
import sys, urllib.request as web
page = web.Request("http://127.0.0.1/" + sys.argv[1], headers={"Host": "cunwu.example.gov.cn"})
print(web.urlopen(page).read().decode("utf-8", "replace"))'"""


def block(words: str) -> str:
    """Return the one block of commands in the server guide that holds ``words``."""
    text = (ROOT / "docs/zh/guides/server.md").read_text("utf-8")
    blocks = re.findall(r"^```sh\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)
    (found,) = (str(one) for one in blocks if words in one)
    return found.replace("@服务器/", "@localhost/").replace("[服务器]", "[localhost]")


class Machine:
    """A Debian below ``folder`` that runs, with a second disk; ``leader`` is its first process."""

    def __init__(self, folder: Path, disk: Path) -> None:
        nspawn = ["systemd-nspawn", "--boot", "--private-network", "--register=no", "--keep-unit"]
        nspawn.append(f"--bind={disk}:/mnt/backup")
        with (folder.parent / "boot.log").open("wb") as log:
            self.outside = subprocess.Popen(
                [*nspawn, "--directory", str(folder)], stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        children = Path(f"/proc/{self.outside.pid}/task/{self.outside.pid}/children")
        while not children.read_text("ascii").split():
            time.sleep(0.2)
        self.leader = children.read_text("ascii").split()[0]
        while not (Path(f"/proc/{self.leader}/root") / "run/sshd.pid").exists():
            time.sleep(1)
        self.run("systemctl is-system-running --wait || true")

    def run(self, script: str, user: str = "root", folder: str = "~", *, is_quiet: bool = False) -> str:
        """Run commands as ``user`` and return what was said; stops the trial where they fail."""
        inside = ["nsenter", "--target", self.leader, "--all", "--"]
        words = ["su", "-", user, "-s", "/bin/bash", "-c", f"cd {folder} && set -e\n{script}"]
        done = subprocess.run([*inside, *words], capture_output=True, text=True, check=False)
        if done.returncode or not is_quiet:
            print(f"[{user}] {script.splitlines()[0]}\n{done.stdout}{done.stderr}", flush=True)
        if done.returncode:
            raise SystemExit(f"exit code {done.returncode}")
        return done.stdout + done.stderr

    def follow(self, words: str) -> str:
        """Do what the page shows in the block that holds ``words``, where its first line says."""
        text = block(words)
        is_own = text.startswith("# 自己的电脑")
        folder = "~/county" if "county 里" in text.splitlines()[0] else "~"
        return self.run(text, "admin" if is_own else "root", folder)

    def seen(self, path: str) -> str:
        """Return what nginx answers."""
        return self.run(f"{SEEN} {path}", is_quiet=True)

    def close(self) -> None:
        """Switch the machine off."""
        os.kill(int(self.leader), signal.SIGRTMIN + 4)
        self.outside.wait(60)


def install(bare: Path, folder: Path) -> None:
    """Copy the bare Debian to ``folder`` and, with this machine's network, install what the page installs."""
    if not bare.exists():
        more = "--include=ca-certificates,systemd-sysv,libfaketime,iproute2"
        subprocess.run(["debootstrap", "--variant=minbase", more, "bookworm", bare], check=True)
    subprocess.run(["cp", "--archive", bare, folder], check=True)
    subprocess.run(["bash", "-ec", block(SOURCE).replace(WHEELS, str(folder / "root"))], cwd=ROOT, check=True)
    shutil.copy("/etc/resolv.conf", folder / "etc/resolv.conf")
    shutil.copy("/etc/ssl/certs/ca-certificates.crt", folder / "etc/ssl/certs/ca-certificates.crt")
    script = f"cd /root; export DEBIAN_FRONTEND=noninteractive\n{block(INSTALL)}"
    mounts = f"mount --bind /dev {folder}/dev; mount -t proc proc {folder}/proc"
    command = f"{mounts}; chroot {folder} bash -ec {shlex.quote(script)}"
    # In a view of the disks of its own: nothing stays mounted.
    subprocess.run(["unshare", "--mount", "bash", "-ec", command], check=True)


def bring_files(folder: Path) -> None:
    """Write a made-up list of thirty villages, and a picture for a receipt."""
    workbook = Workbook()
    sheet = workbook.worksheets[0]
    sheet.append(("乡镇", "村名", "区划代码"))
    for number, name in enumerate(first + second for first in "青白红金银黄" for second in "石沙桥岭湾"):
        town = number // 15
        sheet.append((("清溪镇", "白云镇")[town], f"{name}村", f"99990{town + 1}{201 + number}000"))
    workbook.save(folder / "root/名单.xlsx")
    Image.new("L", (400, 300), 200).save(folder / "opt/收据.png")


@contextmanager
def new_machine(folder: Path) -> Iterator[Machine]:
    """Destroy the server's disk, and yield a machine on which nothing but the programs is installed."""
    shutil.rmtree(folder / "debian", ignore_errors=True)
    subprocess.run(["cp", "--archive", folder / "installed", folder / "debian"], check=True)
    bring_files(folder / "debian")
    (folder / "disk").mkdir(exist_ok=True)
    with closing(Machine(folder / "debian", folder / "disk")) as machine:
        machine.run("useradd --create-home --shell /bin/bash admin")
        machine.run(KEY, "admin")
        yield machine


def require_records(machine: Machine) -> None:
    """Stop unless the ledger, its receipt and the list of persons are served."""
    page = machine.seen(f"qingshi/{LEDGER}/")
    assert "维修水渠" in page
    assert "票据图像暂缺" not in page
    assert "JFIF" in machine.seen("qingshi/" + re.findall(r"receipts/[0-9a-f/]+\.jpg", page)[0])
    assert "向某甲" in machine.seen(f"qingshi/{LIST}/")


def begin(machine: Machine) -> None:
    """Get to the served page, push records from another account, and let systemd run the night."""
    assert "已发布" in machine.follow("cunwu init county")
    assert "黄湾村" in machine.seen("999902230000/")
    machine.run(ALLOW)
    machine.follow("git clone")
    machine.run(RECORDS, "admin", "~/county")
    require_records(machine)
    machine.run("systemctl start cunwu-county.service || { cat /srv/git/county.git/cunwu-night.txt; false; }")
    machine.run('test -z "$(find /srv/git /srv/cunwu ! -user git)"')


def restore(machine: Machine, kept: dict[str, bytes], home: Path) -> None:
    """Restore from the second disk, with the backup's key and an auditor's copy of the log."""
    for name, content in kept.items():
        (home / name).write_bytes(content)
    machine.run(re.sub(r"cunwu (init|sync) .*|--county county", "", block("cunwu init county")))
    machine.follow("cunwu restore")
    require_records(machine)
    machine.run(ALLOW)
    machine.run("git clone --quiet ssh://git@localhost/srv/git/county.git", "admin")
    machine.run("git config user.name 县管理员; git config user.email a@example.invalid", "admin", "~/county")
    machine.run(f"{RENAME}\ncunwu sync", "admin", "~/county")
    assert "青石板村" in machine.seen("qingshi/")
    machine.run("cunwu verify /srv/cunwu/current --log disclosure-log.jsonl")


def go_on(machine: Machine) -> None:
    """Do the rest of the page: a refused push, a rollback that lasts, a certificate, and the desk."""
    assert "推送没有完成" in machine.follow("titel")
    machine.follow("cunwu rollback")
    night = f"LD_PRELOAD={FAKETIME} FAKETIME=+1d sh {NIGHT}"
    assert "网站停在退回以后的样子" in machine.run(f"su git -s /bin/sh -c '{night}'")
    assert "青石板村" not in machine.seen("qingshi/")
    machine.run(CERTIFICATE)
    machine.follow("--certificate")
    machine.run(CERTIFICATE.replace("cunwu.", "tianbao."))
    assert "/invitation/" in machine.follow("--desk ")
    machine.run(DESK_ANSWERS)


def by_pipeline(machine: Machine) -> None:
    """Push twice to a code host before any job runs, and publish each push in a fresh clone."""
    machine.run(f"{HOST}\n{RECORDS}\n{RENAME}\ngit push origin main\n{JOBS}", "admin")
    machine.run("grep -q hash=sha256: site_config/engine.lock", "admin", "~/own/county")
    for job in (1, 0):
        site = f"~/job{job}/www/current/qingshi"
        machine.run(f"grep -q 青石板村 index.html; grep -q 向某甲 {LIST}/index.html", "admin", site)
        machine.run("find receipts -name '*.jpg' | grep -q .", "admin", site)


def main(folder: Path) -> None:
    """Install a machine, follow the page on it, lose it, and go on with a new one."""
    folder.mkdir(parents=True, exist_ok=True)
    for name in ("installed", "disk"):
        shutil.rmtree(folder / name, ignore_errors=True)
    install(folder / "bare", folder / "installed")
    try_servers(folder)


def try_servers(folder: Path) -> None:
    """Run the two machines, one after the other."""
    server = folder / "debian"
    with new_machine(folder) as machine:
        begin(machine)
        kept = {
            "抄走的密钥": (server / "srv/git/county-keys/backup").read_bytes(),
            "disclosure-log.jsonl": machine.seen("disclosure-log.jsonl").removesuffix("\n").encode(),
        }
    with new_machine(folder) as machine:
        restore(machine, kept, server / "root")
        machine.follow("cunwu doctor")
        go_on(machine)
        by_pipeline(machine)
    print("The trial has passed.")


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
