// `orphans` and `drift` with their flags, in one small world on each cloud. Its resources belong to the stacks dev and
// prod, to a state of Terraform, or to nobody. What is "by hand" is applied with a log that no other command reads.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { steadyReport } from './build.mjs';
import { inFolder, stagesOf } from './stages.mjs';

/** The state marks it, and the cloud has copies in a name, a value and a member. */
const SECRET = 'canary-of-the-state';
const FOLDER = 'b1gexamplefolder0001';
const SHOP = 'projects/acme-shop';

const step = (name, action, input) => ({ step: name, action, input });
const instance = (type, attributes) => ({ mode: 'managed', type, name: 'it', instances: [{ attributes }] });
const PASSWORD = {
  ...instance('random_password'),
  instances: [{ attributes: { result: SECRET }, sensitive_attributes: [[{ type: 'get_attr', value: 'result' }]] }],
};

const project = (id) =>
  step(id, 'google.cloudresourcemanager.projects.ensure', { project_id: id, parent: 'organizations/123456789012' });

const GOOGLE = {
  defaults: { auth: { type: 'gcp_adc' } },
  scope: 'organizations/123456789012',
  base: [
    project('acme-shop'),
    step('apis', 'google.serviceusage.services.enable', {
      project_id: 'acme-shop',
      services: ['pubsub', 'cloudasset', 'logging'].map((name) => `${name}.googleapis.com`),
    }),
  ],
  resource: (name, note) =>
    step(name, 'google.pubsub.topics.ensure', { name: `${SHOP}/topics/${name}`, labels: { note } }),
  grant: (name) =>
    step(`grant-${name}`, 'google.cloudresourcemanager.projects.iam.ensure_binding', {
      project_id: 'acme-shop',
      role: 'roles/editor',
      member: `user:${name}@acme.example`,
    }),
  grantUrn: (name) => `google:iam:binding:projects/acme-shop/roles/editor/user:${name}@acme.example`,
  further: [project('acme-piped')],
  stored: (name) => instance('google_pubsub_topic', { id: `${SHOP}/topics/${name}`, name, labels: { note: 'first' } }),
};

const YANDEX = {
  defaults: {
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  },
  scope: FOLDER,
  base: [],
  resource: (name, description) => step(name, 'yandex.iam.service_account.ensure', { name, description }),
  grant: (name) =>
    step(`grant-${name}`, 'yandex.iam.grant.ensure', {
      folder_id: FOLDER,
      role: 'editor',
      subject: `userAccount:${name}`,
    }),
  grantUrn: (name) => `yandex:iam:grant:resourcemanager_folder/${FOLDER}/editor/userAccount:${name}`,
  further: [],
  stored: (name, id) => instance('yandex_iam_service_account', { id, name, folder_id: FOLDER, description: 'first' }),
};

export function watchingScenarios() {
  return Object.entries({ google: GOOGLE, yandex: YANDEX }).map(([name, cloud]) => ({
    name: `watching/${name}`,
    run: (build) => inFolder((folder) => watch(new World(build(folder), folder, cloud))),
  }));
}

const BY_HAND = ['--config', 'bare.yaml', '--eventlog', 'by-hand.jsonl'];
const STATE = '--from-terraform state.json';
const EVERYTHING = '--grants --who -v --out out/report.html --out junit=out/junit --out ndjson=out/events';

async function watch(world) {
  const { cloud } = world;
  const urns = await world.make();
  const from = `--from ${cloud.scope}`;
  const searches = {
    'one stack': 'orphans --unmanaged --stack prod',
    'all stacks': 'orphans --unmanaged --all',
    'a scope': `orphans --unmanaged --all ${from}`,
    'all stacks and a state': `orphans --unmanaged --all ${STATE}`,
    'a state': `orphans --unmanaged ${STATE}`,
    'a state and a scope': `orphans --unmanaged ${STATE} ${from}`,
    'a scope without playbooks': `orphans --unmanaged ${from} --config bare.yaml`,
  };
  const checks = { 'all stacks': 'drift --all', 'the log': 'drift --config bare.yaml', 'a state': `drift ${STATE}` };
  const lines = [
    ...Object.entries(searches).map(([name, line]) => [`search of ${name}`, `${line} --out terraform=out/imports`]),
    ...Object.entries(checks).map(([name, line]) => [`drift of ${name}`, line]),
  ];
  for (const [at, [stage, line]] of lines.entries()) await world.look(stage, `${line} --out json=known-${at}.json`);

  const [orphan] = world.record['search of one stack'].output.orphans;
  const cleanUp = '--plan-destroy out/clean-up.yaml';
  const named = `--target ${urns.stray} --target ${urns[SECRET]}`;
  await world.look('orphans of a playbook', 'orphans prod.yaml --stack prod --grants');
  await world.look('orphans of the default stack', 'orphans');
  await world.look('orphans of a target', `orphans --all --target ${orphan.urn}`);
  await world.look('orphans of an unknown target', 'orphans --all --target nothing');
  await world.look('search without an unknown state', `orphans --unmanaged ${STATE} --exclude gone.tfstate`);
  await world.look('clean-up of a stack', `orphans --stack prod ${cleanUp}`);
  await world.look('clean-up of named resources', `orphans --unmanaged --stack prod ${STATE} ${cleanUp} ${named}`);
  await world.look('clean-up beside a state', `orphans --unmanaged --config bare.yaml ${STATE} ${cleanUp} ${named}`);
  await world.look('clean-up of a scope', `orphans --unmanaged --config bare.yaml ${from} ${cleanUp} ${named}`);
  await world.look(
    'clean-up of an unknown name',
    `orphans --unmanaged --config bare.yaml ${from} ${cleanUp} --target x`,
  );
  await world.look('drift of one stack', 'drift --stack prod --strict');
  await world.look('drift of an unknown target', `drift ${STATE} --target nothing`);
  await world.look('misuse of a state', `orphans ${STATE}`);
  await world.look('misuse of a stack', `drift ${STATE} --stack prod`);

  await world.byHand([cloud.resource('newer', 'first'), cloud.grant('eve')]);
  await world.byHand([cloud.resource('dev-app', 'edited')], 'dev');
  world.configure([
    { urn: urns.stray, reason: 'a trial' },
    { urn: cloud.grantUrn('ann'), reason: 'on call' },
    { urn: cloud.grantUrn('gone'), reason: 'has left' },
  ]);
  for (const [at, [stage, line]] of lines.entries()) {
    await world.look(`full ${stage}`, `${line} ${EVERYTHING} --out json=full-${at}.json`);
    await world.look(`news in ${stage}`, `${line} --grants --who --known known-${at}.json`);
    await world.look(`no news in ${stage}`, `${line} --grants --known full-${at}.json`);
  }
  return world.record;
}

class World {
  record = {};

  constructor(infra, folder, cloud) {
    Object.assign(this, { infra, folder, cloud });
  }

  /** Each stack has an orphan. A resource of prod and one of the state are edited. Returns the URNs of what is by hand. */
  async make() {
    const { base, further, resource, grant, stored } = this.cloud;
    this.configure([]);
    if (base.length > 0) await this.byHand(base);
    for (const stack of ['dev', 'prod']) {
      const app = resource(`${stack}-app`, 'first');
      this.declare(stack, [app, resource(`${stack}-old`, 'first')]);
      await this.apply(`--stack=${stack}`);
      this.declare(stack, [app]);
    }
    await this.byHand([
      ...['stray', SECRET].map((name) => resource(name, 'first')),
      resource('of-state', SECRET),
      ...['ann', SECRET].map(grant),
      ...further,
    ]);
    const { steps } = (await this.infra('plan', 'by-hand.yaml', '--emulator', ...BY_HAND)).output;
    await this.byHand([resource('prod-app', 'edited')], 'prod');
    const { resource_id } = steps.find(({ address }) => address === 'of-state');
    this.write('state.json', { version: 4, serial: 1, resources: [stored('of-state', resource_id), PASSWORD] });
    return Object.fromEntries(steps.map(({ address, urn }) => [address, urn]));
  }

  /** Records the command, and the files that it writes into `out`. */
  async look(stage, line) {
    const out = join(this.folder, 'out');
    mkdirSync(out);
    const result = await this.infra(...line.split(' '), '--emulator');
    const files = readdirSync(out).map((name) => `# ${name}\n${readFileSync(join(out, name), 'utf8')}`);
    rmSync(out, { recursive: true });
    this.record[stage] = {
      ...result,
      printed: { ...result.printed, files: steadyReport(files.join('\n'), this.folder) },
    };
  }

  configure(ignore) {
    const stacks = { dev: { playbooks: ['dev.yaml'] }, prod: { playbooks: ['prod.yaml'] } };
    this.write('infra.yaml', { stack: 'dev', stacks, ignore });
    this.write('bare.yaml', { ignore });
    this.write('pipeline-access.yaml', { environments: { prod: { projects: ['acme-piped'] } } });
  }

  /** On Yandex, only a step of the same `stack` can edit a stack's resource. */
  byHand(steps, stack = 'by-hand') {
    this.declare('by-hand', steps, { stack });
    return this.apply('by-hand.yaml', ...BY_HAND);
  }

  async apply(selection, ...flags) {
    const { record, carryOut } = stagesOf(this.infra, ['--emulator', ...flags], selection);
    await carryOut('apply', 'apply');
    const last = Object.values(record).at(-1);
    if (record.apply?.exit !== 0)
      throw new Error(`The world was not made.\n${last.printed.human}${last.printed.stderr}`);
  }

  declare(name, workflow, own) {
    const defaults = { ...this.cloud.defaults, ...own, reconcile: 'enforce', protect: false, prune: false };
    this.write(`${name}.yaml`, { apiVersion: 'infra/v1', metadata: { name }, defaults, workflow });
  }

  write(name, value) {
    writeFileSync(join(this.folder, name), JSON.stringify(value));
  }
}
