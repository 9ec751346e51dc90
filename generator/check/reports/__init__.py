"""The findings of a county, and summaries of its villages, as JSON, Markdown and HTML."""
