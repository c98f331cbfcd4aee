"""The optional second reader: a language model points at printed text, and the values are cut from the document.

    requests -> ask -> store -> ground -> merge

It reads the papers that the split returns and never uses `roles`, so a disagreement with the rules is independent
evidence. `pipeline/model.py` connects the two readers. A parse without a model imports none of this package.
"""

from agendaparse.model_reader.requests import Request

__all__ = ["Request"]
