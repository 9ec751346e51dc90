"""Compiles the package's own templates so that they call functions and macros as Python code does."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path
from typing import Any

from jinja2 import Environment, nodes
from jinja2.compiler import CodeGenerator, Frame
from jinja2.runtime import Macro
from jinja2.utils import missing
from markupsafe import Markup

_PACKAGE = str(Path(__file__).parents[2])
# Marks a text as HTML without the checks of Markup's constructor, which take longer than most macros.
as_markup: Callable[[str], Markup] = partial(str.__new__, Markup)


class DirectCallGenerator(CodeGenerator):
    """Leaves out Jinja's ``Context.call`` and its ``Macro`` objects, which take five calls for each call.

    A county's templates are compiled as usual. So are ours, if the county has any: every call must then go
    through the sandbox.
    """

    @property
    def is_trusted(self) -> bool:
        """Return whether this is a template of the package that no county's template can use."""
        is_ours = self.filename is not None and self.filename.startswith(_PACKAGE)
        return is_ours and not self.environment.sandboxed

    def visit_Template(self, node: nodes.Template, frame: Frame | None = None) -> None:
        """Write the code of a template."""
        super().visit_Template(node, frame)
        if self.is_trusted:
            self.writeline(f"from {__name__} import as_markup as Markup, plain_macro as Macro")

    def blockvisit(self, nodes: Iterable[nodes.Node], frame: Frame) -> None:
        """Write the code of a body, which yields its text whole.

        Jinja yields each piece by itself, through one generator for each enclosing block and template.
        """
        if not self.is_trusted or frame.buffer is not None:
            super().blockvisit(nodes, frame)
            return
        self.buffer(frame)
        super().blockvisit(nodes, frame)
        self.writeline(f"yield concat({frame.buffer})")
        frame.buffer = None

    def visit_Call(self, node: nodes.Call, frame: Frame, forward_caller: bool = False) -> None:
        """Write the code of a call."""
        is_unpacking = node.dyn_args is not None or node.dyn_kwargs is not None
        if not self.is_trusted or is_unpacking or self._needs_context(node.node):
            super().visit_Call(node, frame, forward_caller=forward_caller)
            return
        self.visit(node.node, frame)
        self.write("(")
        for argument in (*node.args, *node.kwargs):
            self.visit(argument, frame)
            self.write(", ")
        if forward_caller:
            self.write("caller=caller")
        self.write(")")

    def _needs_context(self, function: nodes.Expr) -> bool:
        """Return whether Jinja passes the template's context to a function, as it does to ``ngettext``."""
        if not isinstance(function, nodes.Name):
            return False
        return hasattr(self.environment.globals.get(function.name), "jinja_pass_arg")


def plain_macro(environment: Environment, body: Any, *traits: Any) -> Callable[..., str]:
    """Return a macro that leaves its arguments to Python. The parameters are those of ``Macro``."""
    _name, arguments, takes_any_keywords, takes_any_values, takes_caller, is_escaped = traits
    if takes_any_keywords or takes_any_values or "caller" in arguments:
        return Macro(environment, body, *traits)
    defaults = (missing,) * len(arguments)
    if takes_caller:
        arguments = [*arguments, "caller"]
        defaults += (environment.undefined("No caller defined", name="caller"),)
    body.__defaults__ = defaults
    # Jinja adds a prefix to the name of each parameter.
    parameters = dict(zip(arguments, body.__code__.co_varnames, strict=False))
    finish = as_markup if is_escaped else str

    def call(*values: object, **named: object) -> str:
        if not named:
            return finish(body(*values))
        return finish(body(*values, **{parameters[name]: value for name, value in named.items()}))

    return call
