"""A county's own pages, logo, colour and styles: on the site, behind the guard, and in the log."""

from __future__ import annotations

import io
import re
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path
from urllib.parse import unquote, urljoin

import pytest
from PIL import Image, ImageSequence
from pypdf import PdfReader, PdfWriter
from pypdf.generic import DecodedStreamObject, DictionaryObject, NameObject, RectangleObject

from generator.privacy.redact.clean_own_file import shown_content
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean, written
from tests.support.privacy.planted import number
from tests.support.sample import tree

SETTINGS = """site_name: 村务公开
site_dir: build/mkdocs
theme: {name: material, custom_dir: site_config/theme, logo: logo.svg, palette: {primary: indigo}}
plugins: [cunwu]
copyright: "&copy; 县农业农村局"
extra_css: [css/own.css]
extra_javascript: [own.js]
nav: [{关于本站: about.md}]
markdown_extensions: [attr_list, pymdownx.tabbed]
"""
FILES = {
    "mkdocs.yml": SETTINGS,
    "docs/about.md": "本站由农经科主办。[常见问题](帮助/问题.md#怎样问){.md-button} ![图](img/map.svg)\n",
    "docs/帮助/问题.md": "# 常见问题\n\n[关于](../about.md) [首页](../index.md)[^1]\n\n"
    "!!! note\n    请看\n\n[^1]: 第 3.2 条",
    "docs/.well-known/proof": "token",
    "docs/notes.md": "没有写进 nav 的",
    "docs/own.js": "",
    "site_config/theme/css/own.css": "h1 { background: url(../img/ground.svg) }",
    **dict.fromkeys(("docs/logo.svg", "docs/img/map.svg", "site_config/theme/img/ground.svg"), "<svg></svg>"),
}


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = lean(county_at(tmp_path / "county"))
    for name, text in FILES.items():
        written(root, name, text)
    return root


def build(county: Path) -> subprocess.CompletedProcess[str]:
    return cunwu("build", "--root", county, "--workers", "1")


def pages_of(folder: Path) -> dict[str, bytes]:
    return {name: content for name, content in tree(folder).items() if name[0] != "."}


def dead_links(site: dict[str, bytes], *names: str) -> set[str]:
    links = {
        unquote(urljoin(f"/{name}", link))[1:]
        for name in names
        for link in re.findall(r'(?:href="|src="|url\()([^"#?:)]+)["#?)]', site[name].decode())
    }
    return {link for link in links if not {link, f"{link}index.html"} & site.keys()}


def mkdocs(county: Path, *words: str, python: Path | str = sys.executable) -> str:
    command = [python, "-m", "mkdocs", *words]
    done = subprocess.run(command, cwd=county, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


@pytest.mark.slow
def test_the_plugin_shows_pages_logo_colour_and_styles_as_cunwu_build_does(county: Path):
    changed(county, "mkdocs.yml", ("[cunwu]", "[search, blog, cunwu]"), ("{name:", "{language: zh-CN, name:"))
    built = build(county)
    site = pages_of(county / "site")

    output = mkdocs(county, "build")

    assert pages_of(county / "build/mkdocs") == site
    assert (built.stderr.count("plugins: search"), output.count("plugins: search")) == (1, 1)
    assert (county / "build/mkdocs/.well-known/proof").read_text("utf-8") == "token"
    assert "docs/notes.md" in built.stderr
    assert "找不到" not in built.stderr
    assert re.search('admonition-title">(?!Note<).*id="fn:1"', site["帮助/问题/index.html"].decode(), re.S)
    assert not any(b"admonitions.css" in site[name] for name in ("xi/index.html", "sw.js"))
    assert re.search('<a class="md-button".*admonitions.css', site["about/index.html"].decode(), re.S)
    village = site["xi/index.html"].decode()
    assert '<a href="../about/">关于本站</a>' in village
    assert '<div class="cw-pages wide"><a href="../about/">关于本站</a>' in village.partition("</header>")[0]
    assert "&copy; 县农业农村局" in village
    assert re.search(r'<img [^>]*src="../logo\.\w+\.svg"', village)
    assert "<h1" in site["about/index.html"].decode().partition("本站由农经科主办")[0]
    (ours,), (custom,) = (
        [name for name in site if re.match(rf"{stem}\.\w+\.css", name)]
        for stem in ("assets/cunwu", "css/own")
    )
    assert b"--deep:#4051b5" in site[ours]
    pages = [f"{url}/index.html" for url in ("xi", "about", "帮助/问题")]
    assert dead_links(site, custom, *pages) == set()
    assert not [name for name in site if "notes" in name]
    assert dead_links(tree(county / "site-audit"), "index.html", custom) == set()


def decision(mark: dict[str, str] | None = None, pages: int = 1) -> bytes:
    """Return a PDF whose first page has a black box over one of its two words."""
    writer = PdfWriter()
    font = {"/Type": "/Font", "/Subtype": "/Type1", "/BaseFont": "/Helvetica"}
    page, drawing = writer.add_blank_page(300, 200), DecodedStreamObject()
    drawing.set_data(b"BT /F 12 Tf 20 170 Td (Decided) Tj 80 -70 Td (Covered) Tj ET 0 g 90 80 120 50 re f")
    page.replace_contents(drawing)
    page[NameObject("/Resources")] = entries({"/Font": {"/F": font}})
    if mark:
        writer.add_annotation(0, entries(mark) | {NameObject("/Rect"): RectangleObject((10, 10, 60, 60))})
    for _page in range(pages - 1):
        writer.add_blank_page(300, 200)
    writer.write(file := io.BytesIO())
    return file.getvalue()


def entries(values: dict) -> DictionaryObject:
    return DictionaryObject(
        {NameObject(key): entries(x) if isinstance(x, dict) else NameObject(x) for key, x in values.items()}
    )


@pytest.mark.slow
def test_linked_pdfs_and_pictures_are_published_without_what_they_hide(county: Path):
    written(county, "docs/about.md", "[决定](decision.pdf) ![照片](photo.jpg)")
    changed(county, "mkdocs.yml", ("logo.svg", "logo.png"))
    (county / "docs/decision.pdf").write_bytes(decision(pages=21))
    camera = Image.Exif()
    camera[0x0110] = "Pocket camera"
    Image.new("RGB", (1800, 30), "navy").save(county / "docs/photo.jpg", exif=camera)
    logo = Image.new("RGBA", (8, 8), (200, 10, 10, 0))
    logo.putpixel((1, 1), (0, 90, 0, 255))
    logo.save(county / "docs/logo.png")

    assert build(county).returncode == 0

    pages = PdfReader(county / "site/decision.pdf").pages
    assert (len(pages), pages[0].extract_text().split()) == (21, ["Decided"])
    assert b"Pocket camera" not in (county / "site/photo.jpg").read_bytes()
    with Image.open(county / "site/photo.jpg") as photo:
        assert (photo.format, photo.size) == ("JPEG", (1800, 30))
    with Image.open(next(county.glob("site/logo.*.png"))) as shown:
        assert sorted(shown.getcolors()) == [(1, (0, 90, 0, 255)), (63, (0, 0, 0, 0))]


@pytest.mark.parametrize("form", ["GIF", "PNG", "WEBP"])
def test_an_animation_keeps_its_frames_and_loses_what_follows_them(tmp_path: Path, form: str):
    first, second = (Image.new("RGB", (8, 8), colour) for colour in ("black", "white"))
    first.save(file := io.BytesIO(), form, save_all=True, append_images=[second], duration=[100, 300], loop=0)
    (tmp_path / "banner").write_bytes(file.getvalue() + b"left over")

    content = shown_content(tmp_path / "banner")

    with Image.open(io.BytesIO(content)) as shown:
        frames = [
            (x.convert("L").getpixel((0, 0)), x.info["duration"]) for x in ImageSequence.Iterator(shown)
        ]
        assert (shown.format, frames, b"left over" in content) == (form, [(0, 100), (255, 300)], False)


@pytest.mark.parametrize("verb", ["build", "check"])
def test_a_linked_pdf_that_cannot_be_cleaned_is_refused(county: Path, verb: str):
    written(county, "docs/about.md", "[决定](decision.pdf)")
    (county / "docs/decision.pdf").write_bytes(decision({"/Subtype": "/Stamp"}))

    done = cunwu(verb, "--root", county, "--workers", "1")

    assert done.returncode == 3
    assert re.search("decision.pdf：.*图章或字体画不出来", done.stderr)
    assert not (county / "site/decision.pdf").exists()


@pytest.mark.parametrize(
    ("name", "owner"),
    [
        ("xi.md", "村"),
        ("search.md", "程序自己的网页"),
        ("about/index.md", "about.md"),
    ],
)
@pytest.mark.parametrize("verb", ["build", "check"])
def test_a_page_at_a_taken_address_is_refused_in_one_sentence(county: Path, name: str, owner: str, verb: str):
    written(county, f"docs/{name}", "# 介绍")
    changed(county, "mkdocs.yml", ("about.md}", f"about.md}}, {name}"))

    done = cunwu(verb, "--root", county, "--workers", "1")

    assert done.returncode == 3
    assert re.fullmatch(f"设置有误：docs/{name}：.*{owner}」.*换个名字", done.stderr.splitlines()[-1])
    assert not (county / "site/xi").exists()


def test_no_village_is_added_at_the_address_of_a_page(county: Path):
    done = cunwu("new-village", "dong", "about", "新村", "999901209000", "--root", county)

    assert (done.returncode, "about.md" in done.stderr) == (2, True)
    assert not (county / "content/dong/about").exists()


@pytest.mark.parametrize(
    ("name", "old"),
    [
        ("docs/帮助/问题.md", "常见问题"),
        ("mkdocs.yml", "县农业农村局"),
        ("docs/img/map.svg", "</svg>"),
        ("docs/.well-known/proof", "token"),
    ],
)
def test_personal_data_in_a_file_of_the_county_stops_the_build(county: Path, name: str, old: str):
    changed(county, name, (old, f"身份证{number(1)} {old}"))

    done = build(county)

    assert done.returncode == 1
    assert name in done.stderr
    assert number(1) not in done.stdout + done.stderr
    assert not (county / "site/about").exists()


@pytest.mark.parametrize(
    "page",
    ["身份证*{start}*{{ .big }}{end}", '=== "Tab"\n    身份证[{start}](about.md){{ .md-button }}{end}'],
)
def test_an_extension_s_markup_hides_no_personal_data(county: Path, page: str):
    written(county, "docs/about.md", page.format(start=number(1)[:9], end=number(1)[9:]))

    done = cunwu("check", "--root", county, "--workers", "1")

    assert (done.returncode, "about.md" in done.stdout + done.stderr) == (1, True)


def test_mkdocs_is_warned_that_another_file_is_not_used(county: Path, caplog: pytest.LogCaptureFixture):
    from mkdocs.config import load_config

    config = load_config(str(written(county, "other.yml", SETTINGS) / "other.yml"))
    config.plugins.on_config(config)

    assert ["other.yml" in record.message for record in caplog.records] == [True]


@pytest.mark.slow
def test_mkdocs_ng_in_the_place_of_mkdocs_gives_the_same_site(county: Path, tmp_path: Path):
    venv.create(tmp_path / "venv", symlinks=True)
    python, (packages,) = tmp_path / "venv/bin/python", tmp_path.glob("venv/lib/python*/site-packages")
    install = ["install", "--quiet", "--require-hashes", "--no-deps", "--no-compile", "--target", packages]
    subprocess.run(
        [sys.executable, "-m", "pip", *install, "-r", ROOT / "requirements/mkdocs-ng.lock"], check=True
    )
    for path in Path(sysconfig.get_path("purelib")).iterdir():
        if not path.name.startswith("mkdocs-") and not (packages / path.name).exists():
            (packages / path.name).symlink_to(path)
    other = lean(county_at(tmp_path / "other"))
    for name, text in FILES.items():
        written(other, name, text)
    assert build(other).returncode == 0

    mkdocs(county, "build", "--strict", python=python)

    assert str(packages / "mkdocs") in mkdocs(county, "--version", python=python)
    assert pages_of(county / "build/mkdocs") == pages_of(other / "site")
