"""Compiles templates with their messages inlined, and caches the compiled code."""

from __future__ import annotations

import hashlib
import os
import re
from keyword import iskeyword
from pathlib import Path
from types import CodeType
from typing import Any

from jinja2 import BytecodeCache, Environment, nodes
from jinja2.bccache import Bucket
from jinja2.compiler import CodeGenerator, Frame, MacroRef
from jinja2.ext import GETTEXT_FUNCTIONS

from generator.core.language.embedded_messages import with_chinese_messages
from generator.core.system.cache_file import read_cache, write_cache
from generator.render.templating.escaping import escape_html
from generator.render.templating.inlined_messages import inlined_message

_PACKAGE = str(Path(__file__).parents[2])
# Templates that are rendered for every village and get only views, never mappings: attribute access suffices.
_VIEW_TEMPLATES = re.compile(
    r"layouts/.+|(?:_\w+|calendar|category|corrections|home|item|kind|payments|scheme|search"
    r"|entitlement|latest_lists|thing|whom_to_ask|worklist|worklist_village|year)\.html\.j2"
)
# The code that this process compiled or loaded, by environment class, template key and checksum.
_compiled: dict[tuple[type[Environment], str, str], CodeType] = {}


class PlainCallGenerator(CodeGenerator):
    """Compiles the calls and macros of the package's templates to plain Python calls and functions.

    Jinja inspects the callee of every call, to see whether it asks for the template's context. Of the
    functions that our templates call, only gettext's do. Jinja also matches a macro's arguments with its
    parameters in a loop of its own, which takes longer than most macros.
    """

    @property
    def is_trusted(self) -> bool:
        """Return whether this is a template of the package that no county's template can use."""
        is_ours = self.filename is not None and self.filename.startswith(_PACKAGE)
        return is_ours and not self.environment.sandboxed

    def visit_Template(self, node: nodes.Template, frame: Frame | None = None) -> None:
        """Write the code of a template."""
        self.writeline(f"from {escape_html.__module__} import as_markup, escape_html")
        super().visit_Template(node, frame)

    def visit_Call(self, node: nodes.Call, frame: Frame, forward_caller: bool = False) -> None:
        """Write the code of a call."""
        if not self.is_trusted or not _is_plain_call(node):
            super().visit_Call(node, frame, forward_caller=forward_caller)
            return
        self.visit(node.node, frame)
        self.write("(")
        for argument in (*node.args, *node.kwargs):
            self.visit(argument, frame)
            self.write(", ")
        self.write("caller=caller)" if forward_caller else ")")

    def macro_def(self, macro_ref: MacroRef, frame: Frame) -> None:
        """Write the callable for the function ``macro``, which Jinja has just written.

        That function takes every parameter by position, and replaces ``missing`` by the default.
        """
        if not self.is_trusted or macro_ref.accesses_kwargs or macro_ref.accesses_varargs:
            super().macro_def(macro_ref, frame)
            return
        defaults = {parameter.name: "missing" for parameter in macro_ref.node.args}
        if macro_ref.accesses_caller:
            defaults.setdefault("caller", "undefined(name='caller')")
        parameters = ", ".join(f"{name}={default}" for name, default in defaults.items())
        output = f"macro({', '.join(defaults)})"
        if frame.eval_ctx.autoescape:
            output = f"as_markup({output})"
        # The outer lambda keeps this function, because the next macro of the template takes over its name.
        self.write(f"(lambda macro: lambda {parameters}: {output})(macro)")


class TranslatingCodeGenerator(PlainCallGenerator):
    """Replaces ``_("…")`` by its marked message, which a ``TranslatedTemplate`` translates.

    Output is escaped by the faster ``escape_html``. The package's village templates use plain Python
    attribute access. A county's templates keep Jinja's lookup, which reports undefined names.
    """

    def visit_Output(self, node: nodes.Output, frame: Frame) -> None:
        """Write the code of an output. A message without placeholders joins the text around it."""
        if _is_escaping(frame):
            children = list(map(_as_text, node.nodes))
            node = nodes.Output(children, lineno=node.lineno, environment=node.environment)
        super().visit_Output(node, frame)

    def visit_Getattr(self, node: nodes.Getattr, frame: Frame) -> None:
        """Write the code of an attribute access."""
        if not self._is_view_template:
            super().visit_Getattr(node, frame)
            return
        self.visit(node.node, frame)
        self.write(f".{node.attr}")

    def visit_Call(self, node: nodes.Call, frame: Frame, forward_caller: bool = False) -> None:
        """Write the code of a call, or of the message that it would return."""
        message = inlined_message(node) if _is_escaping(frame) else None
        if message is None:
            super().visit_Call(node, frame, forward_caller=forward_caller)
            return
        self.write(f"as_markup({message.marked!r}")
        if message.values:
            self.write(" % {")
            for name, value in message.values.items():
                self.write(f"{name!r}: escape_html(")
                self.visit(value, frame)
                self.write("), ")
            self.write("}")
        self.write(")")

    @property
    def _is_view_template(self) -> bool:
        return self.is_trusted and _VIEW_TEMPLATES.fullmatch(self.name or "") is not None

    def _output_child_pre(self, node: nodes.Expr, frame: Frame, finalize: Any) -> None:
        if _is_escaping(frame) and finalize.src is None:
            self.write("escape_html(")
        else:
            super()._output_child_pre(node, frame, finalize)


class HashedBytecodeCache(BytecodeCache):
    """Caches compiled templates in memory and, for other processes, in an optional folder.

    Each file carries a checksum, so damaged code is never run.
    """

    def __init__(self, folder: Path | None) -> None:
        self._folder = folder

    def get_source_checksum(self, source: str) -> str:
        """Return a hash of a template and of its Chinese messages."""
        source = with_chinese_messages(source)
        return hashlib.sha256(source.encode()).hexdigest()

    def load_bytecode(self, bucket: Bucket) -> None:
        """Fill ``bucket`` with the cached code, if there is any."""
        path = self._path(bucket)
        code = _compiled.get(_memory_key(bucket))
        if code is not None:
            bucket.code = code
            if path is not None and not path.exists():
                self.dump_bytecode(bucket)
            return
        bytecode = read_cache(path) if path is not None else None
        if bytecode is not None:
            bucket.bytecode_from_string(bytecode)
            _remember(bucket)

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Store the compiled code; other processes of this build may write the same file."""
        _remember(bucket)
        path = self._path(bucket)
        if path is not None:
            write_cache(path, bucket.bytecode_to_string(), writer=str(os.getpid()))

    def _path(self, bucket: Bucket) -> Path | None:
        return self._folder / f"{bucket.key}.cache" if self._folder is not None else None


def _memory_key(bucket: Bucket) -> tuple[type[Environment], str, str]:
    return type(bucket.environment), bucket.key, bucket.checksum


def _remember(bucket: Bucket) -> None:
    if bucket.code is not None:
        _compiled[_memory_key(bucket)] = bucket.code


def _is_plain_call(call: nodes.Call) -> bool:
    """Return whether a call needs no context, and has its arguments written out as Python allows."""
    if isinstance(call.node, nodes.Name) and call.node.name in GETTEXT_FUNCTIONS:
        return False
    if call.dyn_args is not None or call.dyn_kwargs is not None:
        return False
    return not any(iskeyword(keyword.key) for keyword in call.kwargs)


def _is_escaping(frame: Frame) -> bool:
    """Return whether the output is known to be escaped at this point of a template."""
    return frame.eval_ctx.autoescape and not frame.eval_ctx.volatile


def _as_text(child: nodes.Expr) -> nodes.Expr:
    """Return a message without placeholders as a text of the template, and any other ``child`` unchanged."""
    message = inlined_message(child)
    if message is None or message.values:
        return child
    return nodes.TemplateData(message.marked)
