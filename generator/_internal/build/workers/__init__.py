"""Who carries out a build's jobs: this machine's cores, or a Dask cluster; the only door to Dask."""
