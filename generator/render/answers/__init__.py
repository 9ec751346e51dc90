"""Computes the answers that items declare: one text for page, search, shared picture and speech."""
