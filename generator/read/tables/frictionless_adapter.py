"""Validates cells, keys, whole tables and schemas with the Frictionless library."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

from generator.core.values.item import BOUNDS, Field, TableSchema


class FrictionlessValidator:
    """Validates against one table schema; Frictionless is imported on first use."""

    def __init__(self, schema: TableSchema) -> None:
        self._schema = schema

    @cached_property
    def _cell_readers(self) -> Mapping[str, Any]:
        from frictionless import Schema

        schema = Schema.from_descriptor(_without_examples(self._schema))
        # Field.read_cell would create these readers again for every cell.
        return {field.name: field.create_cell_reader() for field in schema.fields}

    def read_cell(self, name: str, text: str) -> tuple[Any, tuple[str, ...]]:
        """Return the typed value of ``text`` in column ``name``, and the constraints that it violates.

        The name "type" means that the text cannot be parsed as the field's type.
        """
        try:
            value, notes = self._cell_readers[name](text)
        except (ArithmeticError, TypeError):
            # The text "sNaN" cannot be compared with a bound, nor a time with a zone with one that has none.
            return None, ("type",)
        return value, tuple(notes or ())

    def key_errors(self, header: Sequence[str], rows: Sequence[Sequence[str]]) -> list[tuple[int, str]]:
        """Return (index of the row, column or "") for each row whose key or unique cell is repeated."""
        return [
            (index, column)
            for kind, index, column in self.errors(header, rows)
            if index is not None and kind in ("primary-key", "unique-error")
        ]

    def schema_errors(self) -> list[str]:
        """Return Frictionless's error messages if the schema is not a valid Table Schema."""
        from frictionless import Schema

        report = Schema.validate_descriptor(table_schema_descriptor(self._schema))
        return [error.note for error in report.errors]

    def errors(
        self, header: Sequence[str], rows: Sequence[Sequence[str]]
    ) -> list[tuple[str, int | None, str]]:
        """Return (type, index of the row or None, column or "") for each error of a table."""
        from frictionless import Resource, Schema

        descriptor = _without_examples(self._schema)
        descriptor["fields"] = [field for field in descriptor["fields"] if field["name"] in header]
        if not set(self._schema.primary_key) <= set(header):
            descriptor["primaryKey"] = [name for name in self._schema.primary_key if name in header]
        schema = Schema.from_descriptor(descriptor)
        resource: Any = Resource(data=[[*header], *map(list, rows)], schema=schema)
        report = resource.validate(limit_errors=1_000_000)
        errors = []
        for error in report.tasks[0].errors:
            index = error.row_number - 2 if hasattr(error, "row_number") else None
            errors.append((error.type, index, getattr(error, "field_name", "")))
        return errors


def unenforceable_constraints(field: Field) -> list[str]:
    """Return the constraints that are left to Frictionless, but that it does not know or cannot parse."""
    declared = field.descriptor.get("constraints", {})
    names = [name for name in (*BOUNDS, "enum") if name in declared and name not in field.constraints]
    if not names:
        return []
    import frictionless

    bare = {key: value for key, value in field.descriptor.items() if key not in ("constraints", "example")}
    column = frictionless.Field.from_descriptor(bare)
    read = column.create_value_reader()
    values = {name: declared[name] if name == "enum" else [declared[name]] for name in names}
    return [
        name for name in names if name not in column.supported_constraints or None in map(read, values[name])
    ]


def _without_examples(schema: TableSchema) -> dict[str, Any]:
    """Return a descriptor for reading cells. Frictionless refuses a whole schema for one wrong example."""
    descriptor = table_schema_descriptor(schema)
    for field in descriptor["fields"]:
        field.pop("example", None)
    return descriptor


def table_schema_descriptor(schema: TableSchema) -> dict[str, Any]:
    """Return the plain Table Schema descriptor of ``schema``."""
    descriptor: dict[str, Any] = {"fields": [dict(field.descriptor) for field in schema.fields]}
    if schema.primary_key:
        descriptor["primaryKey"] = list(schema.primary_key)
    return descriptor
