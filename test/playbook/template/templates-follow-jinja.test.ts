import { describe, expect, it } from 'vitest';
import { renderTemplate } from '../../fuzz/templates.ts';

const render = (expression: string) => renderTemplate(`{{ ${expression} }}`);
const HIDDEN = '***redacted***';

describe('an expression', () => {
  it.each<[string, unknown]>([
    ["'a' + 1 ~ 'b'", 'a1b'],
    ["(1 + 2) ~ 'b'", '3b'],
    ['(1 < 2) == true', true],
    ['true == 1', true],
    ['[1, true, 1.0] | unique', [1]],
    ["'1.9' | int(5)", 1],
    ["'1_000' | int(5)", 1000],
    ['2.675 | round(2)', 2.67],
    ['1 // 0.1', 9],
    ["'～' < '😀'", true],
    ["'web'[0] | default('-')", 'w'],
    ["' a b  c ' | split(none, 1)", ['a', 'b  c ']],
    ["['a', 'A', 'b'] | sort(reverse=true)", ['b', 'a', 'A']],
    ["[{'n': none}, {}] | map(attribute='n', default=1)", [null, 1]],
    ["[{'n': none}, {}] | selectattr('n', 'eq', none)", [{ n: null }]],
    ["[] | first | default('x')", 'x'],
    ['[] | max is defined', false],
    ["[0, none, 'a'] | map('ternary', 'y', 'n', '-')", ['n', '-', 'y']],
    ["{'a': none | ternary(1, 2, omit), 'b': false | ternary(workload.missing, 2)}", { b: 2 }],
    ["{'a': 1} | dict2items(key_name='k') | items2dict(key_name='k')", { a: 1 }],
    ["['c', 'A', 'a', 'c'] | difference(['a'])", ['c', 'A']],
    ["[{'a': 1}, 2, 2] | intersect([2, {'a': 1}])", [{ a: 1 }, 2]],
    ["['a', 'b'] | product([1, 2]) | map('join')", ['a1', 'a2', 'b1', 'b2']],
    ["['a', 'b'] | zip([1, 2, 3], ['x', 'y']) | map('join')", ['a1x', 'b2y']],
    ["workload.people | sum(attribute='n', start=1)", 15],
    ["workload.people | sum(attribute='tags', start=[])", ['x', 'y', 'x']],
    ["'%-4s|%+05d|%.1f|%X|%%' | format('a', 7, 0.25, 255)", 'a   |+0007|0.2|FF|%'],
    ["'%(a)s' | format(a=workload.half)", '0.50'],
    [String.raw`'a.b.12' | regex_replace('(?P<x>\w)\.(\d+)$', '\\2$1\\g<x>')`, 'a.12$1b'],
    ["'abc' | regex_replace('.*', 'x')", 'xx'],
    ["'aAa' | regex_replace('a', '-', ignorecase=true, count=2)", '--a'],
    [String.raw`'web-12' | regex_search('(\w+)-(\d+)', '\\2', '\\1')`, ['12', 'web']],
    ["'web' | regex_search('x') | default('-', true)", '-'],
    ["(range(9000) | map('ternary', 'a', 'a') | join ~ '!') | regex_search('^(a+)+$')", null],
    ["{'a': env.PASSWORD, 'b': 1} | dict2items | items2dict", { a: HIDDEN, b: 1 }],
    ["['a'] | zip([env.PASSWORD])", [['a', HIDDEN]]],
    ['env.PASSWORD[0]', HIDDEN],
    ["env.PASSWORD | ternary('a', 'b')", HIDDEN],
    ["env.PASSWORD | regex_search('x')", HIDDEN],
    ["true | ternary('a', env.PASSWORD)", 'a'],
    ['(workload.half | secret) - 0.5', HIDDEN],
  ])('%s', (expression, value) => {
    expect(render(expression)).toEqual({ value, diagnostics: [] });
  });

  it.each([
    ['1 == 1 == 1', "Comparisons can't be chained"],
    ["'a' not in 'b' == true", "Comparisons can't be chained"],
    ["1 + 2 ~ 'a'", '`+` needs two numbers'],
    ['env.PASSWORD[99] is defined', 'The secret from env.PASSWORD has no [99]'],
    ['[1 2]', 'A comma or an operator is missing'],
    ["['a']['0'] | default('-')", 'A position in a list is a number'],
    ["80 in {'80': 1}", 'The keys of a map are texts'],
    ["'inf' | float(0)", 'is not a finite number'],
    ["['a'] | map('upper', 1)", 'The filter takes 0 arguments'],
    ['1 | ternary(2)', 'ternary needs a value for true and one for false'],
    ["['a'] | sum", 'sum needs a number'],
    ["'%s' | format(1, 2)", 'format has 1 fields for 2 values'],
    ["'%e' | format(1)", 'format has no field "%e"'],
    ["[{'key': 'a'}] | items2dict", 'An item has no "value"'],
    ["[{'key': '__proto__', 'value': 1}] | items2dict", 'items2dict needs a text'],
    ["'a' | regex_search('(')", "The pattern can't be read"],
    ["'a' | regex_search('(?=a)')", "The pattern can't use (?="],
    [String.raw`'a' | regex_replace('b', '\\1')`, 'names no group'],
    [String.raw`'é' | regex_search('\w')`, 'knows only plain ASCII'],
    ["workload.lines | regex_search('2$')", '`$` is ambiguous'],
    [String.raw`'' | regex_search('\B')`, 'is ambiguous in an empty text'],
    ["'a' | regex_replace('a*?', '-')", 'prefers an empty match'],
    ["'ab' | regex_search('(a*)*b')", 'repeats a group that can be empty'],
    ["'a' | regex_replace('a', mandatory_count=2)", 'must match 2 times'],
    ["range(9000) | map('ternary', 'a', 'a') | join | regex_replace('a*b{50}|a', '')", 'more than 200000 steps'],
    ['range(1000) | product(range(1000))', 'more than 200000 steps'],
    ["'%999999999d' | format(1)", 'characters'],
  ])('%s is refused', (expression, detail) => {
    expect(render(expression)).toMatchObject({
      value: undefined,
      diagnostics: [{ detail: expect.stringContaining(detail) }],
    });
  });
});
