"""The clerk's screens: uploading, correcting, previewing and submitting a record."""
