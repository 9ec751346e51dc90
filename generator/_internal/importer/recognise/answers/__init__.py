"""What clerks have answered before: mappings of columns, and the meaning of wordings."""
