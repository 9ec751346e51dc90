"""Imports a folder of old files: sorts them by village and period, and takes one village at a time."""
