"""Work programmes and forward plans: meetings and the items planned for them. Start at `label`."""

from agendaparse.roles.workplans.label import LabelledPlan, label_work_plans

__all__ = ["LabelledPlan", "label_work_plans"]
