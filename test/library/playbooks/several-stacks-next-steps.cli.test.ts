// What one stack leaves behind must neither be forgotten nor hold another stack for good.
import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { EVENTS, NEEDS, OUTPUTS, openNeeds, published, topicNamed, writeBase } from '../../support/scenes/needs.ts';

async function openPair(needs = ''): Promise<Stacks> {
  const stacks = await openStacks();
  const listed = `{ old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml], needs: [${needs}] } }`;
  stacks.cloud.writeText('infra.yaml', `exclusive: true\nstacks: ${listed}\n`);
  return stacks;
}

function declareOldAndNew(stacks: Stacks, steps: { old?: readonly object[]; new?: readonly object[] }): void {
  for (const name of ['old', 'new'] as const)
    stacks.writeWorkflow([topicNamed(name, name), ...(steps[name] ?? [])], {}, `${name}.yaml`);
}

test.each([[['--all']], [['--stack old', '--stack new']]])(
  'a moved step clears its dropped field: %j',
  async (runs) => {
    const stacks = await openPair();
    const transforms = { messageTransforms: [{ javascriptUdf: { functionName: 'redact', code: '//' } }] };
    declareOldAndNew(stacks, { old: [topicNamed('jobs', 'jobs', transforms)] });
    await stacks.confirmFlat('apply --all');
    declareOldAndNew(stacks, { new: [topicNamed('jobs', 'jobs')] });
    for (const flags of runs) await stacks.confirmFlat(`apply --prune ${flags}`);
    expect(JSON.stringify(stacks.cloud.state.resources)).not.toContain('redact');
  },
);

test('the plan that follows a deferral prunes too', async () => {
  const stacks = await openNeeds();
  const account = {
    step: 'web',
    action: 'google.iam.serviceAccounts.ensure',
    input: { project: 'acme-dev', account_id: 'web-robot' },
  };
  writeBase(stacks, { ...OUTPUTS, team: '{{ steps.web.resource.uniqueId }}' }, [EVENTS, account]);
  expect(await stacks.confirmFlat('apply --all --prune', 2)).toMatch(/infra plan (--all --prune|--prune --all)/);
});

test.each(['--stack base', '--all'])('published outputs stay true while nobody needs them: %s', async (flags) => {
  const stacks = await openNeeds('base');
  stacks.cloud.writeText('infra.yaml', NEEDS.replace(/ {2}app.*/s, ''));
  expect((await stacks.runFlat(`plan ${flags} --detailed-exitcode`)).code).toBe(0);
  writeBase(stacks, { team: 'green', unshared: 'never published' });
  await stacks.confirmFlat(`apply ${flags}`);
  expect(published(stacks)).toEqual({ team: 'green' });
});

test('drift names an interrupted create that no step declares any more', async () => {
  const stacks = await openPair();
  stacks.writeWorkflow([topicNamed('draft', 'draft')], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.cutAfterCreateIntent();
  declareOldAndNew(stacks, {});
  expect((await stacks.runFlat('drift --stack old')).output).toMatch(/OPEN_INTENT.*topics\/draft.*infra recover/);
  expect((await stacks.runFlat('drift --stack new')).output).not.toContain('OPEN_INTENT');
});

test('two stacks whose dropped resources name each other are pruned by the printed plan', async () => {
  const stacks = await openPair();
  const naming = (name: string, peer: string) => {
    const javascriptUdf = { functionName: 'forward', code: `projects/acme-dev/topics/${peer}` };
    return topicNamed(name, name, { messageTransforms: [{ javascriptUdf }] });
  };
  declareOldAndNew(stacks, { old: [naming('front', 'back')], new: [naming('back', 'front')] });
  for (const stack of ['old', 'new']) await stacks.confirmFlat(`apply --stack ${stack}`);
  declareOldAndNew(stacks, {});
  const held = await stacks.confirmFlat('apply --stack old --prune', 2);
  expect(held).not.toContain('which a playbook declares');
  await stacks.confirmFlat(`apply ${/infra plan (--stacks \S+ --prune)/.exec(held)?.[1]}`);
  expect(JSON.stringify(stacks.cloud.state.resources)).not.toContain('forward');
});

test('a connection that Google holds keeps only what its network uses of a needed stack', async () => {
  const stacks = await openPair('old');
  const network = 'projects/acme-dev/global/networks/main';
  const range = { addressType: 'INTERNAL', purpose: 'VPC_PEERING', prefixLength: 16, network };
  const steps = [
    google('vpc', 'compute.networks.ensure', { name: network, autoCreateSubnetworks: false }),
    google('range', 'compute.addresses.ensure', { name: 'projects/acme-dev/global/addresses/services', ...range }),
    google('link', 'servicenetworking.services.connections.ensure', { network, reservedPeeringRanges: ['services'] }),
  ];
  declareOldAndNew(stacks, { new: steps });
  await stacks.confirmFlat('apply --all');
  const error = { code: 9, message: 'Producer services are still using this connection.' };
  stacks.cloud.emulator.addFault({ method: 'POST', path: '/connections/', action: { kind: 'lroError', error } });
  await stacks.confirmFlat('destroy --all', 7);
  const left = Object.keys(stacks.cloud.state.resources).join();
  expect(left).toContain(network);
  expect(left).not.toContain('topics/old');
});
