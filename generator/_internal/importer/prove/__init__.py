"""Holds a reading against the figures that the sheet, the last period and the clerk state."""
