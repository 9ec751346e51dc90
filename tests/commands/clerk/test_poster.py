"""cunwu poster: the sheets as a clerk gets them, their figures compared with the records."""

from __future__ import annotations

import csv
import hashlib
from decimal import Decimal
from pathlib import Path

import pypdf
import pytest

from generator.importer.receipts.clean_receipt import cleaned
from generator.privacy.redact.receipt_format import ReceiptRejectedError
from tests.support.cli import cunwu
from tests.support.receipts import photograph
from tests.support.sample import copy_sample

pytestmark = pytest.mark.slow


def with_address(root: Path, *lines: str) -> Path:
    """Return the county at ``root`` with ``lines`` in its settings in the place of its address."""
    settings = root / "site_config/county.yaml"
    kept = [
        line for line in settings.read_text(encoding="utf-8").splitlines() if not line.startswith("site_url")
    ]
    settings.write_text("\n".join([*kept, *lines, ""]), encoding="utf-8")
    return root


@pytest.fixture(scope="module")
def addressed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a county that no test changes."""
    root = copy_sample(tmp_path_factory.mktemp("posters") / "county", "qingxi/qingshi")
    return with_address(root, "site_url: https://cunwu.example/")


@pytest.fixture(scope="module")
def ledger(addressed: Path, tmp_path_factory: pytest.TempPathFactory) -> list[str]:
    """Return the text of each page of a ledger on paper."""
    out = tmp_path_factory.mktemp("ledger")
    done = cunwu("poster", "青石村", "2026-09", "--item", "财务收支", "--out", out, "--root", addressed)
    assert done.returncode == 0, done.stderr
    assert "2026年9月 财务收支：" in done.stdout
    return texts_of(out / "qingshi-finance-2026-09-a4.pdf")


def texts_of(path: Path) -> list[str]:
    return [page.extract_text() for page in pypdf.PdfReader(path).pages]


@pytest.mark.usefixtures("ledger")
def test_a_cut_off_photograph_is_still_refused_after_a_poster_was_printed():
    with pytest.raises(ReceiptRejectedError):
        cleaned(photograph()[:-300])


@pytest.mark.parametrize(("options", "suffix", "words"), [(("--lang", "en"), ".en.pdf", "Official seal")])
def test_only_a_typed_language_changes_the_poster(
    addressed: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    options: tuple[str, ...],
    suffix: str,
    words: str,
):
    monkeypatch.setenv("CUNWU_LANG", "en")

    done = cunwu(
        "poster", "qingshi", "2026-09", "--item", "finance", "--out", tmp_path, "--root", addressed, *options
    )

    assert "Income and expenses, September 2026: " in done.stdout
    assert words in "".join(texts_of(tmp_path / f"qingshi-finance-2026-09-a4{suffix}"))


def test_a_ledger_on_paper_has_every_figure_of_the_record(addressed: Path, ledger: list[str]):
    text = "\n".join(ledger)
    committed = (addressed / "content/qingxi/qingshi/finance/2026-09.csv").read_bytes()
    rows = list(csv.DictReader(committed.decode("utf-8").splitlines()))

    assert f"共{len(rows)}条" in text
    for row in rows:
        figures = [f"{Decimal(row[name]):,.2f}" for name in ("收入", "支出", "结余") if row[name]]
        assert f"{row['序号']} 2026年9月{int(row['日期'][-2:])}日" in text
        assert " ".join(figures) in text
    assert hashlib.sha256(committed).hexdigest() in text
    assert "网址 https://cunwu.example/qingshi/finance/2026-09/" in text
    assert "问询编号 qingshi-finance-2026-09" in text
    assert "演示数据" in ledger[0]
    assert "公章" in ledger[-1]
    assert "报账员" in ledger[-1]


def test_every_page_has_its_number_and_the_head_of_the_table(ledger: list[str]):
    assert len(ledger) > 1
    for number, page in enumerate(ledger, start=1):
        assert f"第 {number} 页，共 {len(ledger)} 页" in page
        assert "摘要 序号 日期 凭证号" in page


def test_an_expired_list_is_printed_without_names(addressed: Path, tmp_path: Path):
    done = cunwu("poster", "qingshi", "2026Q1--farmland", "--out", tmp_path, "--root", addressed)
    text = "\n".join(texts_of(tmp_path / "qingshi-subsidy-2026Q1--farmland-a4.pdf"))
    private = addressed / "content_private/qingxi/qingshi/subsidy/2026Q1--farmland.csv"
    names = {row["户主"] for row in csv.DictReader(private.read_text(encoding="utf-8").splitlines())}

    assert "名单不在公示期" in done.stdout
    assert names
    assert [name for name in names if name in text] == []
    assert "公示已结束" in text


def test_personal_data_is_never_printed(county: Path, tmp_path: Path):
    ledger = county / "content/qingxi/qingshi/finance/2026-09.csv"
    phone = "139" + "12345678"
    ledger.write_text(
        ledger.read_text(encoding="utf-8").replace("9 月垃圾清运费", f"垃圾清运 {phone}"), encoding="utf-8"
    )
    done = cunwu("poster", "qingshi", "2026-09", "--out", tmp_path / "out", "--root", county)

    assert done.returncode == 1
    assert phone not in done.stdout + done.stderr
    assert not (tmp_path / "out").exists()
