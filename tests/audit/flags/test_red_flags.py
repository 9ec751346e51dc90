"""Every red flag explains itself, every known kind of misuse has one, and odd records break none."""

from __future__ import annotations

import pickle
import random
import re
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from generator.audit.flags.find_flags import county_flags, village_flags
from generator.audit.flags.registry import RED_FLAGS
from generator.check.check_village import check_village
from generator.check.cross_checks.village_books import Books
from generator.commands.county.manual_parts import red_flag_section
from generator.core.values.item import Field
from generator.core.values.table import Table
from tests.support.counties import sample_packages
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow

KINDS = (
    *("重复报销", "白条入账", "公款吃喝", "违规津补贴", "吃空饷", "化整为零", "未经决议", "挪用", "白条抵库"),
    *("收入不入账", "账外发包", "坐收坐支", "小金库"),
    *("拆分工程", "干部承揽", "假比选", "先开工后招标", "中标的不是施工的", "一份合同付两次", "虚报工程量"),
    *("低价超长期发包", "低价出租", "干部自包自租", "租金不收"),
    *("干部吃低保", "虚报面积", "一户两领", "克扣补贴", "贿选"),
)
ODD: dict[str, tuple[object, ...]] = {
    "string": ("（", " ", "{0}", "2026-02-30 会议", "（项目 ）"),
    "number": (Decimal(0), Decimal("0.01"), Decimal("999999999999.99")),
    "integer": (0, 1),
    "date": (date(1950, 1, 1), date(2024, 2, 29), date(2999, 12, 31)),
}


def test_every_red_flag_has_a_section_in_the_manual_with_all_that_it_states():
    assert len(RED_FLAGS) == len({kind.title for kind in RED_FLAGS})
    for kind in RED_FLAGS:
        texts = (
            kind.kind,
            kind.title,
            kind.question,
            kind().stated_rule,
            kind.why,
            kind.innocent,
            kind.look_at,
        )
        page = red_flag_section(kind).replace("\\", "")
        assert re.fullmatch("[a-z]+(-[a-z]+)*", kind.name)
        assert [text for text in texts if not text or "{" in text or text not in page] == [], kind.name
        assert set(kind.needs) <= set(sample_packages()[0].catalogue.versions), kind.name


def test_every_known_kind_of_misuse_has_a_red_flag():
    assert len(KINDS) == 29
    assert [name for name in KINDS if not any(name in kind.kind for kind in RED_FLAGS)] == []


def with_odd_cells(table: Table, chance: random.Random) -> Table:
    """Return ``table`` with a fifth of its cells empty or extreme, as far as its schema allows."""

    def cell(field: Field, value: object) -> object:
        is_free = not {"enum", "pattern", "unique"} & set(field.constraints) and field.role != "receipts"
        odd = [*(ODD.get(field.type, ()) if is_free else ()), *(() if field.is_required else (None,))]
        return chance.choice(odd) if odd and chance.random() < 0.2 else value

    fields = table.schema.fields
    return replace(table, values={f.name: [cell(f, value) for value in table.values[f.name]] for f in fields})


@pytest.mark.parametrize("seed", range(6))
def test_no_red_flag_breaks_on_empty_or_extreme_cells_or_on_missing_tables(seed: int):
    (config, packages), chance = sample_packages(), random.Random(seed)
    results = []
    for package in packages:
        checked = check_village(package, config, AS_OF).package
        resources = tuple(
            replace(
                resource,
                table=with_odd_cells(resource.table, chance),
                parts={name: with_odd_cells(part, chance) for name, part in resource.parts.items()},
            )
            for resource in checked.resources
            if seed % 2 or chance.random() < 0.7
        )
        results.append(village_flags(Books(replace(checked, resources=resources), config, AS_OF)))
    results.append(county_flags(pickle.loads(pickle.dumps(results)), config))

    assert not (failures := {text for result in results for text in result.failures}), "\n".join(failures)
