// Makes expressions from a seed, for the fuzz test and for the comparison with Jinja.

/** JSON, so that Python reads the same text. */
export const WORKLOAD = `{
  "zero": 0.0, "half": 0.50, "disk": 20.0, "kilo": 1e3, "minus": -1.50, "count": 7, "share": 2.5,
  "name": "Web-01", "quoted": "1.10", "empty": "", "nothing": null, "flag": true, "lines": "a 1\\nb 22\\n",
  "sizes": [9.0, 10.0, 9, 0.0], "zones": ["b", "a", "B", "a"], "labels": {"team": "web", "cost": 0.50},
  "people": [
    {"name": "ann", "n": 2, "on": false, "tags": ["x"]},
    {"name": "Bo", "n": 10.0, "on": true, "tags": [], "mail": null},
    {"name": "bo", "n": 2.0, "on": true, "tags": ["y", "x"], "mail": "b@c"}
  ]
}`;

/** A form is text with holes. `<N>` is a number, and so on: each hole names a row of this table or of `LEAVES`. */
const FORMS: Readonly<Record<string, string>> = {
  N: `<N> + <N> ; <N> - <N> ; <N> * <N> ; <N> / <N> ; <N> // <N> ; <N> % <N> ; -<N> ; +<N> ; <N> | abs ; <N> | round ;
    <N> | round(<i>) ; <N> | round(<i>, 'ceil') ; <N> | round(<i>, method='floor') ; <A> | int ; <A> | int(<i>) ;
    <digits> | int(<i>) ; <digits> | float(<i>) ; <A> | float(<i>) ; <L> | length ; <T> | length ; <M> | length ;
    <Ns> | sum ; <Ns> | sum(start=<N>) ; <Ps> | sum(attribute='n') ; <Ns> | min ; <Ns> | max ; <Ns> | first ;
    <Ns> | max | default(<N>) ; <Ns>[<i>] ; <N> if <A> else <N> ; <N> or <N> ; <N> and <N>`,
  T: `<T> ~ <T> ; <T> ~ <N> ; <T> ~ <A> ; <T> + <T> ; <N> | string ; <T> | lower ; <T> | upper ; <T> | trim ;
    <T> | trim(<T>) ; <T> | replace(<T>, <T>) ; <T> | replace(<T>, <T>, <i>) ; <Ts> | join(<T>) ; <Ns> | join ;
    <Ps> | join(',', attribute=<key>) ; <Ts> | min ; <Ts> | max(case_sensitive=<A>) ; <Ts> | last | default(<T>) ;
    <T>[<i>] | default('-') ; <T>[<i>:] ; <T>[<i>:<i>:<i>] ; <T> | b64encode ; <T> | b64encode | b64decode ;
    <format> | format(<N>) ; <format> | format(<A>) ; '%s-%03d' | format(<T>, <N>) ; '%(a)s %(b).1f' | format(a=<T>, b=<N>) ;
    <T> | regex_replace('<R>', <replacement>) ; <T> | regex_replace('<R>') ; <T> | regex_search('<R>') ;
    <T> | regex_replace('<R>', '_', ignorecase=<B>, multiline=<B>, count=<i>) ; <A> | tojson`,
  B: `<N> <order> <N> ; <T> <order> <T> ; <A> <order> <A> ; <A> == <A> ; <N> == <N> ; <N> != <B> ; <L> == <L> ;
    <A> in <L> ; <N> in <Ns> ; <T> not in <T> ; <A> in <M> ; not <A> ; <B> and <B> ; <B> or <B> ; <A> is defined ;
    <A> is not none ; <A> | bool`,
  Ns: `[<N>, <N>] ; [<N>, <N>, <N>] ; <Ns> + <Ns> ; range(<i>) ; range(<i>, <i>, <i>) ; <Ns> | sort ; <Ns> | unique ;
    <Ns> | sort(reverse=<A>) ; <Ns> | select ; <Ns> | select(<test>, <N>) ; <Ns> | reject(<test>, <A>) ;
    <Ns> | map('int') ; <Ps> | map(attribute='n') ; <Ns> | <sets>(<Ns>) ; <Ns>[<i>:<i>]`,
  Ts: `[<T>, <T>] ; [<T>, <T>, <T>] ; <T> | split ; <T> | split(<T>) ; <T> | split(<T>, <i>) ; <T> | split(none, <i>) ;
    <Ts> | sort ; <Ts> | sort(<B>, <B>) ; <Ts> | unique ; <Ts> | unique(<A>) ; <Ts> | map('upper') ; <M> | list ;
    <Ts> | map('replace', <T>, <T>) ; <Ts> | map('regex_replace', '<R>', <replacement>) ; <Ts> | select('in', <Ts>) ;
    <Ts> | <sets>(<Ts>) ; <T> | regex_search('(<R>)(?P<g><R>)', '\\\\1', '\\\\g<g>') ; <Ts>[::<i>]`,
  Ps: `<Ps> | selectattr(<key>) ; <Ps> | rejectattr(<key>) ; <Ps> | selectattr(<key>, <test>, <A>) ;
    <Ps> | rejectattr(<key>, <test>, <A>) ; <Ps> | selectattr(<key>, <state>) ; <Ps> | unique(attribute=<key>) ;
    <Ps> | sort(attribute=<key>, reverse=<B>) ; [<Ps> | max(attribute=<key>)] ; [<Ps> | min(attribute=<key>)]`,
  L: `<Ns> ; <Ts> ; <Ps> ; [<A>, <A>] ; <L> | flatten ; <L> | flatten(<i>) ; <L> | zip(<L>) ; <L> | zip(<L>, <L>) ;
    <L> | product(<L>) ; <L> | product(repeat=2) ; <M> | items ; <M> | dict2items ; <M> | dict2items('k', value_name='v') ;
    <L> | <sets>(<L>) ; <Ps> | map(attribute=<key>) ; <Ps> | map(attribute=<key>, default=<A>) ; <L> | reject ;
    <Ps> | map(attribute='tags') | sum(start=[]) ; <L> | map('ternary', <A>, <A>) ; <L> | list`,
  M: `{'a': <A>, <T>: <A>} ; dict(a=<A>, b=<M>) ; dict(<Ts> | zip(<L>)) ; <M> | combine(<M>) ; <M> | dict2items | items2dict ;
    <M> | combine(<M>, recursive=true) ; <Ps> | items2dict(key_name='name', value_name=<key>) ; <Ps> | first`,
  A: `<N> ; <N> ; <T> ; <T> ; <B> ; <L> ; <M> ; <A> | default(<A>) ; <A> | default(<A>, true) ; <A> | ternary(<A>, <A>) ;
    <A> | ternary(<A>, <A>, <A>) ; <A> if <A> else <A> ; <A> or <A> ; <A> and <A> ; <L> | first | default(<A>) ;
    <L>[<A>] | default('-') ; <M>[<T>] | default('-') ; <M> | tojson | fromjson`,
  R: '<R><R> ; <R><R> ; <R>|<R> ; (<R>) ; (<R>)<repeat> ; (?:<R>)<repeat> ; <atom><repeat> ; ^<R> ; <R>$',
};

const LEAVES: Readonly<Record<string, string>> = {
  N: `0 ; 1 ; 2 ; -3 ; 10 ; 0.1 ; 0.0 ; 0.50 ; 1.0 ; 2.675 ; -0.5 ; 1.005 ; 0.125 ; 123456.789 ; workload.zero ;
    workload.half ; workload.disk ; workload.kilo ; workload.minus ; workload.count ; workload.share`,
  T: `'' ; 'a' ; 'B' ; 'ab' ; 'a-b-c' ; '-' ; ' a  b c ' ; 'aab1' ; 'ß' ; 'é😀' ; '～' ; '😁' ; '\\x1fa\\x85' ; '\\ufeffa' ; 'a\\.b' ;
    '0' ; '0.50' ; workload.name ; workload.quoted ; workload.empty ; workload.lines`,
  B: 'true ; false ; workload.flag',
  Ns: '[] ; [1, 2.5, 1.0] ; workload.sizes',
  Ts: "[] ; ['x'] ; workload.zones",
  Ps: 'workload.people',
  L: '[] ; [1, true, 0, false, none] ; [[1, [2]], none] ; workload.sizes ; workload.zones',
  M: "{} ; {'b': {'c': 1}} ; workload.labels ; workload.people[1]",
  A: "none ; true ; false ; 0 ; 1 ; '' ; '0' ; 'yes' ; [] ; workload.zero ; workload.half ; workload.nothing ; workload.missing",
  R: '<atom>',
  i: '0 ; 1 ; 2 ; 3 ; -1 ; -2',
  digits:
    "'12' ; ' -7 ' ; '1.9' ; '1_000' ; '1__0' ; '1e2' ; '.5' ; '5.' ; '0x10' ; '007' ; '٣' ; 'inf' ; 'nan' ; '1,5'",
  order: '< ; <= ; > ; >= ; == ; !=',
  test: "'eq' ; 'ne' ; 'lt' ; '>=' ; 'in'",
  state: "'defined' ; 'undefined' ; 'none'",
  key: "'name' ; 'n' ; 'on' ; 'mail' ; 'tags.0' ; 'name.0' ; 'tags.-1' ; 'nope'",
  sets: 'union ; difference ; intersect',
  format: `'%s' ; '%d' ; '%5s|' ; '%-4d|' ; '%+05d' ; '% d' ; '%.3d' ; '%.2f' ; '%.0f' ; '%08.3f' ; '%f' ; '%x' ; '%04X' ; '%o' ;
    '%.1s' ; '%05s' ; '%d%%' ; '%' ; 'a' ; '%s%s' ; '%e'`,
  replacement: "'' ; '_' ; '$1' ; '[\\\\1]' ; '\\\\g<0>\\\\g<0>' ; '\\\\n' ; '\\\\-' ; '\\\\q' ; '\\\\0' ; '\\\\\\\\'",
  atom: 'a ; b ; B ; - ; . ; 1 ; [a-c] ; [^a] ; \\d ; \\w ; \\s ; \\W ; \\\\b ; \\. ; é ; [[:alpha:]] ; \\A ; \\Z ; []a] ; [$]',
  repeat: '* ; + ; ? ; *? ; +? ; {2} ; {1,2} ; {,2}',
};

/** The holes that are part of a token, and so get no parentheses. */
const IN_TOKEN = /^(R|[a-z]+)$/;
const CHOICES = new Map<string, readonly string[]>();

function choicesOf(row: string): readonly string[] {
  const choices = CHOICES.get(row) ?? row.split(/ ;\s+/);
  CHOICES.set(row, choices);
  return choices;
}

/** Gives a whole number below its argument. The same seed gives the same numbers. */
export type Draw = (bound: number) => number;

export function drawFrom(seed: number): Draw {
  let state = Math.imul(seed, 0x9e3779b1);
  return (bound) => {
    state = (state + 0x6d2b79f5) | 0;
    const mixed = Math.imul(state ^ (state >>> 15), 0x85ebca6b);
    const result = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    return ((result ^ (result >>> 16)) >>> 0) % bound;
  };
}

export function pick(draw: Draw, choices: readonly string[]): string {
  return choices[draw(choices.length)] ?? '';
}

/** Mostly well typed. Some operands have another type, and some lack their parentheses, which tries precedence. */
export function expressionFrom(draw: Draw): string {
  const fill = (type: string, depth: number): string => {
    const form = pick(draw, choicesOf((depth > 0 ? FORMS[type] : undefined) ?? LEAVES[type] ?? ''));
    return form.replace(/<(\w+)>/g, (hole, inner: string) => {
      if (!(inner in LEAVES)) return hole;
      if (IN_TOKEN.test(inner)) return fill(inner, type === 'R' ? depth - 1 : draw(4));
      const operand = fill(draw(25) === 0 ? 'A' : inner, draw(depth + 1) - draw(2));
      return /^[\w.]+$|^'[^']*'$/.test(operand) || draw(5) === 0 ? operand : `(${operand})`;
    });
  };
  return fill(pick(draw, ['N', 'T', 'T', 'B', 'Ns', 'Ts', 'Ps', 'L', 'M', 'A']), 1 + draw(2));
}
