// The files of a commit.
import {
  type Commit,
  HELPER_ROLE,
  halvesOf,
  ITEMS,
  type Item,
  type Layout,
  labelOf,
  MODULE_USERS,
  memberOf,
  NAMES,
  needsOf,
  PAIRS,
  PROJECT,
  REGION,
  ROLE,
  releaseOf,
  STACKS,
  type Stack,
} from './repository.ts';

export const ENDPOINT = 'http://127.0.0.1:1';
export const BUCKET = 'acme-files';
export const PIPELINE = 'pipeline.yml';
const [MODULE, ARCHIVE, PAGE] = ['queue.yaml', 'app.txt', 'page.txt'];
const FEED = `projects/${PROJECT}/subscriptions/${NAMES.feed}`;

const step = (name: string, action: string, input: string, keys = '') =>
  `  - { step: ${name}, ${keys}action: google.${action}, input: { ${input} } }`;
const topic = (name: string, id: string, release: string, keys = '', fields = '') =>
  step(name, 'pubsub.topics.ensure', `name: "${id}", ${fields}labels: { release: "${release}" }`, keys);
const grant = (name: string, resource: string, member: string, role = ROLE) =>
  step(name, 'iam.bindings.ensure', `resource: "${resource}", role: ${role}, member: "${member}"`);
const upload = (name: string, id: string, file: string, keys = '') =>
  step(name, 'storage.buckets.objects.ensure', `bucket: ${BUCKET}, name: "${id}", file: ${file}`, keys);

function stepOf(commit: Commit, item: Item): string {
  if (item !== 'oncall') return topic(item, item, releaseOf(commit, item));
  return grant(item, `projects/${PROJECT}`, memberOf(commit));
}

function stepsOfPairs(commit: Commit): readonly string[] {
  const { word, login, successor, predecessor, role, grant: granted } = halvesOf(commit);
  const { rotation, succession, narrowing } = PAIRS;
  const database = `region: ${REGION}, databaseVersion: POSTGRES_16, settings: { edition: ENTERPRISE, tier: db-custom-1-3840 }`;
  const permissions = ['pubsub.topics.get', ...(role === 'wide' ? ['pubsub.topics.setIamPolicy'] : [])];
  const revision = (release: string) => `revision: ${release}, `;
  return [
    step('secret', 'secretmanager.secrets.ensure', `name: ${rotation[0]}, replication: { automatic: {} }`),
    step(
      'word',
      'secretmanager.secrets.versions.ensure',
      `secret: ${rotation[0]}, data: "{{ env.WORD }}"`,
      revision(word),
    ),
    step('db', 'sqladmin.instances.ensure', `name: db, ${database}`),
    step(
      'login',
      'sqladmin.instances.users.ensure',
      `instance: db, name: ${rotation[1]}, password: "{{ env.LOGIN }}"`,
      revision(login),
    ),
    ...(successor ? [topic('successor', succession[0], successor)] : []),
    ...(predecessor ? [topic('predecessor', succession[1], predecessor)] : []),
    step('role', 'iam.roles.ensure', `name: ${HELPER_ROLE}, title: ${role}, includedPermissions: [${permissions}]`),
    ...(granted ? [grant('helper', `projects/${PROJECT}`, narrowing[1], granted)] : []),
  ];
}

/** Each revision has its own password. */
export function passwordsOf(commit: Commit) {
  const { word, login } = halvesOf(commit);
  return { WORD: `made-up-${word}`, LOGIN: `made-up-${login}` };
}

/** The steps and outputs that only some starts have. The names are written out, so that no edit changes an output. */
function partsOf(commit: Commit, stack: Stack) {
  const filter = `'attributes.release = "${releaseOf(commit, 'feed')}"'`;
  const feed = `name: ${NAMES.feed}, topic: projects/${PROJECT}/topics/net-base, filter: ${filter}`;
  const source = `{ storageSource: { bucket: ${BUCKET}, object: "{{ needs.net.outputs.archive }}" } }`;
  const app = `name: projects/${PROJECT}/locations/${REGION}/functions/${NAMES.function}, buildConfig: { runtime: nodejs22, entryPoint: main, source: ${source} }`;
  const regions = `messageStoragePolicy: { allowedPersistenceRegions: [${REGION}] }, `;
  const inEachRegion = 'loop: { in: "{{ needs.net.outputs.regions }}", iterator: region }, ';
  const parts: readonly { has: keyof Commit; output?: string; steps: Partial<Record<Stack, readonly string[]>> }[] = [
    {
      has: 'has feed',
      output: `feed: "//pubsub.googleapis.com/${FEED}"`,
      steps: {
        net: [step('feed', 'pubsub.subscriptions.ensure', feed, 'replace: true, ')],
        cart: [grant('may_read', '{{ needs.net.outputs.feed }}', NAMES.grant)],
      },
    },
    {
      has: 'has archive',
      output: `archive: ${NAMES.archive}`,
      steps: {
        net: [upload('archive', NAMES.archive, ARCHIVE)],
        pay: [step('app', 'cloudfunctions.functions.ensure', app)],
      },
    },
    {
      has: 'has page',
      output: 'regions: "{{ steps.regions.resource.messageStoragePolicy.allowedPersistenceRegions }}"',
      steps: {
        net: [topic('regions', NAMES.regions, 'v0', '', regions)],
        pay: [upload('page', 'pay-{{ iter.region }}', PAGE, inEachRegion)],
      },
    },
    {
      has: 'has mirror',
      steps: {
        cart: [
          step('seen', 'pubsub.topics.describe', 'name: net-base'),
          topic('mirror', NAMES.mirror, '{{ steps.seen.resource.labels.release }}'),
        ],
      },
    },
    { has: 'has pairs', steps: { pay: stepsOfPairs(commit) } },
    { has: 'has vault', steps: { cart: [topic('vault', NAMES.vault, 'v0', 'protect: true, ')] } },
  ];
  const present = parts.filter(({ has }) => commit[has]);
  return {
    outputs: stack === 'net' ? present.flatMap(({ output }) => output ?? []) : [],
    steps: present.flatMap(({ steps }) => steps[stack] ?? []),
  };
}

function playbookOf(commit: Commit, stack: Stack): readonly string[] {
  const [label, { outputs, steps }] = [labelOf(commit, stack), partsOf(commit, stack)];
  const protect = stack === 'net' && commit['has protection'] ? 'protect: true, ' : '';
  return [
    'apiVersion: infra/v1',
    `metadata: { name: ${stack} }`,
    `defaults: { project: ${PROJECT}, reconcile: enforce, endpoint: "${ENDPOINT}", auth: { type: bearer, token_env: INFRA_TOKEN } }`,
    `outputs: { ${[`release: ${releaseOf(commit, stack)}`, ...outputs].join(', ')} }`,
    'workflow:',
    ...(MODULE_USERS.includes(stack) ? [`  - { step: queue, use: ./${MODULE} }`] : []),
    ...(label === undefined ? [] : [topic('base', `${stack}-base`, label, protect)]),
    ...ITEMS.flatMap((item) => (commit[`stack of ${item}`] === stack ? stepOf(commit, item) : [])),
    ...needsOf(commit, stack).map((needed) =>
      topic(`reads_${needed}`, `${stack}-reads-${needed}`, `{{ needs.${needed}.outputs.release }}`),
    ),
    ...steps,
  ];
}

const entryOf = (commit: Commit, stack: Stack) =>
  `  ${stack}: { playbooks: [${stack}.yaml], needs: [${needsOf(commit, stack)}] }`;

function configOf(commit: Commit, layout: Layout, isExclusive: boolean): readonly string[] {
  const names = Object.keys(layout);
  return [
    `exclusive: ${isExclusive}`,
    'environments:',
    ...names.map((name, at) => `  ${name}: { stacks: [${layout[name]}], after: [${names.slice(0, at)}] }`),
    'stacks:',
    ...STACKS.map((stack) => entryOf(commit, stack)),
  ];
}

export function filesOf(commit: Commit, layout: Layout, isExclusive = true): ReadonlyMap<string, string> {
  const queue = topic('topic', '{{ infra.stack }}-queue', releaseOf(commit, 'module'));
  const files = {
    'infra.yaml': configOf(commit, layout, isExclusive),
    [PIPELINE]: [`release: ${releaseOf(commit, 'pipeline')}`],
    [MODULE]: ['apiVersion: infra/v1', 'metadata: { name: queue }', 'workflow:', queue],
    ...Object.fromEntries(STACKS.map((stack) => [`${stack}.yaml`, playbookOf(commit, stack)])),
  };
  const commented = Object.entries(files).map(
    ([path, lines]) => [path, [...lines, `# ${commit[`comment in ${path}`] ?? ''}\n`].join('\n')] as const,
  );
  return new Map([...commented, [ARCHIVE, releaseOf(commit, 'archive')], [PAGE, releaseOf(commit, 'page')]]);
}

/** The stacks whose own files or settings differ. The pipeline is not among those. */
export function editedStacks(before: Commit, after: Commit, layout: Layout): readonly Stack[] {
  const [old, current] = [filesOf(before, layout), filesOf(after, layout)];
  const ownFiles = (stack: Stack) => [
    `${stack}.yaml`,
    ...(MODULE_USERS.includes(stack) ? [MODULE] : []),
    ...(stack === 'net' && after['has archive'] ? [ARCHIVE] : []),
    ...(stack === 'pay' && after['has page'] ? [PAGE] : []),
  ];
  return STACKS.filter((stack) => ownFiles(stack).some((file) => old.get(file) !== current.get(file)));
}

export function editsPipeline(before: Commit, after: Commit): boolean {
  const keys = ['release of pipeline', `comment in ${PIPELINE}`] as const;
  return keys.some((key) => before[key] !== after[key]);
}
