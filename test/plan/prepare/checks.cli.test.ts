import { expect, it } from 'vitest';
import { codesOf, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { folder, project } from '../../support/cloud/playbooks.ts';

const IMPOSSIBLE: readonly (readonly [path: string, hint: string])[] = [
  ['resource.nmae', 'did you mean "name"?'],
  ['resouce.name', 'did you mean "resource"?'],
  ['resource.projectNumber', 'it has managementProject, name, state,'],
  ['resource.name.text', 'resource.name is one plain value'],
  ['changed', 'it has provider, action, backend, urn, resource'],
];

it.concurrent.each(IMPOSSIBLE)(
  '%s, which no result has, is an error before any read, with a position and a hint',
  async (path, hint) => {
    const cloud = await openCloudInside();
    const steps = [
      folder('shared', { parent: ORG, display_name: '00-shared' }),
      project('p', { project_id: 'acme-p', parent: `{{ steps.shared.${path} }}` }),
    ];
    cloud.write({ steps });
    const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
    expect(code).toBe(3);
    expect(failure.diagnostics).toMatchObject([
      {
        code: 'TEMPLATE_UNDEFINED',
        address: 'p',
        source: { file: 'playbook.yaml' },
        hint: expect.stringContaining(hint),
      },
    ]);
    expect(cloud.emulator.requests).toEqual([]);
  },
);

it.concurrent('an exec-only result field is accepted by exec and in held steps', async () => {
  const cloud = await openCloudInside();
  const labels = { changed: 'x{{ steps.shared.changed }}' };
  const steps = (tool: Record<string, unknown>) => [
    folder('shared', { parent: ORG, display_name: '00-shared' }),
    project('p', { project_id: 'acme-p', parent: ORG, labels }, tool),
  ];
  cloud.write({ steps: steps({ dry_run: true }) });
  expect((await cloud.plan()).code).toBe(0);
  cloud.write({ steps: steps({}) });
  expect((await cloud.fail(['plan', 'playbook.yaml'])).code).toBe(3);
  expect((await cloud.exec()).code).toBe(0);
});

it.concurrent('one URN may have one unheld step: a second is an error with both positions', async () => {
  const cloud = await openCloudInside();
  const input = { parent: ORG, display_name: '00-shared' };
  cloud.write({ steps: [folder('one', input), folder('two', input)] });
  const { code, failure } = await cloud.fail(['plan', 'playbook.yaml']);
  expect([code, codesOf(failure.diagnostics)]).toEqual([3, ['DUPLICATE_URN']]);
  const said = JSON.stringify(failure.diagnostics[0]);
  const lines = [...cloud.readText('playbook.yaml').matchAll(/- step: /g)].map(
    (found) => cloud.readText('playbook.yaml').slice(0, found.index).split('\n').length,
  );
  for (const line of lines) expect(said).toContain(String(line));
  cloud.write({ steps: [folder('one', input), folder('two', input, { dry_run: true })] });
  expectExit(await cloud.plan(), 0);
});
