"""The membership of a committee.

`label_membership` takes the lines around the items of a front sheet, and `build_membership` makes `Member` models of
its result:

>>> from agendaparse.examples import paper_of
>>> from agendaparse.extractors.common.context import Context
>>> from agendaparse.extractors.membership.label import label_membership
>>> from agendaparse.extractors.membership.records import build_membership
>>> from agendaparse.extractors.agenda.label import read_agenda
>>> paper = paper_of('''Members: Cllr Ash (Chair), Cllr Elm
...
... Substitutes: Cllr Oak''')
>>> listed = label_membership(read_agenda(paper.items).entries)
>>> for member in listed:
...     print(f"{member.role:11} {member.person.raw}")
chair       Cllr Ash (Chair)
member      Cllr Elm
substitute  Cllr Oak
>>> build_membership(listed, Context())[0]
<Member person.name='Ash' role='chair' at page 1>

The steps are:

1. `rows` arranges the lines in rows, and joins those that wrap.
2. `columns` attaches the cells under headings such as "Ward" and "Party" to the names beside them.
3. `label` divides the rows into lists and sections, and reads the members of the first plausible list.
4. `records` builds the models.

Before the last step, `label_front_sheet` applies `with_commas_restored` and `with_roles`, which need the whole pack.
"""
