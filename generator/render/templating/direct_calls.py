"""Lets the built-in templates call macros and functions directly.

Before each call, Jinja looks whether the function wants the template's context. Looking takes longer than
most of the calls, and a village makes 15,000 of them. A filter is called directly, so ``link(url)`` is
compiled as ``link | call(url)``.
"""

from __future__ import annotations

import operator
from typing import Any

import jinja2
from jinja2 import nodes
from jinja2.visitor import NodeTransformer

_CALL_FILTER = "call"
# These are the only functions of our templates that want the context.
_WITH_CONTEXT = frozenset({"gettext", "ngettext", "pgettext", "npgettext"})


class DirectCalls(jinja2.Environment):
    """An environment for the built-in templates only. The sandbox must see each call of a county's."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.filters[_CALL_FILTER] = operator.call

    def compile(
        self,
        source: str | nodes.Template,
        name: str | None = None,
        filename: str | None = None,
        *args: Any,
        **kwargs: Any,
    ) -> Any:
        """Return the code of a template, with filters in place of its calls."""
        template = self.parse(source, name, filename) if isinstance(source, str) else source
        _CallsAsFilters().visit(template)
        return super().compile(template, name, filename, *args, **kwargs)


class _CallsAsFilters(NodeTransformer):
    def visit_Call(self, call: nodes.Call) -> nodes.Expr:
        self.generic_visit(call)
        if isinstance(call.node, nodes.Name) and call.node.name in _WITH_CONTEXT:
            return call
        arguments = (call.args, call.kwargs, call.dyn_args, call.dyn_kwargs)
        return nodes.Filter(
            call.node, _CALL_FILTER, *arguments, lineno=call.lineno, environment=call.environment
        )

    def visit_CallBlock(self, block: nodes.CallBlock) -> nodes.CallBlock:
        # Only a real call passes the block's body to the macro.
        block.body = [self.visit(statement) for statement in block.body]
        return block
