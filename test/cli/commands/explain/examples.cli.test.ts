import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { explainYandex } from '../../../../src/providers/yandex/describe/explain.ts';
import { complaintsOf, emulatedFolder } from '../../../support/cloud/emulated-life.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { distinct, GOOGLE_KINDS, googleExamples } from '../../../support/scenes/kind-examples.ts';
import { SLOW } from '../../../support/scenes/realistic.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const ENV = { VPN_SECRET: 'a-secret-of-this-test' };
const GOOGLE = { auth: { type: 'gcp_adc' } };
const YANDEX = {
  provider: 'yandex',
  auth: { type: 'yc_profile' },
  settings: { folder_id: 'b1gexamplefolder0001' },
  identity: { project: 'acme', owner: 'platform' },
};
const CLOUDS = [
  {
    cloud: 'google',
    kinds: GOOGLE_KINDS,
    defaults: GOOGLE,
  },
  { cloud: 'yandex', kinds: explainYandex('yandex').facts['kinds'] ?? [], defaults: YANDEX },
];

function headOf(defaults: object): string {
  const all = { stack: 'examples', reconcile: 'enforce', protect: false, ...defaults };
  return yamlText({ apiVersion: 'infra/v1', metadata: { name: 'examples' }, defaults: all });
}

describe.each(CLOUDS)('$cloud', ({ kinds, defaults }) => {
  test.each(kinds)('the example of %s is pasted into a playbook, and planned', async (kind) => {
    const cwd = temporaryFolder();
    const { stdout } = await infraInside(['explain', kind], { cwd });
    const [, pasted = ''] = stdout.split('Example, to paste under `workflow`:\n');
    const json = JSON.parse((await infraInside(['explain', kind, '--format', 'json'], { cwd })).stdout);
    expect(parse(pasted)).toEqual(json.example_steps);
    const { action, input } = json.example_steps.at(-1);
    expect(action).toContain(kind);
    // `example` has the project and place too, which the step has as keys.
    expect(Object.keys(json.example)).toEqual(expect.arrayContaining(Object.keys(input)));
    expect(JSON.stringify([input.name, input.project, input.parent])).not.toContain('projects/');

    const folder = emulatedFolder(ENV);
    folder.write(`${headOf(defaults)}workflow:\n${pasted}`);
    // An example of Google may name a resource that the reader has already.
    expect(complaintsOf(await folder.plan()).filter((text) => !text.startsWith('NOT_FOUND'))).toEqual([]);
  });
});

async function applyTogether(defaults: object, workflow: readonly object[]) {
  const folder = emulatedFolder(ENV);
  folder.write(`${headOf(defaults)}${yamlText({ workflow })}`);
  await folder.apply();
  await folder.destroy();
}

test("Yandex's examples apply together, plan clean and are destroyed", SLOW, async () => {
  const steps = distinct(CLOUDS[1]?.kinds.flatMap((kind) => explainYandex(kind).example_steps) ?? []);
  await applyTogether(YANDEX, steps);
});

test("Google's examples apply together, plan clean and are destroyed", SLOW, async () => {
  await applyTogether(GOOGLE, googleExamples());
});
