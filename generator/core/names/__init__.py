"""Recognises personal names in Chinese and English text, and spells Chinese names in pinyin."""
