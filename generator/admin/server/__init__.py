"""Installs a county's server: repositories, hooks, the nightly job, the web server and the desk."""
