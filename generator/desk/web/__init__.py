"""What every request needs: its context, access control, language, form input and error pages."""
