"""The page on which a clerk reconciles an uploaded sheet.

It shows what each row was taken for, the sheet's totals beside the computed ones, and the next question.
"""
