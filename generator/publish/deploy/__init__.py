"""The run that publishes the main branch, in a pipeline or on the county's server."""
