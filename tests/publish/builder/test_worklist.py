"""The worklist in a build: on the audit site, up to date, and nowhere that is public."""

from __future__ import annotations

import re
import shutil
import sqlite3
import zlib
from contextlib import closing, suppress
from datetime import timedelta
from pathlib import Path

import pytest

from tests.support.build.light import build
from tests.support.counties import written
from tests.support.flags.paid_twice import LEDGER, LOG, RECEIPT, planted_flag, small_county
from tests.support.sample import AS_OF, tree

pytestmark = pytest.mark.slow

ANSWER, PAYEE = "两台挖机各干了一天", "合成机械租赁部"


def front(root: Path) -> str:
    return (root / "site-audit/index.html").read_text("utf-8")


def kept_by_pipelines(root: Path) -> bytes:
    """Return the public site, of which releases and mirrors are copies, and the build's cache, unpacked."""
    contents = [*tree(root / "site").values(), *tree(root / "build/state").values()]
    with closing(sqlite3.connect(root / "build/state/cache.sqlite")) as cache:
        for (value,) in cache.execute("SELECT value FROM entries"):
            for packed in (value, value.partition(b"\n")[2]):
                with suppress(zlib.error):
                    contents.append(zlib.decompress(packed))
    return b"".join(contents)


def test_the_life_of_a_flag_shows_on_the_audit_site_only(tmp_path: Path):
    root = small_county(tmp_path / "county")
    parties = f"序号,日期,摘要,金额,对方\n002,2026-10-11,付挖机台班费,4387.00,{PAYEE}\n"
    written(root, "content_private/qingxi/qingshi/finance/2026-10.parties.csv", parties)
    flag = planted_flag(root)
    build(root)
    public, page = tree(root / "site"), front(root)

    message = flag.message.replace("2026-10-11", "2026年10月11日")
    assert page.index("还没问清") < page.index(message) < page.index("没列出来，不等于没问题")
    assert "逾期未公开" in page
    assert "逾期未公开" in (root / "site-audit/timeliness.html").read_text("utf-8")
    assert f'href="flags/village-qingshi.html#{flag.id}-1"' in page
    assert (root / f"site-audit/flags/receipts/qingshi/{RECEIPT}.jpg").is_file()

    log = f"编号,步骤,日期,经办,内容,校验值\n{flag.id},询问,2026-10-17,审计,,{flag.digest}\n"
    written(root, LOG, log + f"{flag.id},答复,2026-10-19,村里,{ANSWER},{flag.digest}\n")
    assert build(root).built == 0
    assert ANSWER in front(root)
    assert "问了 3 天" in front(root)
    assert tree(root / "site") == public
    secrets = (flag.id, flag.name, flag.message, ANSWER, PAYEE, "village-qingshi")
    kept = kept_by_pipelines(root)
    assert [secret for secret in secrets if secret.encode() in kept] == []

    build(root, as_of=AS_OF + timedelta(days=1))
    assert "问了 4 天" in front(root)

    # As on a code host, which keeps only the build's cache.
    shutil.rmtree(root / "build/flags")
    (root / LEDGER).unlink()
    build(root, as_of=AS_OF + timedelta(days=1))
    assert "其中 1 件是以前问过" in front(root)
    assert re.search("没有列出、还没有办结的</h2>\n<p[^>]*><a[^>]*>青石村", front(root))
    assert f"#{flag.id}-1".encode() not in b"".join(tree(root / "site-audit").values())
