"""Which printed names are one person."""
