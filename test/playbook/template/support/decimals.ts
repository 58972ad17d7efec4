// Cases for the source, and for the built program.

export const WORKLOAD = `{ zero: 0.0, half: 0.50, disk: 20.0, version: 1.10, quoted: "1.10", id: 0123, kilo: 1e3, sizes: [9.0, 10.0],
  copy: "{{ workload.zero }}", names: { 1.10: old }, db_password: 12345678.90 }`;

/** Expressions in which a decimal is a number. */
export const NUMBERS: readonly [string, unknown][] = [
  ["'on' if workload.zero else 'off'", 'off'],
  ["'on' if workload.copy else 'off'", 'off'],
  ['workload.zero == 0', true],
  ['workload.half + workload.half', 1],
  ['workload.kilo / 8', 125],
  ['workload.disk | int(10)', 20],
  ['workload.disk > 9', true],
  ['10 in workload.sizes', true],
  ['workload.sizes | sum', 19],
  ['workload.sizes | max | float', 10],
  ['workload.zero | default(5, true)', 5],
  ['workload.zero | bool', false],
  ['range(workload.disk) | length', 20],
  ['workload.sizes | tojson', '[9.0,10.0]'],
  ['workload.sizes | toyaml', '- 9.0\n- 10.0\n'],
  ['workload.missing | default(1.0)', 1],
];

/** Templates in which it keeps its spelling. */
export const SPELLINGS: readonly [string, unknown][] = [
  ['{{ workload.version }}', '1.10'],
  ['v{{ workload.version }}', 'v1.10'],
  ["{{ 'v' + workload.version }}", 'v1.10'],
  ["{{ workload.version | replace('.', '-') }}", '1-10'],
  ["{{ workload.version | string == '1.10' }}", true],
  ['{{ workload.sizes | sort(reverse=true) }}', ['10.0', '9.0']],
  ['{{ workload.names[workload.version] }}', 'old'],
  ['{{ workload.version | hash == workload.quoted | hash }}', true],
  ["{{ workload.sizes | hash == ['9.0', '10.0'] | hash }}", true],
  ['v{{ 1.0 }}', 'v1.0'],
  ['{{ workload.quoted + workload.quoted }}', '1.101.10'],
  ['{{ workload.quoted == 1.1 }}', false],
  ['{{ workload.id }}', '0123'],
];
