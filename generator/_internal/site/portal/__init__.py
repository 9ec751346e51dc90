"""Pages of the county's portal, the data dictionary and the guides among them."""
