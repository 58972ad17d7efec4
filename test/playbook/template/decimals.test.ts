import { describe, expect, it } from 'vitest';
import { error, inputOf, playbook, projectStep, steps } from '../support.ts';
import { NUMBERS, SPELLINGS, WORKLOAD } from './support/decimals.ts';

const noting = (template: string) => playbook(projectStep(`{ note: "${template}" }`), WORKLOAD);

describe('a decimal such as 0.50', () => {
  it.each(NUMBERS)('is a number in %s', async (expression, expected) => {
    expect((await inputOf(noting(`{{ ${expression} }}`)))['note']).toEqual(expected);
  });

  it.each(SPELLINGS)('keeps its spelling in %s', async (template, expected) => {
    expect((await inputOf(noting(template)))['note']).toEqual(expected);
  });

  it.each(["workload.version == '1.10'", "workload.version in ['1.9', '1.10']"])('is refused in %s', async (text) => {
    expect(await error(noting(`{{ ${text} }}`))).toContain('The number 1.10 is compared with the string "1.10"');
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
