"""The headings that banks give to the columns of their exports."""
