"""A table with a primary key, for tests of differences."""

from __future__ import annotations

from generator.core.values.item import Field, TableSchema

KEYED = TableSchema(
    (
        Field("编号", "string", {}),
        Field("姓", "string", {}, aliases=("户主", "姓名")),
        Field("金额", "number", {}),
    ),
    ("编号",),
)
