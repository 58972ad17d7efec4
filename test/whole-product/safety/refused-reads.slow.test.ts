// Refuses each distinct read of each command that reports, in each way that Google refuses a caller.
import { expect, it } from 'vitest';
import { ACCOUNT, type Cloud, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { group, member } from '../../support/scenes/groups.ts';

const SHOP = 'projects/acme-shop';
const NETWORK = `${SHOP}/global/networks/main`;
const ANN = 'user:ann@acme.example';
const APIS = ['compute', 'pubsub', 'secretmanager', 'servicenetworking', 'sqladmin', 'storage'];

const STEPS = [
  google('team', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'team' }),
  google('project', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-shop', parent: ORG }),
  google('billing', 'cloudbilling.projects.link', { project_id: 'acme-shop', billing_account: ACCOUNT }),
  google('api', 'serviceusage.services.enable', { project_id: 'acme-shop', service: 'pubsub.googleapis.com' }),
  google('viewer', 'cloudresourcemanager.projects.iam.ensure_binding', {
    project_id: 'acme-shop',
    role: 'roles/viewer',
    member: ANN,
  }),
  google('topic', 'pubsub.topics.ensure', { name: `${SHOP}/topics/orders` }),
  google('files', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop', location: 'US' }),
  google('reader', 'iam.bindings.ensure', {
    resource: 'gs://acme-files',
    role: 'roles/storage.objectViewer',
    member: ANN,
  }),
  google('account', 'iam.serviceAccounts.ensure', { project: 'acme-shop', account_id: 'worker' }),
  google('secret', 'secretmanager.secrets.ensure', { name: `${SHOP}/secrets/key`, replication: { automatic: {} } }),
  google('password', 'secretmanager.secrets.versions.ensure', { secret: `${SHOP}/secrets/key`, generate: {} }),
  group('admins', { authoritative: true }),
  member('ann', 'admins'),
  google('network', 'compute.networks.ensure', { name: NETWORK, autoCreateSubnetworks: false }),
  google('range', 'compute.addresses.ensure', {
    name: `${SHOP}/global/addresses/services`,
    purpose: 'VPC_PEERING',
    addressType: 'INTERNAL',
    prefixLength: 16,
    network: NETWORK,
  }),
  google('connection', 'servicenetworking.services.connections.ensure', {
    network: NETWORK,
    reservedPeeringRanges: ['{{ steps.range.resource.name }}'],
  }),
  google('db', 'sqladmin.instances.ensure', {
    name: `${SHOP}/instances/main`,
    region: 'europe-west1',
    databaseVersion: 'POSTGRES_16',
    settings: { tier: 'db-custom-1-3840' },
  }),
  google('orders', 'sqladmin.instances.databases.ensure', { name: `${SHOP}/instances/main/databases/orders` }),
];

/** A stack, with a topic and a grant that somebody has added by hand. */
const openShop = rewinding(async () => {
  const services = APIS.map((name) => `${name}.googleapis.com`);
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: 'acme-shop', parent: ORG, services }] } });
  await applySteps(cloud, STEPS);
  await cloud.outOfBand('PUT', `/v1/${SHOP}/topics/stray`, {}, 'pubsub');
  const policy = { bindings: [{ role: 'roles/pubsub.admin', members: [ANN] }] };
  await cloud.outOfBand('POST', `/v1/${SHOP}/topics/orders:setIamPolicy`, { policy }, 'pubsub');
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  // A run that fails leaves requests in flight, so only the runs before the first refusal can be recorded.
  const undisturbed = new Map<string, Awaited<ReturnType<typeof play>>>();
  for (const line of Object.keys(COMMANDS)) undisturbed.set(line, await play(cloud, line));
  return { cloud, undisturbed };
});

function refusal(status: number, reason: string, metadata: object = {}) {
  const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason, domain: 'googleapis.com', metadata }];
  return { kind: 'respond', status, body: { error: { code: status, message: 'Refused.', details } } } as const;
}

/** The older form, in which only the words tell the cause. */
function refusalInWords(words: string) {
  const error = { code: 403, message: `Refused. ${words}`, errors: [{ domain: 'global', reason: 'forbidden' }] };
  return { kind: 'respond', status: 403, body: { error } } as const;
}

const ELSEWHERE = { consumer: 'projects/987654321' };
/** Google gives the same answer for a resource that does not exist, so a plan may create it, with a word on that. */
const NO_PERMISSION = 'a missing permission';
const WAYS = Object.entries({
  'an API that is off in the quota project': refusal(403, 'SERVICE_DISABLED', ELSEWHERE),
  'no quota project': refusal(403, 'SERVICE_DISABLED', { consumer: 'projects/764086051850' }),
  'a forbidden quota project': refusal(403, 'USER_PROJECT_DENIED', ELSEWHERE),
  'a forbidden quota project, in words': refusalInWords('Ann does not have serviceusage.services.use access.'),
  'a deleted quota project': refusal(403, 'CONSUMER_INVALID', ELSEWHERE),
  'a quota project without billing': refusal(403, 'BILLING_DISABLED', ELSEWHERE),
  'an expired token': refusal(401, 'ACCESS_TOKEN_EXPIRED'),
  'a missing scope': refusal(403, 'ACCESS_TOKEN_SCOPE_INSUFFICIENT'),
  'a perimeter': refusal(403, 'SECURITY_POLICY_VIOLATED'),
  'a quota of zero': refusal(429, 'RATE_LIMIT_EXCEEDED', { quota_limit_value: '0' }),
  [NO_PERMISSION]: refusal(403, 'IAM_PERMISSION_DENIED'),
});

type Rows = readonly Readonly<Record<string, string>>[];
type Report = Readonly<Record<string, Rows | undefined>>;

/** Each row of a report's list that states something, as its values of `keys`. */
function stated(list: string, ...keys: readonly string[]) {
  return (report: Report) =>
    (report[list] ?? [])
      .map((row) => keys.map((key) => row[key]).join(' '))
      .filter((claim) => !/ (blocked|unknown|unchecked|warn|fail|skipped)$/.test(claim));
}

const grants = stated('grants', 'resource', 'role', 'member');
const actions = ({ playbook }: Report) => String(playbook ?? '').match(/action: \S+/g) ?? [];
const READER = '--credential reader --endpoint URL';

const COMMANDS: Readonly<Record<string, (report: Report) => readonly string[]>> = {
  'plan playbook.yaml --no-save': stated('steps', 'address', 'change'),
  'drift playbook.yaml --grants --who': (report) => [...stated('resources', 'urn', 'drift')(report), ...grants(report)],
  'orphans playbook.yaml --grants --unmanaged --who': (report) => [
    ...stated('orphans', 'urn')(report),
    ...grants(report),
  ],
  [`inventory --from ${ORG} ${READER}`]: stated('resources', 'kind', 'id'),
  [`import --no-short --from ${SHOP} ${READER}`]: actions,
  [`import --no-short --from ${SHOP} --kind all ${READER}`]: actions,
  [`why ${ANN} playbook.yaml --grants`]: stated('roles', 'resource', 'role'),
  [`doctor --provider google --from ${SHOP} ${READER}`]: stated('checks', 'name', 'status'),
};

async function play(cloud: Cloud, line: string) {
  cloud.resetRequests();
  const { code, stdout } = await cloud.run([...line.replace('URL', cloud.emulator.url).split(' '), '--format', 'json']);
  const report: Report = JSON.parse(stdout);
  const blocked = stdout.includes('"change": "blocked"');
  const doubts = JSON.stringify([report['not_checked'], report['not_searched'], blocked]);
  return { code, stdout, report, doubts, reads: new Set(cloud.requests) };
}

function casesFor(reads: ReadonlySet<string>) {
  return [...reads].sort().flatMap((read) => WAYS.map(([way, action]) => ({ read, way, action })));
}

/** A refusal of these reads may go unnamed, as long as the run loses no claim by it. */
const SPARE_READS: Readonly<Record<string, string>> = {
  'GET /v3/projects': 'Each project is then read by itself.',
  [`GET /v3/${SHOP}`]: "If the caller's project can't use that API, a search learns the number from Service Usage.",
  [`GET /v1/${ACCOUNT}`]: "Few may read it, and the project's own link says whether billing works.",
};

/** The asset search lacks databases, but the lists that stand in for a refused search have them. */
const FOUND_BY_LISTS = 'action: google.sqladmin.instances.databases.ensure';

it.for(Object.entries(COMMANDS))(
  '%s claims no more than it has read',
  { timeout: 1_800_000 },
  async ([line, claimsIn], { annotate }) => {
    const { cloud, undisturbed } = await openShop();
    const whole = undisturbed.get(line) ?? expect.unreachable();
    const truths = new Set(claimsIn(whole.report));
    expect(truths.size, whole.stdout).toBeGreaterThan(0);
    if (line.includes('--kind all')) truths.add(FOUND_BY_LISTS);
    const problems: string[] = [];
    const cases = casesFor(whole.reads);
    await annotate(`${cases.length} cases of ${whole.reads.size} reads`);
    for (const { read, way, action } of cases) {
      const [method = '', path = ''] = read.split(' ');
      cloud.emulator.clearFaults();
      cloud.emulator.addFault({ method, path: `^${path.replace(/[.*+?()[\]]/g, '\\$&')}(\\?|$)`, action });
      const run = await play(cloud, line);
      const claims = claimsIn(run.report);
      const problem = (what: string) => problems.push(`${read}, ${way}: ${what}`);

      const mayBeAbsent = way === NO_PERMISSION && run.stdout.includes('NOT_VISIBLE');
      for (const claim of claims) if (!truths.has(claim) && !mayBeAbsent) problem(`it claims ${claim}`);

      const isNamed = run.stdout.includes('Refused.') || run.stdout.includes('NOT_VISIBLE') || run.code === 4;
      const hasLost = claims.length < claimsIn(whole.report).length;
      if (!isNamed && (hasLost || !(read in SPARE_READS))) problem('it does not name the refusal');

      const isPartial = run.code === 0 || run.code === 2;
      if (hasLost && isPartial && run.doubts === whole.doubts && !line.startsWith('doctor')) problem('it names no gap');
    }
    expect(problems).toEqual([]);
  },
);
