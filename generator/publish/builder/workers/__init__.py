"""Executors that run build jobs on local processes or on a Dask cluster."""
