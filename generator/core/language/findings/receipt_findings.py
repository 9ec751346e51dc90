"""Messages of findings about receipts, in records and while attaching them."""

from __future__ import annotations

from generator.core.language.finding_kinds import CONDUCT, NOTICE
from generator.core.language.translate import N_, Wording

RECEIPTS: dict[str, Wording] = {
    "receipt-form": Wording(
        N_("This receipt cell is not in the required format"),
        N_(
            "Attach receipts with cunwu attach instead of editing the cell. The format is a caption, such as “Electricity invoice”, followed by sha256: and 64 lower-case letters and digits. Separate receipts with a full-width semicolon (U+FF1B), and do not repeat any"
        ),
        at_desk=N_(
            "Attach receipts under “Attach receipt”, not by hand; if the cell is garbled, press “Restore”"
        ),
        in_sheet=N_("Receipts cannot be typed into the table; clear this cell"),
        example="finance/2026-02.csv 第 4 行「票据」",
    ),
    "receipt-refused": Wording(
        N_("No receipts can be attached here: {why}"),
        N_(
            "Keep the receipt in the paper files, where it can be inspected in person. If it is already in the register, delete it there"
        ),
        example="publications.csv 第 2 行「票据」 | why=这一项列着个人的姓名，图上的遮不住",
    ),
    "receipt-missing": Wording(
        N_("A receipt image cannot be found, so the page shows it as missing"),
        N_(
            "Run cunwu sync on the computer where the receipt was attached, and on this one. If the image is still missing, attach it again with cunwu attach, and remove the old one with --detach {digest}"
        ),
        NOTICE,
        at_desk=N_("Remove it under “Attach receipt” and attach it again"),
        example="finance/2026-02.csv 第 4 行「票据」 | digest=1f1f1f1f",
    ),
    "receipt-changed": Wording(
        N_("The image of a receipt was changed or damaged after it was attached, and is not shown"),
        N_(
            "Restore this image (its checksum begins with {digest}) from a backup, or attach the original receipt again; find out who changed it"
        ),
        CONDUCT,
        example="finance/2026-02.csv 第 5 行「票据」 | digest=edeb1255",
        at_desk=N_("The table does not need to be changed; report this to the county"),
    ),
}

ATTACHING: dict[str, Wording] = {
    "attach-too-large": Wording(
        N_("This file is larger than {limit} MB; it was not accepted"),
        N_("Take the photo at your phone's normal quality, or export a smaller PDF"),
        example="a.jpg | limit=32",
    ),
    "attach-pixels": Wording(
        N_("This image was rejected because it has more than 89 million pixels"),
        N_("Take the photo again at normal quality"),
        example="a.png",
    ),
    "attach-damaged": Wording(
        N_("This file is damaged and cannot be opened"),
        N_("Try to open it on a computer or phone; if it does not open, photograph or scan it again"),
        example="a.jpg",
    ),
    "attach-encrypted": Wording(
        N_("This PDF is password-protected"),
        N_("Remove the password, save it again, then attach it"),
        example="a.pdf",
    ),
    "attach-pages": Wording(
        N_("This PDF has {count} pages, more than {limit}"),
        N_("Keep only the pages with the receipt"),
        example="a.pdf | count=21 | limit=20",
    ),
    "attach-mark": Wording(
        N_(
            "This PDF must be converted to images for publication, but an annotation, stamp or font on page {page} cannot be rendered"
        ),
        N_(
            "Open it and attach a screenshot. If this happens often, ask the administrator to install a Chinese font (fonts-noto-cjk)"
        ),
        example="a.pdf | page=1",
    ),
    "attach-heic": Wording(
        N_("This is a HEIC photo, which many phones and computers cannot show"),
        N_(
            "On an iPhone, go to Settings → Camera → Formats and choose “Most Compatible” before taking the photo. To convert an existing photo to JPEG, send it to yourself on WeChat and save it"
        ),
        example="IMG_1.HEIC",
    ),
    "attach-type": Wording(
        N_("This file is empty, or is not a photo or a PDF"),
        N_(
            "Only photos (JPEG, PNG, WebP, GIF) and PDF are accepted. Unpack an archive first, and save any other file as PDF or take a screenshot of it"
        ),
        example="a.xlsx",
    ),
    "attach-caption": Wording(
        N_("The caption is not valid"),
        N_(
            "Describe the receipt in a few words, for example “Electricity invoice”. The caption can have at most {limit} characters, must not contain a full-width semicolon, and must not start with =, + or @"
        ),
        example="finance/2026-02.csv 第 5 行「票据」 | limit=40",
    ),
    "attach-unlooked": Wording(
        N_("Text in images cannot be read automatically"),
        N_(
            "Zoom in and check each image. If none shows an ID, bank card or mobile number, attach them with --looked-at (or tick “I have looked”)"
        ),
        at_desk=N_(
            "Zoom in and check each image. If none shows any of these numbers, tick “I have looked” and attach them"
        ),
        example="finance/2026-02.csv 第 5 行「票据」",
    ),
    "attach-row": Wording(
        N_("This table has no row with {column} “{key}”"),
        N_("Enter the value exactly as it appears in the table, for example {example}"),
        at_desk=N_(
            "Go back to “Attach receipt” and choose from the rows listed; if two rows have the same reference, fix that first under “Check”"
        ),
        example="finance/2026-02.csv | column=序号 | example=001 | key=4",
    ),
    "attach-no-column": Wording(
        N_("“{item}” cannot have receipts attached to a row"),
        N_(
            "Leave out --row to attach it to the whole period; to attach it to a row, ask the county to add a receipt column to the schema"
        ),
        at_desk=N_("Attach it to the whole period; to attach it to a row, tell the county"),
        example="notice/2026-02-20.csv | item=通知公告",
    ),
    "attach-broken-table": Wording(
        N_("This table does not exist yet, or cannot be read"),
        N_("First import the table or fix the errors that cunwu check reports, then attach receipts"),
        at_desk=N_(
            "First fill in the table and fix the errors marked in red under “Check”, then attach receipts"
        ),
        example="finance/2026-02.csv",
    ),
    "attach-unregistered": Wording(
        N_("This period is not in the register yet"),
        N_(
            "First enter this period in the register (who prepared it, who reviewed it), then attach receipts to the whole period"
        ),
        example="publications.csv",
    ),
    "attach-erased": Wording(
        N_("The county has permanently deleted this image, so it cannot be attached again. Reason: {reason}"),
        N_(
            "Black out anything that must not be published and attach the edited image, or keep the receipt in the paper files only"
        ),
        example="收据.jpg | reason=拍到了身份证",
    ),
    "attach-too-many": Wording(
        N_(
            "{count} receipts would be attached here, which is more than one cell can hold. The limit is about 40 to 60, depending on the length of the captions"
        ),
        N_("Attach each receipt to its own row, or combine several into one PDF"),
        example="publications.csv 第 2 行「票据」 | count=70",
    ),
    "invoice-xml-broken": Wording(
        N_("No invoice could be read from this {form} file"),
        N_("Download the invoice again, or use its PDF or a photograph"),
        example="a.ofd | form=OFD",
    ),
    "invoice-download-code": Wording(
        N_("The QR code in this file is a download link, so anyone who scans it can see the whole invoice"),
        N_("Scan the code, download the invoice as PDF, OFD or XML, and attach that file"),
        example="a.jpg",
    ),
    "invoice-of-person": Wording(
        N_("The seller or buyer on this invoice is a private person, so it cannot be published as it is"),
        N_("To publish only an excerpt with the number, date and amount, run the command again with --yes"),
        at_desk=N_("Upload this invoice on its own, check the excerpt, then attach it"),
        example="a.pdf",
    ),
    "invoice-excerpt": Wording(
        N_("Only an excerpt of this invoice is published: its number, date and amount"),
        N_(
            "Account numbers, phone numbers and names on the original are not published; keep the original yourself"
        ),
        NOTICE,
        example="a.pdf",
    ),
    "invoice-red": Wording(
        N_("This is a red invoice (credit note); it cancels another invoice and is not proof of payment"),
        N_(
            "Attach the reissued invoice; if the payment was refunded, attach this one to the refund or reversal"
        ),
        example="a.pdf",
    ),
    "invoice-unread": Wording(
        N_("No invoice could be read from this file's text or QR code"),
        N_(
            "Use the invoice's PDF or XML. To attach a photo or another kind of receipt, select the payment first"
        ),
        example="a.jpg",
    ),
    "invoice-in-doubt": Wording(
        N_("This invoice's QR code, text and XML do not agree on the {fields}"),
        N_("Look up the invoice on the tax authority's verification site to see which value is correct"),
        CONDUCT,
        example="a.pdf | fields=价税合计",
    ),
    "attach-detached": Wording(
        N_("The receipt to be removed is not here"),
        N_("No checksum begins with {digest}; run cunwu attach --list to list the receipts"),
        at_desk=N_("It may already have been detached; refresh this page to check"),
        example="finance/2026-02.csv 第 5 行「票据」 | digest=00000000",
    ),
}
