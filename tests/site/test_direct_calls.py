"""The package's templates, which are compiled to plain calls, print what Jinja's own code prints."""

from __future__ import annotations

import jinja2
import pytest
from jinja2.compiler import CodeGenerator
from jinja2.exceptions import SecurityError
from jinja2.sandbox import SandboxedEnvironment

from generator._internal.site.templating.built_in_templates import TEMPLATES
from generator._internal.site.templating.template_compiler import TranslatingCodeGenerator

SHARED = {
    "base": "<{% block a %}A{{ name }}{% block b %}B{% endblock %}{% endblock %}>",
    "part": "({{ name }})",
    "macros": "{% macro bold(text, end='!') %}<b>{{ text }}</b>{{ end }}{% endmacro %}",
}
BOX = (
    "{% macro box(title='-') %}[{{ title }}{% if caller is defined %}{{ caller() }}{% endif %}]{% endmacro %}"
)
PAGES = {
    "defaults": "{% import 'macros' as m %}{{ m.bold(name) }}{{ m.bold(name, name) }}",
    "keywords": "{% import 'macros' as m %}{{ m.bold(end=name, text=1) }}{{ m.bold(2, end='') }}",
    "no caller": BOX + "{{ box() }}{{ box(name) }}",
    "caller": BOX + "{% call box() %}<i>{{ name }}</i>{% endcall %}{% call box(title=name) %}x{% endcall %}",
    "its argument": "{% macro m() %}{{ caller(name) }}{% endmacro %}{% call(x) m() %}{{ x }}{% endcall %}",
    "any keywords": "{% macro m(a) %}{{ a }}{{ kwargs | xmlattr }}{% endmacro %}{{ m(1, title=name) }}",
    "any values": "{% macro m() %}{{ varargs | join }}{% endmacro %}{{ m(1, name) }}{{ m(*[2, 3]) }}",
    "parent block": "{% extends 'base' %}{% block b %}1{{ super() }}2{% endblock %}",
    "own block": "{% set x %}{% block a %}<{{ name }}>{% endblock %}{% endset %}{{ x }}{{ self.a() }}",
    "include": "1{% for name in 'xy' if name %}{% include 'part' %}{% else %}none{% endfor %}2",
    "recursive loop": "{% for x in [[1], 2] recursive %}({{ loop(x) if x is iterable else x }}){% endfor %}",
    "message": "{{ _('<i>%(a)s</i> 5%%', a=name) if name else '' }}{{ [_('<b>'), name] | join }}",
    "function of the context": "{{ ngettext('%(num)s of %(a)s', '', 1, a=name) }}",
}


def _render(
    page: str,
    generator: type[CodeGenerator],
    *,
    kind: type[jinja2.Environment] = jinja2.Environment,
    autoescape: bool = True,
) -> str:
    """Render ``page`` as if it and the shared templates were the package's own."""
    sources = SHARED | {"page": page}
    environment = kind(
        loader=jinja2.FunctionLoader(lambda name: (sources[name], str(TEMPLATES / name), None)),
        autoescape=autoescape,
        undefined=jinja2.StrictUndefined,
        extensions=["jinja2.ext.i18n"],
    )
    environment.install_null_translations(newstyle=True)
    environment.code_generator_class = generator
    return environment.get_template("page").render(name="<甲>")


@pytest.mark.parametrize("page", PAGES.values(), ids=PAGES)
def test_a_template_prints_what_jinja_prints(page: str):
    assert _render(page, TranslatingCodeGenerator) == _render(page, CodeGenerator)


def test_a_macro_of_the_frame_does_not_mark_its_text_as_safe():
    page = "{% import 'macros' as m %}{{ m.bold(1) | e }}"

    assert _render(page, TranslatingCodeGenerator, autoescape=False) == "&lt;b&gt;1&lt;/b&gt;!"


def test_a_missing_argument_is_reported():
    with pytest.raises(jinja2.UndefinedError, match="parameter 'text' was not provided"):
        _render("{% import 'macros' as m %}{{ m.bold(end=1) }}", TranslatingCodeGenerator)


def test_the_sandbox_still_checks_each_call_in_the_package_s_templates():
    class RefusingCalls(SandboxedEnvironment):
        def is_safe_callable(self, obj: object) -> bool:
            return False

    with pytest.raises(SecurityError):
        _render("{{ name.upper() }}", TranslatingCodeGenerator, kind=RefusingCalls)
