"""The pages on which a reviewer sees what she signs."""
