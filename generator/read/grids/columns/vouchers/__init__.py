"""Reads a voucher register (凭证序时簿), which has a line for each account of each voucher."""
