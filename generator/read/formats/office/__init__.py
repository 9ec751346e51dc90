"""Low-level readers for Office files: zip members, XML, Word text and old binary formats."""
