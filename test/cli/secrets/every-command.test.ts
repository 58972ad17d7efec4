// One project has a canary from each source of a hidden value, and each command runs on it in each of its formats.
// The commands and formats come from the program's own tables, so a new command joins by itself.
import { describe, expect, it } from 'vitest';
import { formatsOf } from '../../../src/cli/formats.ts';
import { VERBS } from '../../../src/cli/program.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN } from '../../support/ci/forge.ts';
import { type Cloud, expectExit, TOKEN } from '../../support/e2e/cloud.ts';
import * as keys from '../../support/e2e/keys.ts';
import { google, yamlText } from '../../support/e2e/playbooks.ts';
import { openProject, PROJECT } from '../../support/e2e/resources.ts';
import { filesBelow, leaksOf } from '../../support/safety/canary.ts';
import { rewinding } from '../shared-set-up.ts';
import { container, SERVICE, SERVICE_URN, service } from './support.ts';

const SOURCES = {
  variableByName: 'Zq7variableByNameX91',
  variableByFilter: 'Zq7variableByFilterX92',
  setFlag: 'Zq7theSetFlagValueX93',
  versionPayload: 'Zq7versionPayloadX94',
  changedSecret: 'Zq7changedSecretX95',
  liveVariable: 'Zq7liveVariableX96',
  liveArgument: 'Zq7liveArgumentX97',
  liveBody: 'Zq7liveRequestBodyX98',
  liveHeader: 'Zq7liveHeaderValueX99',
  livePassword: 'Zq7livePasswordInUrlX90',
  describedVariable: 'Zq7describedVariableX81',
  describedSecret: 'Zq7describedSecretX82',
  token: TOKEN,
};

const ENV = { DB_PASSWORD: SOURCES.variableByName, PLAIN: SOURCES.variableByFilter, KEPT: SOURCES.versionPayload };
const JOB = `${PROJECT}/locations/europe-west1/jobs/report`;
const TARGET = { uri: 'https://shop.example/report', httpMethod: 'POST' };
const BOOK = ['playbook.yaml', '--set', `api_token=${SOURCES.setFlag}`];
const READER = ['--from', PROJECT, '--credential', 'reader', '--endpoint', '<endpoint>'];

type Line = readonly string[];

/**
 * A command without an entry is run on the playbook. A line that ends in `--confirm` gets the digest of its plan.
 * A string says why a command has no line.
 */
const LINES: Readonly<Record<string, readonly Line[] | string>> = {
  demo: 'It runs a playbook of its own, in a folder and on an emulator of its own.',
  init: [['--project', 'acme-shop', '--yes']],
  import: [
    [...READER, '--unmanaged'],
    [...READER, '--kind', 'cloudscheduler.jobs'],
  ],
  inventory: [[...READER, '--kind', 'run.services', '--kind', 'cloudscheduler.jobs']],
  plan: [BOOK, [...BOOK, '--revert', '--prune'], [...BOOK, '--offline'], [...BOOK, '--record', 'recording.json']],
  apply: [[...BOOK, '--revert', '--confirm']],
  output: [BOOK, [...BOOK, 'json']],
  destroy: [[...BOOK, '--confirm']],
  ci: [
    ['plan', '--', ...BOOK, '--revert'],
    ['drift', '--', ...BOOK],
  ],
  adopt: [
    [...BOOK, '--confirm'],
    [...BOOK, '--write'],
  ],
  forget: [[SERVICE_URN, '--endpoint', '<endpoint>', '--confirm']],
  why: [[SERVICE_URN]],
  log: [['show'], ['verify'], ['owned', '--endpoint', '<endpoint>'], ['copy', '.infra/eventlog.jsonl', 'copy.jsonl']],
  explain: [['SECRET_MISPLACED']],
  fmt: [['playbook.yaml']],
  console: [[...BOOK, 'workload', 'env.DB_PASSWORD', 'steps.payload.value']],
  schema: [['config']],
  completion: [['bash']],
  emulator: [['reset']],
  doctor: [['--provider', 'google', '--credential', 'reader', '--endpoint', '<endpoint>']],
  unlock: [['0123456789ab']],
};

/** The last words of the lines that end in an error. Any other line must do its work, or it would prove nothing. */
const REFUSED = ['json', '0123456789ab'];

/** The exceptions that docs/reference/secrets.md names: the lines of `exec` are results, and an import declares. */
function shownBy(verb: string, line: Line): readonly string[] {
  if (verb === 'exec') return [SOURCES.describedVariable];
  return verb === 'import' && !line.includes('--unmanaged') ? [SOURCES.liveHeader] : [];
}

const VARIABLES = {
  DB_PASSWORD: '{{ env.DB_PASSWORD }}',
  COMPUTED: 'x-{{ env.DB_PASSWORD | b64encode }}',
  MARKED: '{{ env.PLAIN | secret }}',
  GIVEN: '{{ workload.api_token }}',
  STORED: '{{ steps.payload.value }}',
};

function writePlaybook(cloud: Cloud): void {
  const workflow = [
    google('store', 'secretmanager.secrets.ensure', { name: `${PROJECT}/secrets/db`, replication: { automatic: {} } }),
    google('payload', 'secretmanager.secrets.versions.ensure', {
      secret: `${PROJECT}/secrets/db`,
      data: '{{ env.KEPT }}',
    }),
    { ...service(VARIABLES), desc: 'uses {{ env.DB_PASSWORD }}' },
    google('report', 'cloudscheduler.jobs.ensure', { name: JOB, schedule: '0 3 * * *', httpTarget: TARGET }),
    ...keys.storedKey(1),
    google('old', 'run.services.describe', { name: `${SERVICE}-old` }),
  ];
  const outputs = {
    described: '{{ steps.old.resource }}',
    json: '{{ steps.old.resource | tojson }}',
    own: '{{ steps.web.resource }}',
    job: '{{ steps.report.resource | tojson }}',
    payload: '{{ steps.payload.value }}',
    variable: '{{ env.DB_PASSWORD }}',
  };
  const defaults = { ...cloud.defaults, stack: 'prod', poll: { interval_ms: 1 } };
  cloud.writeText(
    'playbook.yaml',
    yamlText({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow, outputs }),
  );
}

async function changeByHand(cloud: Cloud): Promise<void> {
  const variables = { DB_PASSWORD: SOURCES.changedSecret, UPSTREAM: SOURCES.liveVariable };
  const containers = [container(variables, { args: [`--upstream=${SOURCES.liveArgument}`] })];
  const description = `postgres://app:${SOURCES.livePassword}@db`;
  await cloud.outOfBand('PATCH', `/v2/${SERVICE}`, { description, template: { containers } }, 'run');
  const body = Buffer.from(SOURCES.liveBody).toString('base64');
  const httpTarget = { ...TARGET, body, headers: { 'X-Upstream': SOURCES.liveHeader } };
  await cloud.outOfBand('PATCH', `/v1/${JOB}?updateMask=httpTarget`, { httpTarget }, 'cloudscheduler');
}

async function digestOf(cloud: Cloud, verb: string, line: Line): Promise<string> {
  const argv = [verb === 'apply' ? 'plan' : verb, ...line.filter((word) => word !== '--confirm'), '--format', 'json'];
  const { stdout } = await cloud.run(argv, ENV);
  expect(JSON.parse(stdout).digest, stdout).toBeTypeOf('string');
  return JSON.parse(stdout).digest;
}

async function openWithCanaries(): Promise<Cloud> {
  const cloud = await openProject();
  const reader = '{ reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }';
  cloud.writeText('.config/infra/config.yaml', `expose_env: [${Object.keys(ENV)}]\ncredentials: ${reader}\n`);
  const containers = [container({ UPSTREAM: SOURCES.describedVariable, DB_PASSWORD: SOURCES.describedSecret })];
  await cloud.outOfBand(
    'POST',
    `/v2/${SERVICE.replace(/\/web$/, '')}?serviceId=web-old`,
    { template: { containers } },
    'run',
  );
  writePlaybook(cloud);
  expectExit(await cloud.run(['apply', ...BOOK, '--confirm', await digestOf(cloud, 'apply', BOOK)], ENV), 0);
  const sent = JSON.stringify(await cloud.outOfBand('GET', `/v2/${SERVICE}`, undefined, 'run'));
  for (const canary of [...Object.values(ENV), SOURCES.setFlag]) expect(sent).toContain(canary);
  await changeByHand(cloud);
  return cloud;
}

/** The key file that the emulator has issued, as the secret stores it. */
function keySecretIn(cloud: Cloud): string {
  const issued = keys.payloads(cloud).find((payload) => payload !== SOURCES.versionPayload) ?? '';
  expect(Buffer.from(issued, 'base64').toString()).toContain('private_key');
  return issued;
}

/** A forge for `infra ci`, and the variables of the job that runs the line. */
async function openJob([command]: Line) {
  const forge = await new FakeForge('github').start();
  const pull = forge.open();
  const event: CiEvent = command === 'drift' ? { name: 'schedule' } : { name: 'pull_request', pull };
  return { env: { ...forge.variables(event), GITHUB_TOKEN: FORGE_TOKEN }, posts: () => [pull.comments, forge.issues] };
}

/** The flags of the fewest runs that give all of a command's formats. */
async function formatFlags([verb, , load]: (typeof VERBS)[number]): Promise<readonly Line[]> {
  const { flags } = (await load()).command;
  const flag = (key: string) =>
    flags.find((one) => (typeof one === 'string' ? one === key : one.syntax.includes(`--${key}`)));
  const loud = flag('verbose') === undefined ? [] : ['-v'];
  const format = flag('format');
  if (typeof format !== 'object') return [loud];
  const formats = format.choices ?? formatsOf(verb).filter((one) => format.help.includes(one));
  expect(formats).not.toEqual([]);
  if (flag('out') === undefined || ['exec', 'import'].includes(verb))
    return formats.map((one) => [...loud, '--format', one]);
  return [[...loud, ...formats.flatMap((one) => ['--out', `${one}=report.${one}`])]];
}

it('has lines only for commands, and one for each subcommand of log', async () => {
  expect(VERBS.map(([verb]) => verb)).toEqual(expect.arrayContaining(Object.keys(LINES)));
  const log = await VERBS.find(([verb]) => verb === 'log')?.[2]();
  const covered = [LINES['log'] ?? []].flat().map((line) => line[0]);
  expect(covered).toEqual(log?.command.operands[0]?.[0].match(/\w+/g));
});

describe('no canary is printed or stored by', () => {
  const withCanaries = rewinding(openWithCanaries);

  it.each(VERBS.filter(([verb]) => typeof LINES[verb] !== 'string'))('%s', async (...entry) => {
    const [verb] = entry;
    for (const written of (LINES[verb] ?? [BOOK]) as readonly Line[])
      for (const flags of await formatFlags(entry)) {
        const cloud = await withCanaries();
        const issued = keySecretIn(cloud);
        const line = written.map((word) => (word === '<endpoint>' ? cloud.emulator.url : word));
        const digest = line.at(-1) === '--confirm' ? [await digestOf(cloud, verb, line)] : [];
        const job = verb === 'ci' ? await openJob(line) : null;
        const { code, stdout, stderr } = await cloud.run([verb, ...line, ...digest, ...flags], { ...ENV, ...job?.env });
        expect([0, 2].includes(code ?? 1), stdout + stderr).toBe(!REFUSED.includes(line.at(-1) ?? ''));
        const posted = JSON.stringify(job?.posts() ?? '');
        if (job !== null) expect(posted).toContain('services/web');
        const canaries = [...Object.values(SOURCES), issued].filter((canary) => !shownBy(verb, line).includes(canary));
        expect(leaksOf(canaries, { stdout, stderr, posted, ...filesBelow(cloud.folder) })).toEqual([]);
      }
  });
});
