// Two kinds whose ids can collide get the same plans with equal names as with different ones.
import { expect, it } from 'vitest';
import { BARE } from '../../providers/yandex/support/postgresql.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';
import { byHand } from '../../support/scenes/watching.ts';
import { declareServices, openServices, type Steps } from '../../support/yandex-services/steps.ts';

type Step = ReturnType<typeof google>;

interface Sample {
  readonly kind: string;
  readonly collection: string;
  readonly fields: object;
  /** The kind and the end of the name of a resource inside. */
  readonly inner?: readonly [string, string];
  readonly role?: string;
  /** How a program names the resource `shared`. */
  readonly address?: string;
}

const REGION = 'locations/europe-west1';
const JOBS: readonly Sample[] = [
  {
    kind: 'run.jobs',
    collection: `${REGION}/jobs`,
    fields: { template: { template: { containers: [{ image: 'acme/job' }] } } },
    role: 'roles/run.invoker',
    address: `https://run.googleapis.com/v2/${PROJECT}/${REGION}/jobs/shared:run`,
  },
  {
    kind: 'cloudscheduler.jobs',
    collection: `${REGION}/jobs`,
    fields: { schedule: '0 3 * * *', httpTarget: { uri: 'https://acme.example/start' } },
  },
];
const INSTANCES: readonly Sample[] = [
  {
    kind: 'sqladmin.instances',
    collection: 'instances',
    fields: {
      region: 'europe-west1',
      databaseVersion: 'POSTGRES_16',
      settings: { edition: 'ENTERPRISE', tier: 'db-custom-1-3840' },
    },
    inner: ['databases', 'orders'],
    address: 'acme-logs:europe-west1:shared',
  },
  {
    kind: 'spanner.instances',
    collection: 'instances',
    fields: { config: `${PROJECT}/instanceConfigs/regional-europe-west1`, displayName: 'Ledger', nodeCount: 1 },
    inner: ['databases', 'orders'],
    role: 'roles/spanner.viewer',
  },
];
const PAIRS = [JOBS, INSTANCES].flatMap((all) =>
  all.flatMap((going) => all.flatMap((staying) => (staying === going ? [] : { going, staying }))),
);

function stepsOf(step: string, { kind, collection, fields, inner, role }: Sample, id: string, protect: boolean) {
  const name = `${PROJECT}/${collection}/${id}`;
  const resource = `//${kind.split('.')[0]}.googleapis.com/${name}`;
  const outer = google(step, `${kind}.ensure`, { name, ...fields }, { protect });
  const contents = [
    ...(inner
      ? [google(`${step}_inner`, `${kind}.${inner[0]}.ensure`, { name: [name, ...inner].join('/') }, { protect })]
      : []),
    ...(role
      ? [google(`${step}_grant`, 'iam.bindings.ensure', { resource, role, member: 'user:ada@example.com' })]
      : []),
  ];
  return {
    outer,
    all: [outer, ...contents],
    deletion: google(step, `${kind}.delete`, { name }),
    read: google(`${step}_read`, `${kind}.describe`, { name }),
  };
}

function userOf({ address = 'none' }: Sample): Step {
  const containers = [{ image: 'acme/app', env: [{ name: 'TARGET', value: address }] }];
  return google('app', 'run.services.ensure', { name: `${PROJECT}/${REGION}/services/app`, template: { containers } });
}

async function plansOf(pair: (typeof PAIRS)[number], id: string) {
  const [going, staying] = [stepsOf('going', pair.going, id, false), stepsOf('staying', pair.staying, 'shared', true)];
  const cloud = await openProjectWith([...staying.all, ...going.all]);
  const edits: Record<string, readonly Step[]> = {
    unchanged: [...staying.all, ...going.all],
    removed: staying.all,
    emptied: [...staying.all, going.outer],
    deleted: [...staying.all, going.deletion],
    besideUser: [...staying.all, userOf(pair.staying)],
    besideRead: [...staying.all, staying.read],
    bothRemoved: [google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/other` })],
  };
  const plans: Record<string, unknown> = {};
  for (const [edit, steps] of Object.entries(edits)) {
    cloud.declare(steps);
    const { plan } = await cloud.plan('--prune');
    const shown = plan.steps.map(({ address, change, held, depends_on, diagnostics }) => [
      address,
      change,
      held,
      depends_on,
      diagnostics.map(({ detail }) => detail),
    ]);
    plans[edit] = shown.map((step) => JSON.stringify(step).replaceAll(id, 'shared'));
  }
  return plans;
}

it.each(PAIRS)('$going.kind is planned alike beside $staying.kind of its name', async (pair) => {
  const apart = await plansOf(pair, 'shared-not');
  expect(apart['removed']).toContainEqual(expect.stringContaining('"delete",null'));
  expect(await plansOf(pair, 'shared')).toEqual(apart);
});

it("a hand-made schedule stays found, although it has the id of the stack's job", async () => {
  const [job, schedule] = JOBS.map(({ kind, collection, fields }) => ({
    kind,
    input: { name: `${PROJECT}/${collection}/shared`, ...fields },
  }));
  const ours = google('job', `${job?.kind}.ensure`, { ...job?.input });
  const cloud = await openProjectWith([ours]);
  await byHand(cloud, 'ann', `POST cloudscheduler v1/${PROJECT}/${REGION}/jobs`, { ...schedule?.input });
  cloud.declare([ours, google('schedule', `${schedule?.kind}.ensure`, { ...schedule?.input })]);
  await cloud.applied();
  expect((await cloud.json('destroy playbook.yaml')).steps).toMatchObject([
    { address: 'job', change: 'delete', held: null },
    { address: 'schedule', held: 'found as declared, not made by this stack' },
  ]);
});

it.each(['shop', 'other'])(
  'a Yandex database shop keeps its owner, although the plan deletes the user %s',
  async (name) => {
    const database: Steps = { db: ['postgresql.database', { cluster_dependency: 'pg', name: 'shop', owner: 'app' }] };
    const cloud = await openServices({
      ...BARE,
      ...database,
      user: ['postgresql.user', { cluster_dependency: 'pg', name }],
    });
    const action = 'yandex.postgresql.user.delete';
    declareServices(cloud, {
      ...BARE,
      ...database,
      user: ['postgresql.user', {}, { action }],
      owner: ['postgresql.user', {}, { action, depends_on: ['user'] }],
    });
    const { plan } = await cloud.plan();
    expect(Object.fromEntries(plan.steps.map(({ address, change }) => [address, change]))).toMatchObject({
      user: 'delete',
      owner: 'blocked',
    });
  },
);

it('deletes nothing if a step moves to the other name of its resource', async () => {
  const cluster = (place: string) =>
    google(
      'cluster',
      'container.clusters.ensure',
      { name: `${PROJECT}/${place}/europe-west1-b/clusters/apps`, initialNodeCount: 1 },
      { protect: false },
    );
  const cloud = await openProjectWith([cluster('zones')]);
  cloud.declare([cluster('locations')]);
  expect((await cloud.plan('--prune')).plan.steps.map(({ change }) => change)).toEqual(['none']);
});
