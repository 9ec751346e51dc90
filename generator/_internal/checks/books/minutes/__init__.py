"""The meetings on record, and how later ones bear on earlier ones."""
