"""The desk: a local web app in which clerks upload spreadsheets and reviewers approve them."""
