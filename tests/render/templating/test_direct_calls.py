"""A built-in template calls its macros and functions directly, with the results of plain Jinja."""

from __future__ import annotations

import pytest

from generator.render.templating.direct_calls import DirectCalls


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
    environment = DirectCalls(autoescape=True, extensions=["jinja2.ext.i18n"])
    environment.install_null_translations(newstyle=True)  # type: ignore[attr-defined]

    assert environment.from_string(source).render(name="<Li>") == html


def test_a_call_does_not_pass_through_the_context():
    assert "context.call" not in DirectCalls().compile("{{ link(url) }}", raw=True)
