"""The parts of Office files: zip members, XML, workbooks, Word texts and old binary documents."""
