"""Draws an address as a QR code; wraps segno."""

from __future__ import annotations

from markupsafe import Markup, escape


def qr_svg(address: str, title: str) -> Markup:
    """Return the QR code of ``address`` as SVG, black on white with the quiet zone that scanners need.

    Level M repairs 15 % of the code: what rain and drawing pins do to a sheet on a wall.
    """
    # Only pages with a code pay for segno: drawing takes 3.8 ms, rendering a whole page 1 ms.
    import segno

    code = segno.make(address, error="m", micro=False)
    text = code.svg_inline(border=4, omitsize=True, light="#fff", svgclass=None, lineclass=None)
    # A simple HTML parser would mistake an SVG <title> for the page's title.
    svg = text.replace("<svg", f'<svg role="img" aria-label="{escape(title)}"', 1)
    return Markup(svg)  # noqa: S704 (the title is escaped, the rest is drawn)
