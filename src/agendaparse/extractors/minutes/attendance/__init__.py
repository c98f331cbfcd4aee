"""Who attended a meeting, who sent apologies and who chaired it."""
