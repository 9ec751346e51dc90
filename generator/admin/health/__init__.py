"""The checks of ``cunwu doctor``: the server, its stores, mirrors, certificates and size."""
