"""What has changed, who builds it, and what is written; the only door to Dask."""
