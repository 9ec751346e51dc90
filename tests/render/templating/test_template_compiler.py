"""Words put into compiled templates say what the call would have said."""

from __future__ import annotations

from pathlib import Path

import jinja2
import pytest
from jinja2.exceptions import SecurityError
from jinja2.ext import InternationalizationExtension
from jinja2.sandbox import SandboxedEnvironment
from markupsafe import Markup

from generator.core.language import translate_message as worded
from generator.core.language.translate import FormattedMessage
from generator.render.templating import inlined_messages
from generator.render.templating.built_in_templates import TEMPLATES
from generator.render.templating.escaping import escape_html
from generator.render.templating.inlined_messages import TranslatedTemplate
from generator.render.templating.template_compiler import HashedBytecodeCache, TranslatingCodeGenerator

VALUES = {"name": "<甲>", "safe": Markup("<b>乙</b>"), "count": 3, "none": None}
TEXTS = (
    '{{ _("公开日历") }}',
    '<h2>{{ _("<b>名单</b>") }}</h2>',
    '{{ _("共 %(count)s 条：%(name)s、%(safe)s", count=count, name=name, safe=safe) }}',
    '{{ _("占 100%%") }}|{{ _("%(count)s%%", count=count) }}|{{ _("%%(count)s") }}',
    '{{ _("%(none)s", none=none) }}{{ _("") }}',
    '{{ _("甲") ~ name }}{{ [_("乙"), name] | join("、") }}{% set x = _("%(name)s", name=name) %}{{ x }}',
    '{% macro m(x) %}{{ _("第 %(n)s 条", n=x | length) }}{% endmacro %}{{ m(name) }}',
    '{% autoescape false %}{{ _("%(name)s", name=name) }}{% endautoescape %}',
    '{{ _("甲", a=missing) }}',
    '{% block a %}{{ _("%(name)s", name=name | upper) }}{% endblock %}',
)
WRONG = ('{{ _("%(count)s") }}', '{{ _("1%2") }}', '{{ _("%(a)s", a=missing) }}')


def _environment(*, is_worded: bool) -> jinja2.Environment:
    environment = jinja2.Environment(
        autoescape=True, undefined=jinja2.StrictUndefined, extensions=[InternationalizationExtension]
    )
    if is_worded:
        environment.code_generator_class = TranslatingCodeGenerator
        environment.template_class = TranslatedTemplate
    environment.install_gettext_callables(  # type: ignore[attr-defined]
        worded, lambda singular, many, n: singular, newstyle=True
    )
    return environment


@pytest.mark.parametrize("text", TEXTS)
def test_a_text_is_drawn_as_the_call_would_draw_it(text: str) -> None:
    drawn = [_environment(is_worded=chosen).from_string(text).render(VALUES) for chosen in (True, False)]
    assert drawn[0] == drawn[1]


@pytest.mark.parametrize("text", WRONG)
def test_a_compiled_template_refuses_what_the_call_refuses(text: str) -> None:
    for is_worded in (True, False):
        template = _environment(is_worded=is_worded).from_string(text)
        with pytest.raises((KeyError, ValueError, jinja2.UndefinedError)):
            template.render(VALUES)


def _as_built_in(environment: jinja2.Environment, text: str) -> jinja2.Template:
    """Compile ``text`` as if it were the package's template of a village's home page."""
    environment.loader = jinja2.FunctionLoader(lambda name: (text, str(TEMPLATES / name), None))
    return environment.get_template("home.html.j2")


def test_a_message_inside_an_expression_of_a_built_in_template_is_escaped_once() -> None:
    text = "{{ [_('<i>%(a)s</i> 5%%', a=name), name] | join }}"

    template = _as_built_in(_environment(is_worded=True), text)

    assert template.render(VALUES) == "<i>&lt;甲&gt;</i> 5%&lt;甲&gt;"


def test_the_sandbox_checks_attributes_in_built_in_templates_too() -> None:
    environment = SandboxedEnvironment(undefined=jinja2.StrictUndefined)
    environment.code_generator_class = TranslatingCodeGenerator

    with pytest.raises(SecurityError):
        _as_built_in(environment, "{{ name.__class__ }}").render(VALUES)


def test_a_text_that_remembers_what_it_was_made_of_is_escaped_too() -> None:
    assert escape_html(FormattedMessage("{a}", {"a": "<"}, "<")) == "&lt;"


def test_words_are_in_the_code(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(inlined_messages, "translate_message", {"首页": "Home"}.__getitem__)
    template = _environment(is_worded=True).from_string('<a>{{ _("首页") }}</a>')
    monkeypatch.undo()
    assert template.render() == "<a>Home</a>"


def test_one_compiled_template_serves_every_language(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    text = "{% macro m() %}{{ _('%(a)s，%(b)s', a=name, b=count) }}{% endmacro %}{{ _('全部') }} {{ m() }}"
    environment = _environment(is_worded=True)
    environment.loader = jinja2.DictLoader({"page": text})
    environment.bytecode_cache = HashedBytecodeCache(tmp_path)
    chinese = environment.get_template("page")
    catalogue = {"全部": "100%%", "%(a)s，%(b)s": "%(b)s%% of %(a)s"}
    monkeypatch.setattr(inlined_messages, "translate_message", catalogue.__getitem__)

    english = environment.overlay().get_template("page")

    assert chinese.render(VALUES) == "全部 &lt;甲&gt;，3"
    assert english.render(VALUES) == "100% 3% of &lt;甲&gt;"
    assert len(list(tmp_path.iterdir())) == 1


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("{% macro m(a, b='<', c=a) %}<i>{{ a }}{{ b }}{{ c }}{% endmacro %}{{ m(1) }}", "<i>1&lt;1"),
        ("{% macro m(a=1, b=2) %}{{ a }}{{ b }}{% endmacro %}{{ m(b=name) }}", "1&lt;甲&gt;"),
        ("{% macro m() %}1{% endmacro %}{% macro n() %}2{% endmacro %}{{ m() }}{{ n() }}", "12"),
        ("{% macro m() %}{{ caller(3) }}{% endmacro %}{% call(x) m() %}<b>{{ x }}{% endcall %}", "<b>3"),
        ("{% macro m() %}{{ caller is defined }}{% endmacro %}{{ m() }}", "False"),
        ("{% macro m() %}{{ kwargs | xmlattr }}{% endmacro %}{{ m(class='a') }}", ' class="a"'),
        ("{% macro m(a, b) %}{{ a }}{{ b }}{% endmacro %}{{ m(*(1, 2)) }}", "12"),
        ("{% for n in (1,) %}{{ ngettext('%(num)s a', '%(num)s as', n) }}{% endfor %}", "1 a"),
    ],
)
def test_a_built_in_template_calls_macros_and_functions_as_jinja_does(text: str, expected: str) -> None:
    assert _as_built_in(_environment(is_worded=True), text).render(VALUES) == expected
