"""The stages that work on a whole pack. `stages.run_stages` calls them in order."""
