"""Pages for supervisors: lateness, open items, suspicious corrections."""
