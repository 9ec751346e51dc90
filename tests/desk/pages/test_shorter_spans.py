"""A table of some months never passes for their quarter unremarked."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.language.findings.import_findings import SHEETS
from tests.support.cli import cunwu
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

LIST = "青石村2026年{}高龄津贴发放名单\n组,姓名,金额\n一组,田某甲,300\n二组,田某乙,600\n合计,,900\n"
PAY = (
    "青石村2026年{}村干部报酬\n主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据\n"
    "村委会,其他村干部,4,1500,月,1,6000,镇里的文件\n"
)


def said_of(code: str) -> str:
    """Return the words with which the message of a finding ends."""
    return SHEETS[code].message.rpartition("}")[2]


@pytest.mark.parametrize(("item", "sheet"), [("subsidy", LIST), ("cadre_pay", PAY)], ids=["list", "pay"])
def test_the_command_speaks_of_two_months_and_never_calls_the_next_one_the_same(
    tmp_path: Path, item: str, sheet: str
):
    county = lean_sample(tmp_path / "county", item, villages=("qingxi/qingshi",))

    def imported(span: str, *more: str, name: str = "表") -> tuple[int, str]:
        (tmp_path / f"{name}.csv").write_text(sheet.format(span), "utf-8")
        done = cunwu(
            "import", tmp_path / f"{name}.csv", "--item", item, "--period", "2026Q4", *more, cwd=county
        )
        return done.returncode, done.stdout + done.stderr

    code, output = imported("10-11月")
    is_written = any(county.glob(f"content*/*/*/{item}/2026Q4*"))
    assert (code, is_written) == ((0, True) if item == "subsidy" else (1, False))
    assert "sheet-span-shorter" in output
    (reply,) = re.findall(r"--map (\S+=只有这一次)", output)
    assert is_written or imported("10-11月", "--map", reply)[0] == 0

    for code, output in (imported("11月", "--map", reply), imported("第四季度", name="11月")):
        assert (code, said_of("sheet-span-repeated") in output) == (1, True)
    assert imported("第四季度")[0] == 0
