"""Restricts a county's templates to formatting the values that they are given."""

from __future__ import annotations

import datetime
import math
import time
from collections.abc import Iterable, Iterator
from decimal import Decimal
from pathlib import Path
from traceback import walk_tb
from types import MappingProxyType
from typing import Any

import jinja2
from jinja2 import filters, nodes
from jinja2.defaults import DEFAULT_NAMESPACE
from jinja2.environment import TemplateModule
from jinja2.filters import FILTERS
from jinja2.runtime import LoopContext
from jinja2.sandbox import MAX_RANGE, ImmutableSandboxedEnvironment
from jinja2.utils import Cycler, Joiner, Namespace
from markupsafe import Markup

from generator.core.language import N_, _, translate_message
from generator.core.language.translate import LazyText, lazy_messages
from generator.core.values.finding import SetupError

# A template may call methods of these types only; of other objects it may only read attributes.
_VALUES = (str, Markup, int, float, Decimal, datetime.date, datetime.datetime, dict, MappingProxyType)
_CONTAINERS = (list, tuple, frozenset, Cycler, Joiner, Namespace, LoopContext, TemplateModule)
_TYPES_WITH_METHODS = frozenset((*_VALUES, *_CONTAINERS))
_CALLABLE_CLASSES = (dict, Cycler, Joiner, Namespace)
_ERROR_MESSAGES: dict[type[Exception], str] = {
    ZeroDivisionError: N_("division by zero; check the value with {% if %} first"),
    RecursionError: N_("it refers to itself in an infinite loop"),
    OverflowError: N_("a number or range is too large"),
    MemoryError: N_("its output is too large"),
    TimeoutError: N_("it ran for too long and may contain an infinite loop"),
    TypeError: N_(
        "an operation was used on the wrong type of value: "
        "the value may be none, or numbers and text may be mixed"
    ),
}
# The limit per page, in processor time: a page takes milliseconds of it, even on a busy machine.
SECONDS = 20.0
# Size limits for the numbers and texts that a template computes.
_MAX_BITS = 100_000
_MAX_LENGTH = 10_000_000
_MAX_DECIMALS = 100
_LOOP_CHECK_FILTER = "_rounds"
_CHECK_INTERVAL = 256


class TimeLimit:
    """Limits the time for rendering one page; checked in every loop and at every call."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._end = math.inf

    def begin(self) -> None:
        """Start the clock for a page or a module of macros."""
        self._end = time.thread_time() + self._seconds

    def check(self) -> None:
        """Raise TimeoutError if the time is up."""
        if time.thread_time() > self._end:
            raise TimeoutError

    def rounds(self, iterable: Iterable[Any]) -> Iterator[Any]:
        """Yield the items of a loop; raises TimeoutError."""
        for number, item in enumerate(iterable):
            if number % _CHECK_INTERVAL == 0:
                self.check()
            yield item


class _TimedTemplate(jinja2.Template):
    """A template that is aborted when it exceeds the time limit."""

    def render(self, *args: Any, **kwargs: Any) -> str:
        """Return the page; raises TimeoutError."""
        self._begin()
        return super().render(*args, **kwargs)

    @property
    def module(self) -> TemplateModule:
        """Return the template's exported macros and variables; raises TimeoutError."""
        self._begin()
        return super().module

    def _begin(self) -> None:
        if isinstance(self.environment, SandboxedTemplates):
            self.environment.time_limit.begin()


class SandboxedTemplates(ImmutableSandboxedEnvironment):
    """An environment whose templates can neither run Python nor open files.

    Jinja's sandbox hides only the internals of objects: a public Path could still be written to, and MkDocs'
    theme could create an environment without a sandbox. So a template may call only the functions given to
    it, macros, and methods of plain values. A time limit stops endless templates.
    """

    template_class = _TimedTemplate
    intercepted_binops = frozenset({"**", "*"})

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.time_limit = TimeLimit(SECONDS)
        self.filters.update(limited_filters(self.time_limit))
        # lipsum generates text of any length.
        del self.globals["lipsum"]

    def call(self, context: jinja2.runtime.Context, obj: object, *args: Any, **kwargs: Any) -> Any:
        """Return the result of calling ``obj``; a recursive loop is timed like any other loop."""
        self.time_limit.check()
        if isinstance(obj, LoopContext) and args:
            args = (self.time_limit.rounds(args[0]), *args[1:])
        return super().call(context, obj, *args, **kwargs)

    def call_binop(self, context: jinja2.runtime.Context, operator: str, left: Any, right: Any) -> Any:
        """Return the result of an operator."""
        return result_of(operator, left, right)

    def compile(
        self,
        source: str | nodes.Template,
        name: str | None = None,
        filename: str | None = None,
        *args: Any,
        **kwargs: Any,
    ) -> Any:
        """Return the code of a template, with a check of the time limit in every loop."""
        template = self.parse(source, name, filename) if isinstance(source, str) else source
        return super().compile(with_loop_checks(template), name, filename, *args, **kwargs)

    def getattr(self, obj: object, attribute: str) -> Any:
        """Return ``obj.attribute``; to a template, a message is a text like any other."""
        return super().getattr(str(obj) if isinstance(obj, LazyText) else obj, attribute)

    def is_safe_attribute(self, obj: object, attr: str, value: object) -> bool:
        """Return whether a template may have ``obj.attr``."""
        if callable(value) and type(obj) not in _TYPES_WITH_METHODS:
            return False
        return super().is_safe_attribute(obj, attr, value)

    def is_safe_callable(self, obj: object) -> bool:
        """Return whether a template may call ``obj``: no class but those that Jinja itself offers."""
        return super().is_safe_callable(obj) and (not isinstance(obj, type) or obj in _CALLABLE_CLASSES)


def sandboxed(environment: jinja2.Environment) -> jinja2.Environment:
    """Return a sandboxed copy of ``environment``."""
    sandbox = SandboxedTemplates(
        loader=environment.loader, auto_reload=False, extensions=tuple(environment.extensions)
    )
    # Jinja's defaults are not copied: they would replace the sandbox's limited versions.
    sandbox.filters.update(
        {name: function for name, function in environment.filters.items() if name not in FILTERS}
    )
    sandbox.globals.update(
        {name: value for name, value in environment.globals.items() if name not in DEFAULT_NAMESPACE}
    )
    return sandbox


def template_error(error: Exception, template: str, theme: Path) -> SetupError | None:
    """Return the SetupError for a failed ``template``, with file and line if it is the county's.

    None if the county's templates are not involved: a bug of the program is not a configuration error.
    """
    if isinstance(error, SetupError):
        return None
    file, line = _error_location(error, template, theme)
    if isinstance(error, jinja2.TemplateError):
        file = file or getattr(error, "name", None) or template
    elif not file:
        return None
    # The current language is the page's, but the error is printed in the user's.
    with lazy_messages():
        problem = _("The template has an error: {problem}").format(problem=_describe_error(error))
        return SetupError(problem, file=file, line=line)


def _error_location(error: Exception, template: str, theme: Path) -> tuple[str, int | None]:
    """Return file and line in the county's own template where ``error`` arose, "" if none is involved."""
    positions = [(frame.f_code.co_filename, line) for frame, line in walk_tb(error.__traceback__)]
    if isinstance(error, jinja2.TemplateSyntaxError):
        positions.append((error.filename or "", error.lineno))
    root = theme.parent.parent
    theme_folder = theme.resolve()
    for name, line in reversed(positions):
        if Path(name).is_absolute() and Path(name).resolve().is_relative_to(theme_folder):
            return Path(name).resolve().relative_to(root.resolve()).as_posix(), line
    custom_template = theme / template
    # A template that could not even be parsed has no line number.
    return (custom_template.relative_to(root).as_posix(), None) if custom_template.is_file() else ("", None)


def _describe_error(error: Exception) -> str:
    """Return a description of ``error``; Python's own message could reveal the value involved."""
    if isinstance(error, jinja2.TemplateError):
        return error.message or type(error).__name__
    for kind, message in _ERROR_MESSAGES.items():
        if isinstance(error, kind):
            return translate_message(message)
    return _("it failed ({kind})").format(kind=type(error).__name__)


def with_loop_checks(template: nodes.Template) -> nodes.Template:
    """Return ``template`` with a check of the time limit in every loop."""
    for loop in template.find_all(nodes.For):
        loop.iter = nodes.Filter(loop.iter, _LOOP_CHECK_FILTER, [], [], None, None, lineno=loop.lineno)
    return template


def limited_filters(time_limit: TimeLimit) -> dict[str, Any]:
    """Return the loop check, and size-limited versions of Jinja's unbounded filters."""
    return {_LOOP_CHECK_FILTER: time_limit.rounds, "batch": _batch, "round": _round, "slice": _slice}


def result_of(operator: str, left: Any, right: Any) -> Any:
    """Return ``left ** right`` or ``left * right``; raises OverflowError if the result is too large."""
    if operator == "**":
        if isinstance(left, int) and isinstance(right, int) and left.bit_length() * abs(right) > _MAX_BITS:
            raise OverflowError
        return left**right
    for sequence, times in ((left, right), (right, left)):
        if isinstance(sequence, str | bytes | list | tuple) and isinstance(times, int):
            _require(len(sequence) * times, _MAX_LENGTH)
    if isinstance(left, int) and isinstance(right, int):
        _require(left.bit_length() + right.bit_length(), _MAX_BITS)
    return left * right


def _batch(value: Any, linecount: int, fill_with: object = None) -> Iterator[Any]:
    _require(linecount, MAX_RANGE)
    return filters.do_batch(value, linecount, fill_with)


def _round(value: Any, precision: int = 0, method: Any = "common") -> Any:
    _require(abs(precision), _MAX_DECIMALS)
    return filters.do_round(value, precision, method)


def _slice(value: Any, slices: int, fill_with: object = None) -> Iterator[Any]:
    _require(slices, MAX_RANGE)
    return filters.sync_do_slice(value, slices, fill_with)


def _require(size: int, limit: int) -> None:
    if size > limit:
        raise OverflowError
