"""Red flags on payments that no meeting decided."""
