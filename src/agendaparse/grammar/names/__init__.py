"""Names of people, alone and in lists, with their titles, offices and jobs. Start at `parse`."""
