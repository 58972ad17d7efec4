// No ordinary edit of the manual's playbooks is refused as a mix-up.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { isJsonObject, type JsonObject, objectOf, omit } from '../../../src/core/values/value.ts';
import type { ApplyDocument, PlanDocument } from '../../support/cloud/contract.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { Workplace } from '../interruptions/support/workplace.ts';
import { PLAYBOOKS, type Playbook, textOf } from './support/playbooks.ts';

function firstIn(page: string, heading: string): Playbook {
  const [, section = ''] = readFileSync(join(ROOT, page), 'utf8').split(`\n## ${heading}\n`);
  const text = /^```yaml\n(.*?)^```/ms.exec(section)?.[1] ?? '';
  const { workflow, outputs: _outputs, ...head } = parse(text);
  return { name: page, group: 'cookbooks', head, given: [], edited: workflow, files: {} };
}

const OF_MANUAL = [
  ...PLAYBOOKS.filter(({ group }) => group === 'cookbooks'),
  firstIn('README.md', 'A service in twenty lines'),
  firstIn('docs/tutorial.md', '1. Declare it'),
];

interface Edit {
  readonly name: string;
  readonly steps: readonly JsonObject[];
  readonly flags?: readonly string[];
}

const NAME_KEYS = ['name', 'account_id', 'displayName', 'display_name', 'role_id'];

function editsOfStep(steps: readonly JsonObject[], step: JsonObject, at: number): readonly Edit[] {
  const name = String(step['step']);
  const key = 'use' in step ? 'with' : 'input';
  const [input, loop] = [objectOf(step[key]), step['loop']];
  const edited = (what: string, keys: JsonObject) => ({
    name: `${name}: ${what}`,
    steps: steps.with(at, { ...step, ...keys }),
  });
  const references = new RegExp(`(steps\\.|"step":"|_dependency":"|"depends_on":\\[[^\\]]*")${name}(?=["., ])`, 'g');
  const names = key === 'with' ? ['name'] : NAME_KEYS.filter((one) => typeof input[one] === 'string');
  const elements = Array.isArray(loop) ? loop : [];
  return [
    { name: `${name}: removed`, steps: steps.toSpliced(at, 1) },
    { name: `${name}: step renamed`, steps: JSON.parse(JSON.stringify(steps).replace(references, `$1${name}2`)) },
    ...names.map((one) => edited(`new ${one}`, { [key]: { ...input, [one]: `${input[one] ?? name}2` } })),
    ...Object.keys(input).map((one) => edited(`${one} dropped`, { [key]: omit(input, [one]) })),
    ...elements.flatMap((element, index) => [
      edited(`${element} removed`, { loop: elements.toSpliced(index, 1) }),
      edited(`${element} renamed`, { loop: elements.with(index, `${element}2`) }),
    ]),
  ];
}

function editsOf({ head, edited: steps }: Playbook): readonly Edit[] {
  const workload = isJsonObject(head['workload']) ? head['workload'] : {};
  const sets = ['image', 'release', 'color'].flatMap((key) => (key in workload ? `${key}=${workload[key]}2` : []));
  return [
    ...steps.flatMap((step, at) => editsOfStep(steps, step, at)),
    ...sets.map((set) => ({ name: `--set ${set}`, steps, flags: ['--set', set] })),
  ];
}

const counts = { planned: 0, deleting: 0, invalid: 0 };

test.each(OF_MANUAL)('$name', { timeout: 300_000 }, async (playbook) => {
  const place = closeAfterwards(new Workplace({ hasProject: playbook.name !== 'README.md', isInstant: true }));
  for (const [name, text] of Object.entries(playbook.files)) place.write(name, text);
  const plan = (steps: readonly JsonObject[], flags: readonly string[] = []) => {
    place.write('playbook.yaml', textOf(playbook, steps));
    return place.run<Partial<PlanDocument>>('plan', 'playbook.yaml', ...flags);
  };
  const { digest } = await plan(playbook.edited);
  const applied = await place.run<ApplyDocument>('apply', 'playbook.yaml', '--confirm', digest ?? '');
  expect(applied.code, applied.printed).toBe(0);

  const refused: string[] = [];
  for (const { name, steps, flags } of editsOf(playbook)) {
    const { code, diagnostics = [], summary } = await plan(steps, flags);
    for (const { code, detail } of diagnostics) if (code === 'MIX_UP') refused.push(`${name} | ${detail}`);
    counts[code === 3 ? 'invalid' : 'planned'] += 1;
    if (summary?.delete) counts.deleting += 1;
  }
  expect(refused.join('\n')).toBe('');
});

afterAll(() => {
  const { planned, deleting, invalid } = counts;
  console.log(`${planned} edits planned, of which ${deleting} delete; ${invalid} more make an invalid playbook`);
});
