"""Templates and settings of a look that a merge request brings: they set type, and run nothing."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.core.config.settings import load_settings
from generator.core.values.finding import SetupError
from generator.core.values.site import NavEntry, Page, Site
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.mkdocs.theme_template import without_script_markup
from generator.render.renderer import Renderer
from generator.render.templating import template_sandbox
from tests.support.attacks import SHIPPED
from tests.support.counties import changed, light_county_at, written

# Each is a way out of a template: into Python, onto the disk, or into a part that has no fence.
ESCAPES = (
    "{{ cycler.__init__.__globals__.os.popen('touch PWNED').read() }}",
    "{{ ''.__class__.__mro__[1].__subclasses__() }}",
    "{{ (''|attr('__class__'))|attr('__mro__') }}",
    "{{ '{0.__class__.__mro__}'.format('') }}",
    "{{ '%s'.__class__ }}",
    "{{ ['x']|map(attribute='__class__')|join }}",
    "{{ _.__globals__ }}",
    "{{ lipsum.__globals__['os'] }}",
    "{{ self.__init__.__globals__ }}",
    "{% set n = namespace() %}{{ n.__init__.__globals__ }}",
    "{% include '../../county.yaml' %}",
    "{% include '/etc/passwd' %}",
    "{% include '__init__.py' %}",
    "{{ folder.write_text('PWNED') }}",
    "{{ folder.parent.joinpath('PWNED').touch() }}",
    "{{ words.append('x') }}",
)
IN_THE_SHELL = (
    "{{ config.theme.get_env().from_string('{{ cycler.__init__.__globals__.os }}').render() }}",
    "{{ config.load_file(config.config_file_path) }}",
    "{{ config.__class__.__init__.__globals__ }}",
    "{{ config.plugins.run_event('x') }}",
)


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = light_county_at(tmp_path / "county")
    written(root, "mkdocs.yml", SHIPPED.read_text(encoding="utf-8"))
    (root / "site_config" / "theme" / "items").mkdir(parents=True)
    return root


def shell_of(root: Path) -> PageRenderer:
    return PageRenderer(root, load_settings(root))


def printed(shell: PageRenderer) -> str:
    page = Page("xi/", "首页", "", "<h1>西村</h1>", "xi/")
    return shell.render(Site("西村", "xi/", (NavEntry("首页", "xi/"),), (page,)), page)


def drawn(county: Path, template: str) -> str:
    written(county, "site_config/theme/items/own.html.j2", template)
    given = {"folder": county / "site_config", "words": ["一"]}
    return Renderer(county / "site_config" / "theme").content("items/own.html.j2", "xi/", **given)


@pytest.mark.parametrize("template", ESCAPES)
def test_a_template_of_the_county_reaches_neither_python_nor_the_disk(county: Path, template: str):
    before = sorted(county.rglob("*"))

    with pytest.raises(SetupError, match="模板有误"):
        drawn(county, template)

    assert [path for path in sorted(county.rglob("*")) if path not in before] == [
        county / "site_config/theme/items/own.html.j2"
    ]
    assert "PWNED" not in (county / "site_config" / "county.yaml").read_text(encoding="utf-8")


@pytest.mark.parametrize("template", [*ESCAPES[:2], *IN_THE_SHELL])
def test_a_template_that_replaces_the_page_s_own_reaches_neither_python_nor_the_disk(
    county: Path, template: str
):
    written(county, "site_config/theme/main.html", template)

    with pytest.raises(SetupError, match="模板有误"):
        printed(shell_of(county))


TROUBLES = {
    "{{ 1 / 0 }}": "除以了零",
    "{{ words | sum }}": "不合适的值",
    "{{ none | round }}": "不合适的值",
    "{% macro again() %}{{ again() }}{% endmacro %}{{ again() }}": "没有尽头",
    "{% include 'items/own.html.j2' %}": "没有尽头",
    "{{ range(10 ** 9) | list }}": "太大",
    "{{ '%d' | format('田某') }}": "不合适的值",
    "{{ 'x'.encode('田某') }}": "LookupError",
}


@pytest.mark.parametrize(("code", "expected"), TROUBLES.items())
def test_a_rendering_error_is_reported_with_its_file_and_line(county: Path, code: str, expected: str):
    with pytest.raises(SetupError, match="模板有误") as caught:
        drawn(county, f"<p>一</p>\n<p>\n{code}</p>\n")

    assert (caught.value.file, caught.value.line) == ("site_config/theme/items/own.html.j2", 3)
    assert expected in str(caught.value)


# Each would never come to an end, or only when nobody waits for it any more.
LOOP = "{% for i in range(99999) %}{% for j in range(99999) %}{% endfor %}{% endfor %}"
SLOW = (
    LOOP,
    "{% macro m(n) %}{% if n %}{{ m(n - 1) }}{{ m(n - 1) }}{% endif %}{% endmacro %}{{ m(99) }}",
    "{% for i in [0] recursive %}{% if loop.depth < 5 %}{{ loop(range(99999)) }}{% endif %}{% endfor %}",
    "{% set n = namespace() %}{% for i in range(99999) %}{% set n.s = range(99999) | sum %}{% endfor %}",
)
VAST = (
    "{{ 9 ** (9 ** 9) }}",
    "{% set n = namespace(s=9) %}{% for i in range(99) %}{% set n.s = n.s * n.s %}{% endfor %}",
    "{{ 'x' * 10 ** 9 }}",
    "{{ 1 | round(10 ** 9, 'floor') }}",
    "{{ words | slice(10 ** 12) | list }}",
    "{{ words | batch(10 ** 9, 'x') | list }}",
)
ENDLESS = [*((code, "没有算完") for code in SLOW), *((code, "太大") for code in VAST)]


@pytest.mark.parametrize(("code", "expected"), ENDLESS)
def test_an_endless_template_is_given_up_with_its_file_and_line(
    county: Path, code: str, expected: str, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(template_sandbox, "SECONDS", 0.1)

    with pytest.raises(SetupError, match="模板有误") as caught:
        drawn(county, f"<p>一</p>\n<p>\n{code}</p>\n")

    assert (caught.value.file, caught.value.line) == ("site_config/theme/items/own.html.j2", 3)
    assert expected in str(caught.value)


@pytest.mark.parametrize("name", ["main.html", "_parts.html.j2"])
def test_an_endless_template_that_all_pages_need_is_given_up(
    county: Path, name: str, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(template_sandbox, "SECONDS", 0.1)
    written(county, f"site_config/theme/{name}", LOOP)

    with pytest.raises(SetupError, match="没有算完") as caught:
        drawn(county, "{{ parts }}") if name.startswith("_") else printed(shell_of(county))

    assert caught.value.file == f"site_config/theme/{name}"


def test_an_error_in_the_frame_or_an_included_template_is_reported_with_its_file(county: Path):
    written(county, "site_config/theme/part.html", "\n\n{{ 1 / 0 }}")
    written(county, "site_config/theme/main.html", "{% include 'part.html' %}")

    with pytest.raises(SetupError) as caught:
        printed(shell_of(county))

    assert (caught.value.file, caught.value.line) == ("site_config/theme/part.html", 3)


def test_one_that_cannot_be_read_through_is_named(county: Path):
    with pytest.raises(SetupError, match="没有尽头") as caught:
        drawn(county, "{{ " + "(" * 5000 + "1" + ")" * 5000 + " }}")

    assert caught.value.file == "site_config/theme/items/own.html.j2"


def test_an_error_in_the_package_s_own_templates_is_no_fault_of_the_county_s(county: Path):
    renderer = Renderer(county / "site_config" / "theme")

    with pytest.raises(TypeError):
        renderer.content("calendar.html.j2", "xi/", dates=(), sections=None)


def test_a_fenced_template_still_sets_type(county: Path):
    text = drawn(
        county,
        "{% set n = namespace(sum=0) %}{% for i in range(3) %}{% set n.sum = n.sum + i %}{% endfor %}"
        "{{ n.sum }} {{ words | join('、') }} {{ '元'.format() }} {{ {'a': 1}.items() | list | length }}"
        "{% macro m(x) %}<i>{{ x }}</i>{% endmacro %}{{ m('<x>') }} {{ link('dong/') }} {{ _('首页') }}"
        " {% for i in 'ab' %}{{ loop.index }}/{{ loop.length }}{{ i if not loop.last }}{% endfor %}"
        " {% for i in [[1], 2] recursive %}{{ loop(i) if i is iterable else i }}{% endfor %}"
        " {{ 3 * '=' }} {{ 2 ** 10 }} {{ 1.55 * 2 }} {{ 1.25 | round(1, 'floor') }}"
        " {{ 'abc' | batch(2) | list }} {{ 'abc' | slice(2) | list }}"
        " {% for i in [] %}{% else %}-{% endfor %}",
    )

    assert text == (
        "3 一 元 1<i>&lt;x&gt;</i> ../dong/ 首页 1/2a2/2 12 === 1024 3.1 1.2"
        " [[&#39;a&#39;, &#39;b&#39;], [&#39;c&#39;]] [[&#39;a&#39;, &#39;b&#39;], [&#39;c&#39;]] -"
    )


def test_the_package_s_own_templates_are_drawn_the_same_inside_the_fence(county: Path):
    free = printed(shell_of(county))
    written(county, "site_config/theme/items/own.html.j2", "x")

    # A county with templates also gets the released styles, so its sheets have other digests.
    digest = re.compile(r"\.[0-9a-f]{8}\.css")
    # It also keeps the markup that only Material's script reads.
    fenced = without_script_markup(printed(shell_of(county)))
    assert digest.sub("", fenced) == digest.sub("", free)


@pytest.mark.parametrize(
    "line",
    [
        'copyright: !!python/object/apply:os.system ["touch PWNED"]',
        "copyright: !!python/name:os.system",
        "copyright: !ENV HOME",
        "copyright: &a [x]\nextra: {b: *a}",
    ],
)
def test_mkdocs_yml_makes_no_object_and_tells_no_variable(county: Path, line: str):
    path = county / "mkdocs.yml"
    path.write_text(path.read_text(encoding="utf-8") + line + "\n", encoding="utf-8")

    with pytest.raises(SetupError, match=r"mkdocs\.yml"):
        shell_of(county)

    assert not list(Path.cwd().glob("PWNED"))


def test_mkdocs_yml_names_no_hook_no_plugin_and_no_other_file_that_is_run(county: Path):
    written(county, "evil.py", "open('PWNED', 'w')\n")
    written(county, "evil.yml", "site_name: 别的\n")
    text = (
        (county / "mkdocs.yml").read_text(encoding="utf-8").replace("plugins: [cunwu]", "plugins: [search]")
    )
    written(county, "mkdocs.yml", f"{text}hooks: [evil.py]\nINHERIT: evil.yml\n")

    config = shell_of(county).config

    assert (list(config.hooks), list(config.plugins), config.site_name) == ([], [], "村务公开")
    assert not list(Path.cwd().glob("PWNED"))


@pytest.mark.parametrize("name", ["../../../outside.pem", "assets/../../../../outside.pem"])
def test_a_file_outside_the_theme_is_not_published_as_an_asset(county: Path, name: str):
    written(county.parent, "outside.pem", "KEY")
    changed(county, "mkdocs.yml", ("  - assets/cunwu.css\n", f"  - assets/cunwu.css\n  - {name}\n"))

    with pytest.raises(SetupError, match=r"outside\.pem"):
        shell_of(county)


def test_the_look_cannot_be_a_folder_of_somebody_else(county: Path):
    changed(county, "mkdocs.yml", ("custom_dir: site_config/theme", "custom_dir: ../"))

    with pytest.raises(SetupError, match=r"theme\.custom_dir"):
        shell_of(county)


@pytest.mark.parametrize("name", ["main.html", "items/finance.html.j2", "assets/cunwu.css"])
def test_a_link_in_the_look_is_refused(county: Path, name: str):
    goal = county / "site_config" / "theme" / name
    goal.parent.mkdir(exist_ok=True)
    goal.symlink_to("/etc/passwd")

    with pytest.raises(SetupError, match="链接"):
        shell_of(county)
    with pytest.raises(SetupError, match="链接"):
        Renderer(county / "site_config" / "theme")
