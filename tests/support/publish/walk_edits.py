"""Random edits of every input of a build, sound ones and mistakes, for the seeded walk."""

from __future__ import annotations

import re
import shutil
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

from PIL import Image

from tests.support.cli import cunwu
from tests.support.publish.hooked_server import COUNTY, POSTED_LIST, HookedServer
from tests.support.publish.shown_county import HEAD, LINE, LIST, REGISTER

VILLAGES = ("qingshi", "zhuyuan")
SCHEMA, TEMPLATE = "schemas/finance.yaml", "site_config/theme/items/finance.html.j2"
_LAYOUT = '{% extends "layouts/ledger.html.j2" %}\n'
_WORKS = ("修路", "清淤", "护坡", "植树", "修桥", "通水")


@dataclass
class Editor:
    """Edits the clone of ``server``; ``faults`` holds what each file was before a mistake, None if absent."""

    server: HookedServer
    draw: Random
    faults: dict[Path, bytes | None] = field(default_factory=dict)

    def folder(self) -> Path:
        return self.server.root / "content/qingxi" / self.draw.choice(VILLAGES)

    def ledger(self) -> Path:
        ledgers = sorted(self.server.root.glob("content/*/*/finance/20??-??.csv"))
        return self.draw.choice(ledgers or [self.folder() / "finance/2026-08.csv"])

    def sub(self, path: Path | str, pattern: str, text: str | Callable[[re.Match[str]], str]) -> None:
        """Replace the first match in a file, unless the file is gone or holds a mistake."""
        path = self.server.root / path
        if path.is_file() and path not in self.faults:
            path.write_text(re.sub(pattern, text, path.read_text("utf-8"), count=1), "utf-8")

    def spoil(self, path: Path, pattern: str, text: str) -> None:
        before = path.read_bytes() if path.is_file() else None
        self.sub(path, pattern, text)
        self.faults.setdefault(path, before)

    def remove(self, *paths: Path) -> None:
        for path in paths:
            if path.is_file():
                self.faults.setdefault(path, path.read_bytes())
                path.unlink()

    def toggle(self, file: str, first: str, other: str) -> None:
        has_one = first in (self.server.root / file).read_text("utf-8")
        self.sub(file, re.escape(first if has_one else other), other if has_one else first)

    def switch(self, line: str) -> None:
        text = (self.server.root / COUNTY).read_text("utf-8")
        self.server.write(COUNTY, text.replace(line, "") if line in text else text + line)


def amount(edit: Editor) -> None:
    edit.sub(edit.ledger(), r"维修养护,,[0-9.]+", f"维修养护,,{edit.draw.randrange(100, 999)}.00")


def declared_amount(edit: Editor) -> None:
    """Change an amount, and add a line to the register whose reason names it."""
    ledger, new = edit.ledger(), f"{edit.draw.randrange(100, 999)}.00"
    register = ledger.parents[1] / "publications.csv"
    if ledger.is_file() and register.is_file() and not {ledger, register} & set(edit.faults):
        edit.sub(ledger, r"维修养护,,[0-9.]+", f"维修养护,,{new}")
        attempt = register.read_text("utf-8").count(f"财务收支,{ledger.stem},") + 1
        line = LINE.replace("2026-08,1,公开", f"{ledger.stem},{attempt},更正")
        edit.sub(register, r"\Z", line.replace("\n", f"应为{new}\n"))


def several_commits(edit: Editor) -> None:
    """Commit an amount with a reason that names it, then go back or on without one."""
    ledger, new = edit.ledger(), f"{edit.draw.randrange(100, 999)}.00"
    if ledger.is_file() and ledger not in edit.faults:
        edit.server.commit()
        before = ledger.read_bytes()
        edit.sub(ledger, r"维修养护,,[0-9.]+", f"维修养护,,{new}")
        edit.server.commit("--message", f"更正原因: 应为{new}")
        ledger.write_bytes(before)
        if edit.draw.random() < 0.5:
            edit.sub(ledger, r"维修养护,,[0-9.]+", f"维修养护,,{edit.draw.randrange(100, 999)}.00")


def wording(edit: Editor) -> None:
    edit.sub(edit.ledger(), r"记-001,[^,]+", f"记-001,{edit.draw.choice(_WORKS)}{edit.draw.randrange(99)}处")


def new_month(edit: Editor) -> None:
    folder = edit.folder()
    month = f"{folder}/finance/2026-09.csv"
    if (folder / "publications.csv").is_file() and not {Path(month)} & {*edit.faults, *folder.glob("*/*")}:
        rows = "001,2026-09-01,,结转,村委会,银行,上月结转,,,,\n"
        rows += "002,2026-09-03,记-001,买树苗,村委会,银行,维修养护,,70.00,,\n"
        edit.server.write(month, HEAD + rows)
        edit.sub(folder / "publications.csv", r"\Z", LINE.replace("2026-08", "2026-09"))


def posting_day(edit: Editor) -> None:
    day = f"2026-09-{edit.draw.randrange(19, 25)}"
    edit.sub(edit.folder() / "publications.csv", r"(财务收支.*?2026-09-18),2026-09-\d\d", rf"\1,{day}")


def list_of_persons(edit: Editor) -> None:
    months = edit.draw.randrange(3, 9)
    edit.sub(LIST, r"牟某壬,[0-9.]+,月,50.00,[0-9.]+", f"牟某壬,{months}.00,月,50.00,{months * 50}.00")
    if (register := edit.server.root / REGISTER).is_file():
        attempt = register.read_text("utf-8").count("elderly") + 1
        edit.sub(
            REGISTER, r"\Z", POSTED_LIST.replace(",1,公开,", f",{attempt},更正,").replace("\n", "月数记错\n")
        )
    cunwu("privacy", "seal", cwd=edit.server.root)


def receipt(edit: Editor) -> None:
    root, ledger = edit.server.root, edit.ledger()
    if any((root / "receipts").rglob("*.jpg")):
        shutil.rmtree(root / "receipts")
    elif ledger not in edit.faults:
        Image.new("RGB", (600, 400), (edit.draw.randrange(256), 250, 250)).save(root.parent / "receipt.jpg")
        row = (
            "--village",
            ledger.parents[1].name,
            "--item",
            "finance",
            "--period",
            ledger.stem,
            "--row",
            "002",
        )
        cunwu("attach", root.parent / "receipt.jpg", *row, "--caption", "收据", "--looked-at", cwd=root)


def village_name(edit: Editor) -> None:
    edit.sub(edit.folder() / "village.yaml", r"name: .*", f"name: {edit.draw.choice('东南西北')}坪村")


def unit(edit: Editor) -> None:
    # The columns of a ledger have one unit.
    edit.sub(SCHEMA, r"(?s)unit: (万?)元.*", _in_other_unit)


def _in_other_unit(match: re.Match[str]) -> str:
    return re.sub("unit: 万?元", "unit: 元" if match[1] else "unit: 万元", match[0])


def template(edit: Editor) -> None:
    block = f"{{% block body %}}<p>{edit.draw.choice(_WORKS)}</p>{{{{ super() }}}}{{% endblock %}}\n"
    edit.server.write(TEMPLATE, _LAYOUT + block)


def hiding_template(edit: Editor) -> None:
    edit.faults.setdefault(edit.server.root / TEMPLATE, None)
    edit.server.write(TEMPLATE, _LAYOUT + "{% block body %}{% endblock %}\n")


def style(edit: Editor) -> None:
    edit.server.write("site_config/theme/assets/own.css", f"td {{ order: {edit.draw.randrange(99)} }}")
    edit.sub("mkdocs.yml", r"- assets/cunwu.css\n(?!.*own)", "- assets/cunwu.css\n  - assets/own.css\n")


def county_setting(edit: Editor) -> None:
    lines = ('downloads: "true"', "languages: [zh-Hans, en]", "items: [subsidy]", "profile: chongqing")
    edit.switch(f"{edit.draw.choice(lines)}\n")


def cell_typo(edit: Editor) -> None:
    edit.spoil(edit.ledger(), r"(维修养护,,[0-9]+)\.00", r"\1.0o")


def village_typo(edit: Editor) -> None:
    edit.spoil(edit.folder() / "village.yaml", r"\Z", 'household: "386"\n')


def township_typo(edit: Editor) -> None:
    edit.spoil(edit.server.root / "content/qingxi/township.yaml", "name:", "nmae:")


def slug_typo(edit: Editor) -> None:
    edit.spoil(
        edit.folder() / "village.yaml", r"slug: .*", f"slug: {edit.draw.choice(('qinshi', *VILLAGES))}"
    )


def register_typo(edit: Editor) -> None:
    edit.spoil(edit.folder() / "publications.csv", edit.draw.choice((r"财务收支.*\n", r"\A...")), "")


def misnamed_record(edit: Editor) -> None:
    ledger = edit.ledger()
    if ledger.is_file() and ledger not in edit.faults:
        stray = ledger.with_name(ledger.name.replace("-0", "-"))
        edit.faults.setdefault(stray, None)
        shutil.copy(ledger, stray)
        edit.remove(ledger)


def deleted_record(edit: Editor) -> None:
    edit.remove(edit.ledger())


def deleted_village(edit: Editor) -> None:
    edit.remove(*sorted(edit.folder().rglob("*")))


def late_schema(edit: Editor) -> None:
    edit.spoil(edit.server.root / SCHEMA, r"\Z", '  valid_from: "2026-09-01"\n')


def undo_mistakes(edit: Editor) -> None:
    for path, content in edit.faults.items():
        if content is None:
            path.unlink(missing_ok=True)
        else:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
    edit.faults.clear()


Edit = Callable[[Editor], None]
SOUND: tuple[Edit, ...] = (
    *(amount, wording, new_month, posting_day, list_of_persons, receipt),
    *(village_name, unit, template, style, county_setting, declared_amount, several_commits),
)
MISTAKES: tuple[Edit, ...] = (
    *(cell_typo, village_typo, township_typo, slug_typo, register_typo),
    *(misnamed_record, deleted_record, deleted_village, late_schema, hiding_template),
)
