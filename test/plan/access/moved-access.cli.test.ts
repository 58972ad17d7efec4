import { describe, expect, it } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openStacks, type Stacks } from '../../support/cloud/stacks.ts';
import { topicNamed } from '../../support/scenes/needs.ts';

const SALES = 'projects/acme-dev/datasets/sales';
const ENVIRONMENTS = 'environments: { staging: { stacks: [new] }, prod: { stacks: [old], after: [staging] } }';
const role = 'roles/bigquery.dataViewer';

function dataset(...emails: readonly string[]) {
  const access = [
    { role: 'OWNER', specialGroup: 'projectOwners' },
    ...emails.map((userByEmail) => ({ role, userByEmail })),
  ];
  return google('sales', 'bigquery.datasets.ensure', { name: SALES, location: 'EU', access });
}

async function twoStacks(settings = ''): Promise<Stacks> {
  const stacks = await openStacks();
  const listed = 'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml] } }';
  stacks.cloud.writeText('infra.yaml', `${listed}\n${settings}`);
  const serviceIds = ['logging.googleapis.com', 'iam.googleapis.com', 'bigquery.googleapis.com'];
  await stacks.cloud.outOfBand('POST', '/v1/projects/acme-dev/services:batchEnable', { serviceIds });
  for (const name of ['old', 'new']) stacks.writeWorkflow([topicNamed(name, name)], {}, `${name}.yaml`);
  return stacks;
}

async function withSink() {
  const stacks = await twoStacks();
  const input = { parent: 'projects/acme-dev', name: 'all', destination: 'storage.googleapis.com/acme' };
  const sink = google('sink', 'logging.sinks.ensure', input);
  stacks.writeWorkflow([sink], {}, 'new.yaml');
  await stacks.confirmFlat('apply --stack new');
  const [, writer = ''] = /"writerIdentity":"serviceAccount:([^"]+)/.exec(JSON.stringify(stacks.cloud.state)) ?? [];
  return { stacks, sink, writer };
}

it("a list keeps a sink's writer that an unapplied step of another stack may declare", async () => {
  const { stacks, sink, writer } = await withSink();
  stacks.writeWorkflow([dataset(writer)], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow([dataset()], {}, 'old.yaml');
  expect((await stacks.cloud.json('plan --stack old')).summary.update).toBe(1);

  const member = '{{ steps.sink.resource.writerIdentity }}';
  const grant = google('writer', 'iam.bindings.ensure', {
    resource: `//bigquery.googleapis.com/${SALES}`,
    role,
    member,
  });
  stacks.writeWorkflow([sink, grant], {}, 'new.yaml');
  expect((await stacks.cloud.json('plan --stack old')).summary.update).toBe(0);
  await stacks.confirmFlat('apply --stack new');
  expect((await stacks.cloud.json('plan --stack old')).summary.update).toBe(0);
});

it('a removed member goes from a list although an earlier environment fails', async () => {
  const stacks = await twoStacks(ENVIRONMENTS);
  stacks.writeWorkflow([dataset('ann@acme.example', 'bo@acme.example')], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow([dataset('bo@acme.example')], {}, 'old.yaml');
  refuse(stacks, 'PUT', '/topics/');
  const { digest } = await stacks.cloud.json('plan --all');
  expect((await stacks.runFlat(`apply --confirm ${digest}`)).code).toBe(7);
  expect(JSON.stringify(stacks.cloud.state.resources)).not.toContain('ann@');
});

it("a prune keeps a sink's writer that another stack's list may declare, and revokes the rest", async () => {
  const { stacks, sink, writer } = await withSink();
  stacks.writeWorkflow([sink, dataset()], {}, 'new.yaml');
  await stacks.confirmFlat('apply --stack new');
  const onSales = { resource: `//bigquery.googleapis.com/${SALES}`, role, member: `serviceAccount:${writer}` };
  const grants = [
    google('writer', 'iam.bindings.ensure', onSales),
    google('editor', 'iam.bindings.ensure', { ...onSales, role: 'roles/bigquery.dataEditor' }),
    google('ann', 'iam.bindings.ensure', { ...onSales, member: 'user:ann@acme.example' }),
  ];
  stacks.writeWorkflow([topicNamed('old', 'old'), ...grants], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow([topicNamed('old', 'old')], {}, 'old.yaml');
  const email = "{{ steps.sink.resource.writerIdentity | replace('serviceAccount:', '') }}";
  stacks.writeWorkflow([sink, dataset(email)], {}, 'new.yaml');
  expect((await stacks.cloud.json('plan --stack old --prune')).summary.delete).toBe(2);
  const { output } = await stacks.runFlat('plan --stack old --prune');
  expect(output).toContain('the step sales of stack new may declare it');
  expect(output).toContain('--stacks new,old --prune');
  expect((await stacks.runFlat('plan --stacks new,old --prune')).output).not.toContain('may declare it');

  await stacks.confirmFlat('apply --stack new');
  await stacks.confirmFlat('apply --stack old --prune');
  const live = JSON.stringify(stacks.cloud.state.resources);
  expect(live.split(`"userByEmail":"${writer}"`)).toHaveLength(2);
  expect(live).not.toContain('ann@');
});

const named = (name: string, access: unknown) =>
  google(name, 'bigquery.datasets.ensure', { name: `projects/acme-dev/datasets/${name}`, location: 'EU', access });

const reader = (name: string, email: string) =>
  google(`${name}_reader`, 'iam.bindings.ensure', {
    resource: `//bigquery.googleapis.com/projects/acme-dev/datasets/${name}`,
    role,
    member: `user:${email}`,
  });

const model = named('model', [
  { role: 'OWNER', specialGroup: 'projectOwners' },
  { role, userByEmail: 'ann@acme.example' },
]);

it.each([
  ['its list', '{{ steps.model.resource.access }}'],
  ['an entry of its list', ['{{ steps.model.resource.access | last }}']],
])('a prune keeps the grants on a dataset whose stack computes %s', async (_, access) => {
  const stacks = await twoStacks();
  stacks.writeWorkflow([model, dataset()], {}, 'new.yaml');
  await stacks.confirmFlat('apply --stack new');
  const grants = [reader('sales', 'ann@acme.example'), reader('model', 'bo@acme.example')];
  stacks.writeWorkflow([topicNamed('old', 'old'), ...grants], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');

  stacks.writeWorkflow([topicNamed('old', 'old')], {}, 'old.yaml');
  stacks.writeWorkflow([model, named('sales', access)], {}, 'new.yaml');
  expect((await stacks.cloud.json('plan --stack old --prune')).summary.delete).toBe(1);
  expect((await stacks.runFlat('plan --stack old --prune')).output).toContain(
    'the step sales of stack new may declare it',
  );
  expect((await stacks.runFlat('plan --stacks new,old --prune')).output).not.toContain('may declare it');
});

it('a prune keeps the grants on a dataset whose list is unknown until the apply', async () => {
  const stacks = await twoStacks();
  stacks.writeWorkflow([dataset(), reader('sales', 'ann@acme.example')], {}, 'new.yaml');
  await stacks.confirmFlat('apply --stack new');
  stacks.writeWorkflow([model, named('sales', '{{ steps.model.resource.access }}')], {}, 'new.yaml');
  const { digest, summary } = await stacks.cloud.json('plan --stack new --prune');
  expect((await stacks.runFlat('plan --stack new --prune')).output).toContain('Apply this plan, then prune again');
  expect(summary.delete).toBe(0);
  await stacks.runFlat(`apply --confirm ${digest}`);
  await stacks.confirmFlat('apply --stack new --prune');
  expect(JSON.stringify(stacks.cloud.state.resources).match(/"userByEmail":"ann@/g)).toHaveLength(2);
});

const ANN = 'ann@acme.example';
const BO = 'bo@acme.example';
const liveText = ({ cloud }: Stacks) => JSON.stringify(cloud.state.resources);

function refuse({ cloud }: Stacks, method: string, path: string): void {
  const body = { error: { code: 400, message: 'The test refuses this.' } };
  cloud.emulator.addFault({ method, path, action: { kind: 'respond', status: 400, body } });
}

describe.each([
  ['out of', 'list', 'step', 'old'],
  ['into', 'step', 'list', 'new'],
])("a grant that moves %s another stack's shared list", (_, from, to, first) => {
  async function halfMoved() {
    const stacks = await twoStacks();
    const declareIn = (form: string) => {
      const { step, tool } = form === 'list' ? dataset(ANN, BO) : dataset(BO);
      stacks.writeWorkflow([{ step, tool: { ...(tool as object), shared_lists: ['access'] } }], {}, 'old.yaml');
      stacks.writeWorkflow(
        [topicNamed('new', 'new'), ...(form === 'step' ? [reader('sales', ANN)] : [])],
        {},
        'new.yaml',
      );
    };
    declareIn(from);
    for (const stack of ['old', 'new']) await stacks.confirmFlat(`apply --stack ${stack}`);
    declareIn(to);
    await stacks.confirmFlat(`apply --stack ${first} --prune`);
    expect(liveText(stacks)).toContain(ANN);
    return { stacks, declareIn };
  }

  it('is revoked if its member leaves between the two applies', async () => {
    const { stacks, declareIn } = await halfMoved();
    declareIn('neither');
    await stacks.confirmFlat('apply --all --prune');
    expect(liveText(stacks)).not.toContain(ANN);
  });

  it('leaves its old stack once the new one is applied', async () => {
    const { stacks } = await halfMoved();
    for (const stack of [first === 'old' ? 'new' : 'old', first])
      await stacks.confirmFlat(`apply --stack ${stack} --prune`);
    expect((await stacks.runFlat('plan --all --prune --detailed-exitcode')).code).toBe(0);
    expect(liveText(stacks)).toContain(ANN);
  });
});

it("a list's update that an earlier environment blocks names its leaver, and a plan that revokes her", async () => {
  const stacks = await twoStacks(ENVIRONMENTS);
  stacks.writeWorkflow([dataset(ANN)], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow([dataset(BO)], {}, 'old.yaml');
  refuse(stacks, 'PUT', '/topics/');
  expect(await stacks.confirmFlat('apply --all', 6)).toMatch(
    /for ann@acme.example on \S+ stays.*infra plan --all --target old:sales`/,
  );
  const output = await stacks.confirmFlat('apply --all --reconcile enforce', 6);
  expect(output).toMatch(/for ann@acme.example on \S+ stays.*infra plan --all --target old:sales --reconcile enforce/);
  await stacks.confirmFlat('apply --all --target old:sales --reconcile enforce');
  expect(liveText(stacks)).not.toContain(ANN);
});

it("a list's update that keeps a mover says whom it has revoked", async () => {
  const stacks = await twoStacks();
  stacks.writeWorkflow([dataset(ANN, BO)], {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  const wider = google('wider', 'iam.bindings.ensure', { resource: 'projects/acme-dev', role, member: `user:${ANN}` });
  stacks.writeWorkflow([dataset(), wider], {}, 'old.yaml');
  refuse(stacks, 'POST', ':setIamPolicy');
  expect(await stacks.confirmFlat('apply --stack old', 6)).toMatch(/sales partly done.*has revoked \S+ for bo@/);
});

it('a public grant that moves to another stack gets no advice to close it', async () => {
  const stacks = await twoStacks();
  const files = google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-dev', location: 'EU' });
  const input = { resource: 'gs://acme-files', role: 'roles/storage.objectViewer', member: 'allUsers' };
  const site = [files, google('public', 'iam.bindings.ensure', input)];
  stacks.writeWorkflow(site, {}, 'old.yaml');
  await stacks.confirmFlat('apply --stack old');
  stacks.writeWorkflow([topicNamed('old', 'old')], {}, 'old.yaml');
  expect((await stacks.runFlat('plan --stack old --prune')).output).toContain('STAYS_PUBLIC');
  stacks.writeWorkflow(site, {}, 'new.yaml');
  expect((await stacks.runFlat('plan --stack old --prune')).output).not.toContain('STAYS_PUBLIC');
});

describe.each(['step', 'list'])('a role of a %s, whose successor is in a deferred stack,', (form) => {
  const onProject = (step: string, email: string) =>
    google(step, 'iam.bindings.ensure', { resource: 'projects/acme-dev', role, member: `user:${email}` });
  const readersOf = ({ cloud }: Stacks) => JSON.stringify(cloud.state.resources).match(/(?<="userByEmail":")(ann|bo)/g);

  /** Ann moves. Bo only loses a role, and keeps the one that he has in the deferred stack. */
  async function deferredMove(successor = onProject('ann', ANN)) {
    const stacks = await twoStacks();
    const listed = 'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml], needs: [old] } }';
    stacks.cloud.writeText('infra.yaml', `${listed}\nenvironments: { prod: { stacks: [old, new] } }`);
    const readers = [ANN, BO].map((email, at) => ({ ...reader('sales', email), step: `reader${at}` }));
    const sales =
      form === 'list' ? dataset() : google('sales', 'bigquery.datasets.ensure', { name: SALES, location: 'EU' });
    stacks.writeWorkflow(form === 'list' ? [dataset(ANN, BO)] : [sales, ...readers], {}, 'old.yaml');
    stacks.writeWorkflow([onProject('bo', BO)], {}, 'new.yaml');
    await stacks.confirmFlat('apply --all');

    const robot = google('robot', 'iam.serviceAccounts.ensure', { project: 'acme-dev', account_id: 'new-robot' });
    const outputs = { id: '{{ steps.robot.resource.uniqueId }}', reader: ANN };
    stacks.writeWorkflow([sales, robot], { outputs }, 'old.yaml');
    const late = topicNamed('late', 't{{ needs.old.outputs.id }}');
    stacks.writeWorkflow([onProject('bo', BO), successor, late], {}, 'new.yaml');
    return stacks;
  }

  it('stays until the next plan has granted that', async () => {
    const stacks = await deferredMove();
    const output = await stacks.confirmFlat('apply --all --prune', form === 'list' ? 5 : 2);
    expect(readersOf(stacks)).toEqual(['ann']);
    expect(output).toMatch(/for ann@acme.example on .* stack new, which is deferred/);
    await stacks.confirmFlat('apply --all --prune');
    expect(readersOf(stacks)).toBeNull();
  });

  it("stays if the successor's member is an output that is not published yet", async () => {
    const stacks = await deferredMove(onProject('ann', '{{ needs.old.outputs.reader }}'));
    await stacks.confirmFlat('apply --all --prune', form === 'list' ? 5 : 2);
    expect(readersOf(stacks)).toContain('ann');
    await stacks.confirmFlat('apply --all --prune');
    expect(readersOf(stacks)).toBeNull();
  });

  it("goes by the hint's command", async () => {
    const stacks = await deferredMove();
    const { output } = await stacks.runFlat('plan --all --prune');
    const [, flags] = /To revoke it without that: `infra plan ([^`]+)`/.exec(output) ?? expect.unreachable(output);
    const { digest } = await stacks.cloud.json(`plan ${flags}`);
    await stacks.runFlat(`apply --confirm ${digest}`);
    expect(readersOf(stacks) ?? []).not.toContain('ann');
  });
});

it('a role stays while a deferred stack has yet to add its member to the group that has the role', async () => {
  const stacks = await twoStacks();
  const listed = 'stacks: { old: { playbooks: [old.yaml] }, new: { playbooks: [new.yaml], needs: [old] } }';
  stacks.cloud.writeText('infra.yaml', listed);
  const grant = (step: string, member: string) =>
    google(step, 'iam.bindings.ensure', { resource: 'projects/acme-dev', role, member });
  const group = google('devs', 'cloudidentity.groups.ensure', {
    parent: 'customers/C01234567',
    groupKey: { id: 'devs@acme.example' },
    labels: { 'cloudidentity.googleapis.com/groups.discussion_forum': '' },
  });
  stacks.writeWorkflow([grant('ann', `user:${ANN}`), grant('bo', `user:${BO}`)], {}, 'old.yaml');
  await stacks.confirmFlat('apply --all');

  const outputs = { group: '{{ steps.devs.resource.name }}' };
  stacks.writeWorkflow([group, grant('team', 'group:devs@acme.example')], { outputs }, 'old.yaml');
  const joins = { parent: '{{ needs.old.outputs.group }}', preferredMemberKey: { id: ANN } };
  const late = topicNamed('late', "t{{ needs.old.outputs.group | split('/') | last }}");
  stacks.writeWorkflow([google('ann', 'cloudidentity.groups.memberships.ensure', joins), late], {}, 'new.yaml');
  const holders = () => JSON.stringify(stacks.cloud.state.policies).match(/(?<="user:)(ann|bo)/g);
  await stacks.confirmFlat('apply --all --prune', 2);
  expect(holders()).toEqual(['ann']);
  await stacks.confirmFlat('apply --all --prune');
  expect(holders()).toBeNull();
});

it('the hint of a delete step that a failed step holds keeps --reconcile', async () => {
  const stacks = await twoStacks();
  await stacks.confirmFlat('apply --stack old');
  const removal = google('gone', 'pubsub.topics.delete', { name: 'projects/acme-dev/topics/old' });
  stacks.writeWorkflow([topicNamed('next', 'next'), removal], {}, 'old.yaml');
  refuse(stacks, 'PUT', '/topics/');
  const output = await stacks.confirmFlat('apply --stack old --reconcile enforce', 6);
  expect(output).toMatch(/plan this removal alone: `infra plan [^`]*--target gone --reconcile enforce/);
});
