"""The portal's two short help pages, about QR codes and about reading offline."""

from __future__ import annotations

from generator.core.config.settings import Settings
from generator.core.language import _, translate_term
from generator.core.values.site import Page
from generator.render.parts.qr_code import qr_svg
from generator.render.renderer import Renderer

ABOUT_CODE = "about-qr/"
OFFLINE = "offline/"


def about_code_page(settings: Settings, renderer: Renderer) -> Page:
    """Return the page that explains QR codes; without a ``site_url`` it shows no code."""
    site = f"{settings.site_url.rstrip('/')}/" if settings.site_url else ""
    content = renderer.content(
        "about_code.html.j2",
        ABOUT_CODE,
        site=site,
        code=qr_svg(site, _("QR code of this site's address")) if site else "",
        contacts=[
            (translate_term(office.title), office.phone, translate_term(office.hours))
            for office in settings.contacts
        ],
    )
    title = _("What the QR code is and how to check that it is genuine")
    return Page(
        ABOUT_CODE,
        title,
        _("Where the QR code on the wall leads, and how to check that the notice matches the website"),
        content,
    )


def offline_page(renderer: Renderer) -> Page:
    """Return the page that is displayed offline in place of a page that is not cached."""
    content = renderer.content("offline.html.j2", OFFLINE)
    return Page(
        OFFLINE, _("Reading offline"), _("Pages you have opened can be read offline"), content, section=""
    )
