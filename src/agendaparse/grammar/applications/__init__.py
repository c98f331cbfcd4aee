"""The wording of planning and licensing applications: references, sites and proposals, labels and outcomes."""
