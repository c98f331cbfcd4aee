"""A Griffe extension that shows the description of each pydantic field as its docstring."""

import ast

import griffe


class FieldDocstrings(griffe.Extension):
    """Turn `name: type = Field(default=value, description="text")` into `name: type = value` with a docstring."""

    def on_attribute_instance(self, *, node: object, attr: griffe.Attribute, **_: object) -> None:
        call = node.value if isinstance(node, ast.AnnAssign) else None
        if not isinstance(call, ast.Call) or ast.unparse(call.func) != "Field":
            return
        arguments = {keyword.arg: keyword.value for keyword in call.keywords}
        if "description" in arguments:
            attr.docstring = griffe.Docstring(ast.literal_eval(arguments["description"]), parent=attr)
        attr.value = ast.unparse(arguments["default"]) if "default" in arguments else None
        attr.labels.clear()
