import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bucket, openStacks, topic } from '../../support/cloud/stacks.ts';

const place = { project: '{{ workload.project }}', region: 'europe-west1' };
const APP = [
  {
    step: 'network',
    enabled: '{{ not infra.ephemeral }}',
    use: 'infra/network',
    with: { ...place, private_services: true },
  },
  {
    step: 'db',
    use: 'infra/postgres',
    depends_on: ['network'],
    with: { ...place, name: '{{ infra.stack | slug(20) }}' },
  },
  bucket(),
];
const outputs = { database: '{{ steps.db.outputs.connection_name }}' };

test('dev and prod stand, two previews come and go, and the cloud is as before', { timeout: 60_000 }, async () => {
  const stacks = await openStacks();
  const { cloud } = stacks;
  stacks.writeWorkflow(APP, { outputs });
  for (const stack of ['dev', 'prod']) await stacks.confirmFlat(`apply --stack ${stack}`);
  for (const stack of ['dev', 'prod']) await stacks.upload(`acme-${stack}`, 'orders.csv');
  // The emulator's clock, its counter of ids and the finished operations are no resources.
  const resources = () => structuredClone({ ...cloud.state, counter: 0, lastMicros: 0, operations: {} });
  const before = resources();

  await stacks.confirmFlat('apply --stack pr-1');
  expect(await stacks.runFlat('output --stack pr-1 database')).toEqual({
    code: 0,
    output: 'acme-dev:europe-west1:pr-1 ',
  });
  // The second branch has a step and a playbook that the main branch never gets.
  cloud.writeText('infra.yaml', cloud.readText('infra.yaml').replace('[app.yaml]', '["*.yaml"]'));
  stacks.writeWorkflow([...APP, topic('{{ workload.branch | slug(20) }}')], { outputs });
  stacks.writeWorkflow([bucket('acme-{{ infra.stack }}-more')], {}, 'more.yaml');
  await stacks.confirmFlat('apply --stack pr-2 --set branch=Feature/Login');
  for (const name of ['acme-pr-1', 'acme-pr-2']) await stacks.upload(name, 'a.txt', 'a.txt', 'in a/folder?.txt');
  rmSync(join(cloud.folder, 'more.yaml'));
  stacks.writeWorkflow(APP, { outputs });

  cloud.resetRequests();
  const plan = await stacks.runFlat('destroy --stack pr-1');
  expect(plan.output).toContain('the bucket is emptied first');
  expect(plan.output).toMatch(/infra destroy --stack pr-1 --confirm [0-9a-f]{64}/);
  expect(cloud.writes).toEqual([]);
  await stacks.confirmFlat('destroy app.yaml --stack pr-1');
  expect(await stacks.confirmFlat('destroy --stack pr-2')).toContain('feature-login');
  expect(cloud.writes.filter((write) => !/pr-[12]|feature-login/.test(write))).toEqual([]);

  expect(resources()).toEqual(before);
  for (const stack of ['pr-1', 'pr-2'])
    expect((await stacks.cloud.json(`log owned --stack ${stack}`)).owned).toEqual([]);
  for (const verb of ['plan --detailed-exitcode', 'drift', 'orphans'])
    for (const stack of ['dev', 'prod'])
      expect(await stacks.runFlat(`${verb} --stack ${stack}`)).toMatchObject({ code: 0 });
});
