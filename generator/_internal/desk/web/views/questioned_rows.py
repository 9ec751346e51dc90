"""Finds the villagers' questions that point to a row which a correction changes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator._internal.importer.prove.preview_checks import StagedTable, with_staged
from generator._internal.messages import _, translate_term
from generator._internal.model.resource import Package, Resource
from generator._internal.model.spoken_references import reference_of, row_keys, spoken_row

_IDENTIFYING_ROLES = ("date", "lead", "income", "expense", "amount")


def questioned_rows(package: Package, tables: Sequence[StagedTable]) -> Iterator[str]:
    """Yield a sentence for each question whose row ``tables`` remove, or may turn into another."""
    questions = list(_questions(package))
    published = {resource.path: resource for resource in package.resources}
    for table in tables:
        old = published.get(table.display_path)
        if old is None or old.item.is_private or old.item.is_document:
            continue
        prefix = f"{reference_of(old)}-".lower()
        asked = [(to.removeprefix(prefix), words) for to, words in questions if to.startswith(prefix)]
        if not asked:
            continue
        new = next(one for one in with_staged(package, [table], ()).resources if one.path == old.path)
        before, after = _rows(old), _rows(new)
        for key, words in asked:
            if key not in before or before[key] == after.get(key):
                continue
            text = _("「{title}」第 {row} 号没有了，而村民问的「{question}」还指着这一行。")
            if key in after:
                text = _("「{title}」第 {row} 号的{columns}改了，而村民问的「{question}」还指着这一行。")
            changed = (name for name, cell in after.get(key, {}).items() if cell != before[key].get(name))
            columns = _("、").join(map(translate_term, changed))
            yield text.format(title=old.title, row=spoken_row(key), columns=columns, question=words) + _(
                "已经不是同一笔的，要把那一条问的是哪一行也改过来。"
            )


def _questions(package: Package) -> Iterator[tuple[str, str]]:
    """Yield the reference and the words of each question."""
    for resource in package.resources:
        schema, texts = resource.item.schema, resource.table.texts
        references, words = (texts.get(schema.name_of(role) or "", ()) for role in ("asked", "lead"))
        if not resource.item.is_private:
            yield from zip(map(str.lower, references), words, strict=False)


def _rows(resource: Resource) -> dict[str, dict[str, object]]:
    """Return the cells by which a person recognises each row, by the row's reference."""
    table, schema = resource.table, resource.item.schema
    if not len(table):
        return {}
    names = [name for role in _IDENTIFYING_ROLES if (name := schema.name_of(role))]
    return {
        key.lower(): {name: record.get(name) for name in names}
        for key, record in zip(row_keys(table, schema), table.records(), strict=True)
    }
