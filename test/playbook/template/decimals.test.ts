import { describe, expect, it } from 'vitest';
import { error, inputOf, playbook, projectStep, steps } from '../support.ts';

const WORKLOAD = `{ zero: 0.0, half: 0.50, disk: 20.0, version: 1.10, quoted: "1.10", id: 0123, kilo: 1e3, sizes: [9.0, 10.0],
  copy: "{{ workload.zero }}", names: { 1.10: old }, db_password: 12345678.90 }`;
const noting = (template: string) => playbook(projectStep(`{ note: "${template}" }`), WORKLOAD);

describe('a decimal such as 0.50', () => {
  it.each<[string, unknown]>([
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
  ])('is a number in %s', async (expression, expected) => {
    expect((await inputOf(noting(`{{ ${expression} }}`)))['note']).toEqual(expected);
  });

  it.each<[string, unknown]>([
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
  ])('keeps its spelling in %s', async (template, expected) => {
    expect((await inputOf(noting(template)))['note']).toEqual(expected);
  });

  it.each(["workload.version == '1.10'", "workload.version in ['1.9', '1.10']"])('is refused in %s', async (text) => {
    expect(await error(noting(`{{ ${text} }}`))).toContain('The number 1.10 is compared with the text "1.10"');
  });

  it.each([
    ['workload.zero', [], 'unreachable'],
    ['workload.half', [], undefined],
    ['workload.half', ['half=0.00'], 'unreachable'],
  ])('decides `when: %s` with --set %j', async (condition, sets, skip) => {
    const [step] = await steps(playbook(`${projectStep('{}')}    when: ${condition}\n`, WORKLOAD), { sets });
    expect(step?.skip?.kind).toBe(skip);
  });

  it('decides $when, and is a number and a key in a loop', async () => {
    const note = `[{ $loop: { in: [0.0, 1.50], iterator: n }, $when: iter.n, $value: "{{ iter.n * 2 + iter.size }}" }]`;
    const loop = '    loop: { in: "{{ workload.sizes }}", iterator: size }\n';
    const built = await steps(playbook(projectStep(`{ note: ${note} }`) + loop, WORKLOAD));
    expect(built.map(({ address, input }) => [address, input['note']])).toEqual([
      ['project[9.0]', [12]],
      ['project[10.0]', [13]],
    ]);
  });

  it('is still a secret under the name of one', async () => {
    expect(await error(noting('{{ workload.db_password }}'))).toContain('SECRET_MISPLACED');
  });
});

it.each(['0123', '0x10', '1_000', '1_000.0', '.inf', '.nan'])('%s is a text', async (written) => {
  const text = playbook(projectStep('{ note: "{{ workload.n + workload.n }}" }'), `{ n: ${written} }`);
  expect((await inputOf(text))['note']).toBe(written + written);
});

it('an input of type number drops the spelling', async () => {
  const text = playbook(projectStep('{ note: "v{{ workload.n }}" }'), '{ n: 0.50 }');
  expect((await inputOf(`inputs: { n: { type: number } }\n${text}`))['note']).toBe('v0.5');
});
