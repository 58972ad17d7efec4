"""Evaluates expressions with the real Jinja2, and with Ansible's own code for the filters that Jinja lacks.

Reads {"workload": JSON text, "expressions": [...]}, and writes one {"value"} or {"error"} for each expression.
Each departure from those two stands for a row of "Differences from Jinja" in docs/reference/values.md, named in its comment.
"""

import json
import sys
import warnings
from collections.abc import Iterator
from decimal import Decimal

from ansible.plugins.filter import core, mathstuff
from jinja2 import ChainableUndefined, Environment, Undefined, nodes
from jinja2.visitor import NodeTransformer

warnings.simplefilter("ignore")


class Spelt(float):
    """Row "decimals": a number of the workload that would not print as it was written."""

    def __new__(cls, spelling):
        number = super().__new__(cls, spelling)
        number.spelling = spelling
        return number


class Literal(float):
    """Row "computed numbers" does not cover a number that the expression spells out."""


def read_number(spelling):
    return float(spelling) if text_of(float(spelling)) == spelling else Spelt(spelling)


def text_of(value):
    """Rows "decimals", "computed numbers" and "JSON"."""
    if isinstance(value, (str, Undefined)):
        return str(value)
    if isinstance(value, Spelt):
        return value.spelling
    if type(value) is float:
        if value.is_integer():
            return str(int(value))
        return format(Decimal(repr(value)), "f" if abs(value) >= 1e-6 else "e")
    return json_of(value)


def json_of(value):
    if isinstance(value, dict):
        return "{%s}" % ",".join(f"{json_of(key)}:{json_of(item)}" for key, item in value.items())
    if isinstance(value, list):
        return "[%s]" % ",".join(map(json_of, value))
    return text_of(value) if type(value) in (float, Spelt) else json.dumps(value, ensure_ascii=False)


class Printed(float):
    """A number for `%`, which asks for its text or its value. Row "computed numbers": there is no -0."""

    def __new__(cls, number):
        printed = super().__new__(cls, number or 0)
        printed.text = text_of(number)
        return printed

    def __str__(self):
        return self.text


def for_format(value):
    return Printed(value) if isinstance(value, float) else value if type(value) is int else text_of(value)


def listed(value):
    """Row "lists": tuples, ranges and generators are lists."""
    return [listed(item) for item in value] if isinstance(value, (list, tuple, range, Iterator)) else value


def keyed(pairs):
    """Row "keys": they are texts, and those that are whole numbers come first."""
    members = {text_of(key): item for key, item in dict(pairs).items()}
    numbers = sorted((key for key in members if key.isascii() and key.isdigit() and str(int(key)) == key), key=int)
    return {**dict.fromkeys(numbers), **members}


def in_order(name):
    """Ansible leaves the order of a set open, and which of two equal items it keeps."""

    def apply(own, other):
        found = ANSIBLE[name](JINJA, own, other)
        return [item for at, item in enumerate(own + other) if item in found and item not in (own + other)[:at]]

    return apply


def unique(items, case_sensitive=False, attribute=None):
    """Ansible's also takes lists and maps as items."""
    try:
        return list(JINJA.filters["unique"](JINJA, items, case_sensitive, attribute))
    except TypeError:
        keys = items if attribute is None else map_items(items, attribute=attribute)
        keys = [key.lower() if isinstance(key, str) and not case_sensitive else key for key in keys]
        return [item for at, item in enumerate(items) if keys[at] not in keys[:at]]


def map_items(items, *args, **kwargs):
    """Row "none": it can be the default of `map`."""
    if kwargs.get("default", 0) is None:
        found = map_items(items, attribute=kwargs["attribute"])
        return [None if isinstance(item, Undefined) else item for item in found]
    return list(JINJA.filters["map"](CONTEXT, items, *args, **kwargs))


def on_text(apply):
    return lambda value, *args, **kwargs: apply(text_of(value), *args, **kwargs)


def with_texts(name):
    def apply(value, *args):
        return JINJA.call_filter(name, text_of(value), [getattr(arg, "spelling", arg) for arg in args])

    return apply


def join(items, d="", attribute=None):
    found = items if attribute is None else map_items(items, attribute=attribute)
    return text_of(d).join(map(text_of, found))


def format_text(text, *args, **kwargs):
    named = {key: for_format(item) for key, item in kwargs.items()}
    return JINJA.filters["format"](text, *map(for_format, args), **named)


def item_at(owner, key):
    """Row "computed numbers": a whole one is a position."""
    return JINJA.getitem(owner, int(key) if isinstance(key, float) and key.is_integer() else key)


def listing(apply):
    def wrapped(*args, **kwargs):
        return listed(apply(*args, **kwargs))

    wrapped.__dict__.update(getattr(apply, "__dict__", {}) if hasattr(apply, "jinja_pass_arg") else {})
    return wrapped


JINJA = Environment(undefined=ChainableUndefined)
ANSIBLE = {**core.FilterModule().filters(), **mathstuff.FilterModule().filters()}
FROM_ANSIBLE = ["bool", "ternary", "dict2items", "flatten", "zip", "product"]
FILTERS = {
    **JINJA.filters,
    **{name: ANSIBLE[name] for name in FROM_ANSIBLE},
    **{name: in_order(name) for name in ["union", "difference", "intersect"]},
    **{name: on_text(ANSIBLE[name]) for name in ["regex_replace", "regex_search", "split", "b64encode", "b64decode"]},
    **{name: with_texts(name) for name in ["lower", "upper", "trim", "replace"]},
    "combine": lambda *args, **kwargs: keyed(core.merge_hash(*args, recursive=kwargs.get("recursive", False))),
    "items2dict": lambda *args, **kwargs: keyed(ANSIBLE["items2dict"](*args, **kwargs)),
    "unique": unique,
    "map": map_items,
    "join": join,
    "format": format_text,
    "string": text_of,
    "tojson": json_of,
    "fromjson": json.loads,
    "keyed": keyed,
    "literal": Literal,
}
ENVIRONMENT = Environment(undefined=ChainableUndefined, optimized=False)
ENVIRONMENT.filters = {name: listing(apply) for name, apply in FILTERS.items()}
ENVIRONMENT.globals = {"range": listing(range), "dict": lambda *args, **kwargs: keyed(dict(*args, **kwargs))}
ENVIRONMENT.getitem = item_at
CONTEXT = ENVIRONMENT.from_string("").new_context()


def through(name, node):
    return nodes.Filter(node, name, [], [], None, None)


def is_decimal(node):
    return isinstance(node, nodes.Const) and isinstance(node.value, float)


class Departures(NodeTransformer):
    def visit_Concat(self, node):
        return nodes.Concat([through("string", self.visit(part)) for part in node.nodes])

    def visit_Dict(self, node):
        return through("keyed", self.generic_visit(node))

    def visit_Const(self, node):
        return through("literal", node) if isinstance(node.value, float) and node.value.is_integer() else node

    def visit_Pos(self, node):
        return self.visit(node.node) if is_decimal(node.node) else self.generic_visit(node)

    def visit_Neg(self, node):
        return self.visit(nodes.Const(-node.node.value or 0.0)) if is_decimal(node.node) else self.generic_visit(node)


class Lazy(NodeTransformer):
    """Row "unused arguments"."""

    def visit_Filter(self, node):
        node = self.generic_visit(node)
        value, args, none = node.node, node.args, nodes.Const(None)
        if node.name == "default":
            is_given = nodes.Test(value, "defined", [], [], None, None)
            return nodes.CondExpr(nodes.CondExpr(args[1], value, is_given) if args[1:] else is_given, value, args[0])
        if node.name == "ternary":
            if_none = nodes.CondExpr(is_none(value), args[2], none) if args[2:] else none
            return nodes.CondExpr(value, args[0], nodes.CondExpr(is_none(if_none), args[1], if_none))
        return node


def is_none(node):
    return nodes.Test(node, "none", [], [], None, None)


def result_of(value):
    """Row "decimals": a step gets the spelling."""
    if isinstance(value, dict):
        return {key: result_of(item) for key, item in value.items()}
    if isinstance(value, list):
        return [result_of(item) for item in value]
    return value.spelling if isinstance(value, Spelt) else value


def value_of(expression, workload, *transformers):
    tree = ENVIRONMENT.parse("{%% set result = %s %%}" % expression)
    for transformer in transformers:
        tree = transformer().visit(tree)
    tree.set_environment(ENVIRONMENT).set_lineno(1)
    return result_of(ENVIRONMENT.from_string(tree).make_module({"workload": workload}).result)


def evaluate(expression, workload):
    for transformers in [[Departures], [Departures, Lazy]]:
        try:
            return json.dumps({"value": value_of(expression, workload, *transformers)}, allow_nan=False)
        except Exception as error:
            failure = f"{type(error).__name__}: {error}"
    return json.dumps({"error": failure})


request = json.load(sys.stdin)
variables = json.loads(request["workload"], parse_float=read_number)
print("[%s]" % ",".join(evaluate(expression, variables) for expression in request["expressions"]))
