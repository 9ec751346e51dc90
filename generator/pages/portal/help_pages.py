"""The portal's help on the QR codes of posters, and on reading without a network."""

from __future__ import annotations

from generator.config.settings import Settings
from generator.messages import _, translate_term
from generator.model.site import Page
from generator.pages.qr_code import qr_svg
from generator.pages.renderer import Renderer

ABOUT_CODE = "about-qr/"
OFFLINE = "offline/"


def about_code_page(settings: Settings, renderer: Renderer) -> Page:
    """Return the page; without an address on the web it shows no code."""
    site = f"{settings.site_url.rstrip('/')}/" if settings.site_url else ""
    content = renderer.content(
        "about_code.html.j2",
        ABOUT_CODE,
        site=site,
        code=qr_svg(site, _("本站网址的二维码")) if site else "",
        contacts=[(translate_term(c.title), c.phone, translate_term(c.hours)) for c in settings.contacts],
    )
    title = _("二维码是什么，怎样看真假")
    return Page(ABOUT_CODE, title, _("墙上的二维码通到哪里，怎样核对纸上和网上是不是一样"), content)


def offline_page(renderer: Renderer) -> Page:
    """Return the page that stands in for one that is not on the phone."""
    content = renderer.content("offline.html.j2", OFFLINE)
    return Page(OFFLINE, _("没有网络时怎么看"), _("打开过的页，没有网络也能看"), content, section="")
