"""Compiles the built-in templates to faster code, by replacing Jinja's general operations with filters.

Jinja calls a filter directly. A village has tens of thousands of each of these operations:

* Before a call, Jinja looks whether the function wants the template's context, which takes longer than most
  of the calls. ``link(url)`` is compiled as ``link | call(url)``.
* Jinja escapes a value by creating a Markup object. ``{{ title }}`` is compiled as
  ``{{ title | escape_html }}``, which leaves harmless text as it is.
* If an object has no such attribute, Jinja looks for an item. The layouts and the shared macros read only
  attributes that exist, so their ``view.title`` is compiled as ``view | getattr("title")``.
"""

from __future__ import annotations

import operator
from pathlib import Path
from typing import Any

import jinja2
from jinja2 import nodes
from jinja2.visitor import NodeTransformer
from markupsafe import Markup

from generator.render.templating.built_in_templates import TEMPLATES
from generator.render.templating.escaping import escape_html

# These are the only functions of our templates that want the context.
_WITH_CONTEXT = frozenset({"gettext", "ngettext", "pgettext", "npgettext"})


class BuiltInEnvironment(jinja2.Environment):
    """An environment for the built-in templates only. The sandbox must see each operation of a county's."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.filters.update(call=operator.call, escape_html=escape_html, getattr=getattr, joined=_joined)

    def compile(
        self,
        source: str | nodes.Template,
        name: str | None = None,
        filename: str | None = None,
        *args: Any,
        **kwargs: Any,
    ) -> Any:
        """Return the code of a template, which escapes every value that it prints."""
        template = self.parse(source, name, filename) if isinstance(source, str) else source
        _OperationsAsFilters().visit(template)
        if Path(filename or "").is_relative_to(TEMPLATES):
            _AttributesAsFilters().visit(template)
        # The template now escapes its own values. It still runs with autoescaping, so that its macros and
        # blocks return Markup.
        compiler = self.overlay(autoescape=False)
        return jinja2.Environment.compile(compiler, template, name, filename, *args, **kwargs)


class _OperationsAsFilters(NodeTransformer):
    def visit_Output(self, output: nodes.Output) -> nodes.Output:
        self.generic_visit(output)
        for position, part in enumerate(output.nodes):
            if not isinstance(part, nodes.TemplateData):
                output.nodes[position] = _filtered(part, "escape_html")
        return output

    def visit_Concat(self, concat: nodes.Concat) -> nodes.Expr:
        self.generic_visit(concat)
        parts = nodes.List(concat.nodes, lineno=concat.lineno, environment=concat.environment)
        return _filtered(parts, "joined")

    def visit_Call(self, call: nodes.Call) -> nodes.Expr:
        self.generic_visit(call)
        if isinstance(call.node, nodes.Name) and call.node.name in _WITH_CONTEXT:
            return call
        arguments = (call.args, call.kwargs, call.dyn_args, call.dyn_kwargs)
        return nodes.Filter(call.node, "call", *arguments, lineno=call.lineno, environment=call.environment)

    def visit_CallBlock(self, block: nodes.CallBlock) -> nodes.CallBlock:
        # Only a real call passes the block's body to the macro.
        self.generic_visit(block.call)
        block.body = [self.visit(statement) for statement in block.body]
        return block


class _AttributesAsFilters(NodeTransformer):
    def visit_Getattr(self, lookup: nodes.Getattr) -> nodes.Expr:
        self.generic_visit(lookup)
        return _filtered(lookup.node, "getattr", nodes.Const(lookup.attr))


def _filtered(value: nodes.Expr, name: str, *args: nodes.Expr) -> nodes.Filter:
    arguments: tuple[Any, ...] = (list(args), [], None, None)
    return nodes.Filter(value, name, *arguments, lineno=value.lineno, environment=value.environment)


def _joined(parts: list[Any]) -> str:
    """Return what Jinja's ``~`` returns with autoescaping: Markup if any part is HTML, and otherwise text."""
    if Markup in map(type, parts):
        return Markup().join(parts)
    return "".join(map(str, parts))
