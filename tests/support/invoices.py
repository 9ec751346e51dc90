"""Made-up invoices: a PDF that draws its labels before their values, an XML, and a picture of a QR code."""

from __future__ import annotations

import io
import zipfile
from xml.sax.saxutils import escape

import segno

from generator.importer.receipts.invoice_xml import text_pdf
from generator.read.formats.invoices.invoice_text import PlacedText

NUMBER, OTHER = "26332000000012345678", "26332000000087654321"
BUYER, SELLER = "东山镇溪口村股份经济合作社", "东山镇亮堂五金商行"


def invoice_pdf(
    number: str = NUMBER, total: str = "320.50", day: str = "2026年02月11日", buyer: str = BUYER
) -> bytes:
    """Return a digital invoice, whose buyer and seller stand side by side."""
    labels = [
        ("电子发票（普通发票）", 220, 30),
        ("发票号码：", 420, 40),
        ("开票日期：", 420, 60),
        ("购", 15, 100),
    ]
    labels += [("名称：", 40, 100), ("销", 300, 100), ("名称：", 325, 100), ("项目名称", 40, 160)]
    labels += [("价税合计（大写）", 40, 300), ("（小写）", 420, 300), ("工程名称：三组路灯", 40, 330)]
    values = [
        (SELLER, 355, 101),
        (buyer, 70, 101),
        (f"¥{total}", 462, 299),
        (day, 472, 60),
        (number, 472, 40),
    ]
    return text_pdf(PlacedText(*run, 10) for run in labels + values)


def older_pdf(words: str = "壹佰壹拾叁圆整", seller: str = SELLER, below: str = "") -> bytes:
    """Return an older electronic invoice of 113 元, whose seller stands below the total."""
    return text_pdf(older_runs(words, seller, below))


def older_runs(words: str = "壹佰壹拾叁圆整", seller: str = SELLER, below: str = "") -> list[PlacedText]:
    """Return the text of an older invoice, with a line ``below`` its seller."""
    runs = [
        ("发票代码: 033002100211", 420, 30),
        ("发票号码: 12345678", 420, 45),
        ("开票日期: 2026 年 02 月 11 日", 420, 60),
    ]
    runs += [("名　　称:", 40, 100), (BUYER, 100, 100), ("密", 340, 102), ("03*<>+12/9", 360, 100)]
    runs += [
        ("合　　计", 60, 260),
        ("￥100.00", 400, 260),
        ("￥13.00", 520, 260),
        ("价税合计(大写)", 40, 280),
    ]
    runs += [
        (words, 180, 280),
        ("(小写)￥113.00", 420, 280),
        ("名　　称:", 40, 310),
        (seller, 100, 310),
        ("备", 340, 312),
        (below, 40, 330),
    ]
    return [PlacedText(*run, 10) for run in runs]


def ofd(runs: list[PlacedText], steps: str = "") -> bytes:
    """Return an OFD whose blank form has the labels among ``runs``, and whose page has the rest."""

    def drawn(is_label: bool) -> str:
        return "".join(
            f'<TextObject Boundary="{run.left} {run.top} 200 10" Size="10">'
            f'<TextCode X="0" Y="8" DeltaX="{steps}">{escape(run.text)}</TextCode></TextObject>'
            for run in runs
            if run.text.endswith(":") == is_label
        )

    parts = {
        "OFD.xml": "<OFD><DocBody><DocRoot>Doc_0/Document.xml</DocRoot></DocBody></OFD>",
        "Doc_0/Document.xml": '<Document><TemplatePage ID="1" BaseLoc="TPLS/0.xml"/>'
        '<Pages><Page BaseLoc="/Doc_0/Pages/0.xml"/></Pages></Document>',
        "Doc_0/Tpls/0.xml": f"<Page>{drawn(True)}</Page>",
        "Doc_0/Pages/0.xml": f'<Page><Template TemplateID="1"/>{drawn(False)}</Page>',
    }
    with zipfile.ZipFile(stream := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in parts.items():
            archive.writestr(name, text)
    return stream.getvalue()


def invoice_xml(
    number: str = NUMBER, total: str = "320.50", day: str = "2026-02-11", blue: str = "Y", words: str = ""
) -> bytes:
    """Return a digital invoice's XML, with a telephone number that must go nowhere."""
    return (
        f'<?xml version="1.0" encoding="utf-8"?><EInvoice><Header><EIid>{number}</EIid><InherentLabel>'
        f"<InIssuType><LabelCode>{blue}</LabelCode></InIssuType></InherentLabel></Header><EInvoiceData>"
        f"<SellerInformation><SellerName>{SELLER}</SellerName><SellerTelNum>000-5550123</SellerTelNum>"
        f"</SellerInformation><BuyerInformation><BuyerName>{BUYER}</BuyerName></BuyerInformation>"
        f"<BasicInformation><TotalTax-includedAmount>{total}</TotalTax-includedAmount>"
        f"<TotalTax-includedAmountInChinese>{words}</TotalTax-includedAmountInChinese></BasicInformation>"
        f"</EInvoiceData><TaxSupervisionInfo><InvoiceNumber>{number}</InvoiceNumber>"
        f"<IssueTime>{day} 10:30:00</IssueTime></TaxSupervisionInfo></EInvoice>"
    ).encode()


def code_picture(text: str = f"01,32,,{NUMBER},320.50,20260211,,A1B2") -> bytes:
    """Return a PNG of a QR code."""
    stream = io.BytesIO()
    segno.make_qr(text).save(stream, kind="png", scale=5, border=8)
    return stream.getvalue()
