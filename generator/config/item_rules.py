"""Validates a schema's optional columns, its receipts column and its ``things`` rule."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from generator.config.config_reader import Section
from generator.messages import _
from generator.model.item import DisclosureItem, Field, TableSchema, ThingRule
from generator.model.receipt import ROLE


def load_things(disclosure: Section, schema: TableSchema, *, is_private: bool) -> ThingRule | None:
    """Return an item's ``things`` rule; raises SetupError if it names an unknown column."""
    if "things" not in disclosure:
        return None
    if is_private:
        # A thing's page is permanent, while the names on a list of persons expire.
        disclosure.fail(_("列个人的项目（private: true）不写这一条"), "things")
    section = disclosure.section("things")
    steps = section.section("steps")
    rule = ThingRule(
        key=section.text("key"),
        cited=section.text("cited", ""),
        now=section.texts("now"),
        done=section.text("done", ""),
        of=section.text("of", ""),
        steps={column: steps.text(column) for column in steps.names()},
    )
    types = {field.name: field.type for field in schema.fields}
    for key, columns in (("key", (rule.key,)), ("now", rule.now)):
        for column in columns:
            if column not in types:
                section.fail(_("没有「{key}」这一列").format(key=column), key)
    for column in rule.steps:
        if types.get(column) not in ("date", "string"):
            steps.fail(_("没有「{key}」这一列日期").format(key=column), column)
    if bool(rule.done) != bool(rule.of):
        section.fail(_("done 和 of 要一起写"), "done")
    for key, column in (("done", rule.done), ("of", rule.of)):
        if column and types.get(column) not in ("number", "integer"):
            section.fail(_("没有「{key}」这一列数字").format(key=column), key)
    steps.close()
    section.close()
    return rule


def require_optional(section: Section, fields: Sequence[Field], primary_key: Collection[str]) -> None:
    """Raise SetupError for an optional column that must be filled in, or an invalid receipts column."""
    for field in fields:
        if field.is_optional and (field.is_required or field.constraints.get("unique")):
            problem = _("「{key}」这一列可以没有（optional），就不能写 required 或 unique")
            section.fail(problem.format(key=field.name), "fields")
        if field.is_optional and field.name in primary_key:
            problem = _("「{key}」这一列可以没有（optional），不能作主键")
            section.fail(problem.format(key=field.name), "primaryKey")
    receipt_fields = [field for field in fields if field.role == ROLE]
    if len(receipt_fields) > 1:
        section.fail(_("一张表只能有一列票据（role: receipts）"), "fields")
    for field in receipt_fields:
        if field.type != "string" or not field.is_optional or field.constraints:
            problem = _("票据（role: receipts）这一列要写 type: string 和 optional: true，不写 constraints")
            section.fail(problem, "fields")


def refuse_optional(item: DisclosureItem, section: Section) -> None:
    """Raise SetupError for optional columns of a document, and for receipts beside names of persons."""
    fields = item.all_fields
    if item.is_document and any(field.is_optional for field in fields):
        section.fail(_("文书里不填的行本来就可以不写，不用 optional"), "fields")
    if item.is_private and any(field.role == ROLE for field in fields):
        section.fail(_("列个人的项目（private: true）不能有票据：图上的名字遮不住"), "fields")
