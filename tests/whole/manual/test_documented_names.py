"""The commands, options, Python names and template names that the manual promises still exist."""

from __future__ import annotations

from pathlib import Path

import click
import pytest

import cunwu
from generator.cli import verbs
from generator.render.templating.built_in_templates import built_in_file
from tests.support.manual.promises import promised_names
from tests.support.pages.drawing import SmallCounty, ledger, page_at
from tests.support.sample import AS_OF, lean_sample


def options_of(command_line: str) -> set[str]:
    """Return the options of a command such as "cunwu bank import"."""
    command = verbs
    for word in command_line.split()[1:]:
        command = command.get_command(click.Context(command), word)
        assert command is not None, f"{command_line} does not exist"
    return {name for option in command.params for name in (*option.opts, *option.secondary_opts)}


def test_every_promised_command_and_option_exists():
    missing = []
    for section in ("commands", "hidden commands"):
        for command_line, options in promised_names(section).items():
            present = options_of(command_line)
            missing += [f"{command_line} {option}" for option in options if option not in present]

    assert missing == []


def test_every_promised_python_name_exists(tmp_path: Path):
    root = lean_sample(tmp_path, "finance", villages=("qingxi/qingshi",))
    ledger = root / "content/qingxi/qingshi/finance/2026-09.csv"
    text = ledger.read_text("utf-8")
    ledger.unlink()
    ledger.write_text(text.replace("2026-09-01", "2026-13-01", 1), "utf-8")
    county = cunwu.open_county(root)
    table = county.table("finance", "qingshi", "2026-09")
    check = county.check(AS_OF)
    owners = {
        "cunwu": cunwu,
        "county": county,
        "table": table,
        "village": table.village,
        "row": next(iter(table)),
        "finding": table.findings[0],
        "check": check,
        "findings": check.findings,
        "report": county.build(AS_OF),
        "flags": cunwu.FlagList(),
    }

    missing = []
    for owner, names in promised_names("python").items():
        missing += [f"{owner}.{name}" for name in names if not hasattr(owners[owner], name)]

    assert missing == []


def test_every_promised_theme_file_exists():
    assert [name for name in promised_names("templates")["files"] if built_in_file(name) is None] == []


@pytest.mark.parametrize("category", ["办公费", "过路钱"], ids=["classified", "unclassified"])
def test_an_item_s_template_has_every_promised_variable_and_macro(tmp_path: Path, category: str):
    county = SmallCounty(tmp_path)
    names = promised_names("templates")["item"]
    template = "".join(f"{{% if {name} is undefined %}}{name} {{% endif %}}" for name in names)
    county.write("site_config/theme/items/finance.html.j2", f"Missing: {template}")
    rows = ("1,期初,村委会,银行,期初,,,1000.00", f"6,购纸,村委会,银行,{category},,30.00,970.00")
    county.put("finance/2026-09.csv", ledger(*rows))

    assert page_at(county.site(), "finance/2026-09/").content == "Missing: "


@pytest.mark.parametrize("layout", promised_names("templates")["layouts"])
def test_an_item_s_template_can_add_to_the_promised_blocks_of_a_layout(tmp_path: Path, layout: str):
    county = SmallCounty(tmp_path)
    names = promised_names("templates")["blocks"]
    blocks = "".join(f"{{% block {name} %}}{{{{ super() }}}}[{name}]{{% endblock %}}" for name in names)
    county.write("site_config/theme/items/finance.html.j2", f'{{% extends "{layout}" %}}{blocks}')
    county.put("finance/2026-09.csv", ledger("1,期初,村委会,银行,期初,,,1000.00"))

    content = page_at(county.site(), "finance/2026-09/").content

    assert [name for name in names if f"[{name}]" not in content] == []
