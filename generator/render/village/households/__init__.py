"""Figures per household, compared among similar villages."""
