"""A built-in template is compiled to faster code, with the results and the escaping of plain Jinja."""

from __future__ import annotations

import jinja2
import pytest

from generator.render.templating.built_in_environment import BuiltInEnvironment


@pytest.mark.parametrize(
    ("source", "html"),
    [
        ("{{ name.upper() }}", "&lt;LI&gt;"),
        (
            "{% macro bold(text, end='') %}<b>{{ text }}</b>{{ end }}{% endmacro %}{{ bold(name, end='!') }}",
            "<b>&lt;Li&gt;</b>!",
        ),
        (
            "{% macro box() %}<p>{{ caller() }}</p>{% endmacro %}"
            "{% call box() %}{{ name.lower() }}{% endcall %}",
            "<p>&lt;li&gt;</p>",
        ),
        ("{{ name.replace(*['Li', 'Wu']) }}", "&lt;Wu&gt;"),
        ("{{ ngettext('%(num)s row', '%(num)s rows', name.count('L')) }}", "1 row"),
    ],
)
def test_a_call_has_its_usual_result_and_is_escaped(source: str, html: str):
    environment = BuiltInEnvironment(autoescape=True, extensions=["jinja2.ext.i18n"])
    environment.install_null_translations(newstyle=True)  # type: ignore[attr-defined]

    assert environment.from_string(source).render(name="<Li>") == html


@pytest.mark.parametrize(
    ("source", "html"),
    [
        ("<p>{{ name }}</p>", "<p>&lt;Li&gt;</p>"),
        ("{{ '<' }}{{ 1 }}{{ none }}{{ [name] }}", "&lt;1None[&#39;&lt;Li&gt;&#39;]"),
        ("{{ name ~ '&' ~ 1 }}", "&lt;Li&gt;&amp;1"),
        ("{{ name ~ '<br>' | safe ~ 1 }}", "&lt;Li&gt;<br>1"),
        ("{{ [name, '<br>' | safe] | join('&') }}", "&lt;Li&gt;&amp;<br>"),
        ("{% set bold %}<b>{{ name }}</b>{% endset %}{{ bold | trim }}", "<b>&lt;Li&gt;</b>"),
        ("{% block bold %}<b>{{ name }}</b>{% endblock %}{{ self.bold() }}", "<b>&lt;Li&gt;</b>" * 2),
        (
            "{% macro box(title) %}{{ title }}{{ caller() }}{% endmacro %}"
            "{% call box(name ~ '<br>' | safe) %}{{ name }}{% endcall %}",
            "&lt;Li&gt;<br>&lt;Li&gt;",
        ),
        ("<a{{ {'title': name} | xmlattr }}>", '<a title="&lt;Li&gt;">'),
        ("{{ {'title': name}.title }}", "&lt;Li&gt;"),
    ],
)
@pytest.mark.parametrize("kind", [jinja2.Environment, BuiltInEnvironment])
def test_text_is_escaped_exactly_once(kind: type[jinja2.Environment], source: str, html: str):
    assert kind(autoescape=True).from_string(source).render(name="<Li>") == html


def test_a_call_does_not_pass_through_the_context():
    assert "context.call" not in BuiltInEnvironment().compile("{{ link(url) }}", raw=True)
