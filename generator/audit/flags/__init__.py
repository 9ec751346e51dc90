"""Red flags: questions for the auditor about records that pass every check, and the answers to them."""
