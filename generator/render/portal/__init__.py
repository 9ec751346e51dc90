"""Pages of the portal, the county's landing site: village index, data dictionary and guides."""
