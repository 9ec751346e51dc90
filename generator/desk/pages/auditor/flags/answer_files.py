"""Takes the files that come with an answer through the privacy guard of receipts."""

from __future__ import annotations

from flask import request

from generator.core.language import _, with_hint
from generator.core.values.village import Village
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import BadFormError, display_file_name
from generator.importer.receipts.attach_receipts import FILE_LIMIT, FileGuard, UploadedFile
from generator.importer.staging.preview_checks import public_phone_numbers
from generator.ocr.reader import ocr_problem

_AT_ONCE = 4


def answer_files(context: AppContext, village: Village) -> dict[str, tuple[str, bytes]]:
    """Return suffix and cleaned bytes of the form's files, by digest; raises BadFormError."""
    sent = [file for file in request.files.getlist("files") if file.filename]
    if len(sent) > _AT_ONCE:
        raise BadFormError(_("Attach at most {count} files at a time.").format(count=_AT_ONCE))
    if not sent:
        return {}
    snapshot = context.whole_county()
    files = {}
    phones = public_phone_numbers(village, snapshot.county.townships, snapshot.config)
    guard = FileGuard(snapshot.config, phones, context.day(snapshot))
    for file in sent:
        upload = UploadedFile(display_file_name(file.filename or ""), file.stream.read(FILE_LIMIT + 1), "")
        passed = guard.check(upload, covers=not ocr_problem())
        if error := next((finding for finding in passed.findings if finding.is_error), None):
            raise BadFormError(error.place.file + _(": ") + with_hint(error.message, error.desk_hint))
        files[passed.sha256] = passed.kind, passed.content
    return files
