"""Sets up a county's server: repositories, nightly job, web server and health checks."""
