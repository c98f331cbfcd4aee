"""The wording of agendas and minutes: bodies, venues, times and standing items."""
