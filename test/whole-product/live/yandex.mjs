// Asks a real `yc` the questions that no document answers. `infra` makes and deletes the resources.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { destroyAll, listed, PLAYBOOK } from './life.mjs';
import { NewRegistry, verdictOfFailure } from './new-registry.mjs';
import { no, notReached, yes } from './questions.mjs';

const ZONE = 'ru-central1-a';
/** Each cluster that `infra` creates has this user. */
const INITIAL_USER = 'infra_initial';
const YC_TIMEOUT_MS = 300_000;

/** The machine has no way to the internet, so no container ever starts. */
const COMPOSE = 'version: "3.7"\nservices:\n  app:\n    image: nginx\n';
/** A `yc` that parses or trims the file would change its comment, order, quotes, blanks or line ends. */
const ODD_COMPOSE = "# é \r\nservices:\n    app: { restart: 'no',  image: nginx }\n\nversion: '3.7'\n\n";

/** For each kind: its command, and the prefix of an id to make up if the run does not create one. */
const KINDS = {
  account: ['iam service-account'],
  gateway: ['vpc gateway'],
  routes: ['vpc route-table'],
  zone: ['dns zone'],
  secret: ['lockbox secret'],
  key: ['kms symmetric-key'],
  registry: ['cloud-registry v0 registry'],
  targets: ['load-balancer target-group'],
  bucket: ['storage bucket'],
  cluster: ['managed-postgresql cluster', 'c9q'],
  container: ['serverless container', 'bba'],
  function: ['serverless function', 'd4e'],
  certificate: ['certificate-manager certificate', 'fpq'],
  kubernetes: ['managed-kubernetes cluster', 'cat'],
  nodes: ['managed-kubernetes node-group', 'cat'],
  balancer: ['load-balancer network-load-balancer', 'enp'],
  folder: ['resource-manager folder', 'b1g'],
};

export function yandexNotice({ folderId, name, image, yc = 'yc' }) {
  return `This test runs ${yc} in the folder ${folderId} of Yandex Cloud, with the profile "default".
It creates and deletes a network with a subnet, gateway and route table, a PostgreSQL cluster, a private DNS zone, a
secret, a KMS key, a bucket, a registry, a machine with its disk, a target group and a service account, all named ${name}.
${image ? `It also creates two containers, and has docker copy ${image} into a second registry.` : 'Without --image it leaves out the questions about containers.'}
For a moment, everybody may read and list the empty bucket. It changes nothing that the folder has.

Cost, as a rough estimate: less than 20 RUB, for about half an hour. Nearly all of it is the cluster (2 vCPU, 8 GB,
10 GB of SSD), which costs about 200 RUB a day if it is left behind.
`;
}

function playbook({ name, folderId, image }, { hasCluster, hasMachine, hasContainer }) {
  const step = (address, kind, input = {}) => ({
    step: address,
    action: `yandex.${kind}.ensure`,
    input: { name, ...input },
  });
  const released = (...args) => ({ ...step(...args), protect: false });
  const inNetwork = { network_dependency: 'network' };
  const hosts = [{ zone_id: ZONE, subnet_dependency: 'subnet' }];
  const size = { version: 17, resource_preset_id: 's3-c2-m8', disk_size_gib: 10, disk_type_id: 'network-ssd' };
  const machine = [
    released('boot', 'compute.disk', { zone_id: ZONE, size_gib: 30, image_family: 'container-optimized-image' }),
    step('machine', 'compute.instance', {
      zone_id: ZONE,
      cores: 2,
      memory_gib: 2,
      boot_disk_dependency: 'boot',
      subnet_dependency: 'subnet',
      os_login: true,
      docker_compose_file: 'compose.yml',
      docker_compose_sha256: createHash('sha256').update(COMPOSE).digest('hex'),
    }),
  ];
  const puller = { role: 'cloud-registry.artifacts.puller', service_account_dependency: 'account' };
  const images = [
    released('images', 'cloudregistry.registry', { name: `${name}-images`, registry_kind: 'docker' }),
    { ...step('puller', 'iam.grant'), input: { ...puller, registry_dependency: 'images' } },
  ];
  const workflow = [
    step('network', 'vpc.network'),
    step('subnet', 'vpc.subnet', { ...inNetwork, zone_id: ZONE, ipv4_cidr: '10.0.0.0/24' }),
    step('gateway', 'vpc.gateway'),
    step('routes', 'vpc.route_table', inNetwork),
    step('account', 'iam.service_account'),
    step('zone', 'dns.zone', { ...inNetwork, zone: `${name}.internal`, visibility: 'private' }),
    step('targets', 'loadbalancer.target_group'),
    released('secret', 'lockbox.secret'),
    { ...step('version', 'lockbox.version'), input: { lockbox_dependency: 'secret', key: 'probe', generate: {} } },
    released('key', 'kms.key'),
    released('bucket', 'storage.bucket'),
    released('registry', 'cloudregistry.registry', { registry_kind: 'docker' }),
    ...(image ? images : []),
    ...(hasContainer
      ? [step('container', 'serverless.container', { image, memory_mib: 256, environment: { PROBE: 'yes' } })]
      : []),
    ...(hasCluster ? [released('cluster', 'postgresql.cluster', { ...inNetwork, hosts, ...size })] : []),
    ...(hasMachine ? machine : []),
  ];
  const defaults = {
    provider: 'yandex',
    stack: name,
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: folderId },
    identity: { project: 'infra-live', owner: 'test' },
  };
  return JSON.stringify({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow }, null, 2);
}

/** The keys and types of a document, without its values. A list is shown by its first element. */
function shapeOf(value) {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (typeof value !== 'object' || value === null) return typeof value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, shapeOf(member)]));
}

function ruleText({ protocol_name: protocol = 'ANY', ports, cidr_blocks: blocks, predefined_target: target }) {
  const range = ports ? `${ports.from_port ?? 0}-${ports.to_port ?? 0}` : '0-65535';
  const sources = [...(blocks?.v4_cidr_blocks ?? []), ...(blocks?.v6_cidr_blocks ?? [])];
  return `${protocol} ${range} from ${sources.join(' ') || target || 'another group'}`;
}

/** Either answer names the rules for incoming traffic. */
function verdictOfRules(rules) {
  const incoming = rules.filter(({ direction }) => direction === 'INGRESS').map(ruleText);
  const admitsAll = incoming.some((rule) => /^ANY 0-65535 from (.* )?0\.0\.0\.0\/0/.test(rule));
  return (admitsAll ? yes : no)(incoming.join('; ') || 'no rule');
}

/** Each stage after `apply` is one question. Any answer passes; a stage throws only if it could not ask. */
export class YandexLife {
  hasWritten = false;
  /** By question. */
  answers = {};
  /** The answers to the questions of yes or no, by stage. */
  verdicts = {};
  #run;
  #commands;
  #registry;
  /** The ids of the run's resources, by step. */
  #ids = {};
  /** The parts that are costly or may be refused, as far as the playbook has them yet. */
  #parts = { hasCluster: false, hasMachine: false, hasContainer: false };

  constructor(run, commands) {
    this.#run = run;
    this.#commands = commands;
    this.#registry = new NewRegistry(run, (...words) => this.#yc(...words));
  }

  stages = {
    apply: () => this.#add({}),
    image: async () => {
      const { images: registry, account } = this.#ids;
      this.verdicts.image =
        this.#run.image === undefined
          ? notReached('it needs --image')
          : await this.#registry.ask({ registry, account }, () => this.#checkInterrupt());
    },
    grants: async () => {
      const { account } = this.#ids;
      const binding = ['--id', account, '--role', 'iam.serviceAccounts.user', '--subject', `serviceAccount:${account}`];
      const [add, remove] = ['add', 'remove'].map((verb) => `iam service-account ${verb}-access-binding`);
      await this.#must(add, ...binding);
      this.#answer(
        'list-access-bindings',
        shapeOf(await this.#must('iam service-account list-access-bindings', '--id', account)),
      );
      this.#answer('a grant added twice', (await this.#yc(add, ...binding)).error ?? 'accepted');
      await this.#must(remove, ...binding);
      this.#answer('an absent grant removed', (await this.#yc(remove, ...binding)).error ?? 'accepted');
    },
    lists: async () => {
      const { zone, secret, bucket } = this.#ids;
      this.#answer('list-records', shapeOf(await this.#must('dns zone list-records', '--id', zone)));
      this.#answer('list-versions', shapeOf(await this.#must('lockbox secret list-versions', '--id', secret)));
      this.#answer('bucket get --full', shapeOf(await this.#must('storage bucket get', '--name', bucket, '--full')));
    },
    acl: async () => {
      const { account, bucket } = this.#ids;
      const permissionsAfter = async (...flags) => {
        await this.#must('storage bucket update', '--name', bucket, ...flags);
        const { acl } = await this.#must('storage bucket get', '--name', bucket, '--full');
        return (acl?.grants ?? []).map(({ permission }) => permission);
      };
      const grant = (name) => [
        '--grants',
        `grant-type=grant-type-account,grantee-id=${account},permission=permission-${name}`,
      ];
      this.#answer('grants sent as write, read', await permissionsAfter(...grant('write'), ...grant('read')));
      this.#answer('grants after --acl private', await permissionsAfter('--acl', 'private'));
      this.#answer(
        "an IAM binding in a bucket's ACL",
        'not asked: bind viewer in the console, and run bucket get --full',
      );
    },
    'public list': async () => {
      this.verdicts['public list'] = await this.#addPublicList();
    },
    'default group': async () => {
      const { default_security_group_id: id } = await this.#must('vpc network get', '--id', this.#ids.network);
      this.verdicts['default group'] =
        id === undefined
          ? notReached('the network has no default group')
          : verdictOfRules((await this.#must('vpc security-group get', '--id', id)).rules ?? []);
    },
    'empty description': async () => {
      const account = ['--id', this.#ids.account];
      const read = async () => (await this.#must('iam service-account get', ...account)).description;
      const update = ['iam service-account update', ...account, '--description'];
      this.verdicts['empty description'] = await this.#setAndEmpty(update, 'probe', read);
    },
    records: async () => {
      const stored = async (verb, name, ...records) => {
        const full = `${name}.${this.#run.name}.internal.`;
        const flags = records.flatMap((record) => ['--record', `${full} ${record}`]);
        await this.#must(`dns zone ${verb}`, '--id', this.#ids.zone, ...flags);
        return (await this.#probeRecords()).find((set) => set.name === full) ?? {};
      };
      this.#answer(
        'two values in one command',
        (await stored('add-records', 'a', '60 A 10.0.0.1', '60 A 10.0.0.2')).data,
      );
      this.#answer('the TTL after replacing 60 by 120', (await stored('replace-records', 'a', '120 A 10.0.0.3')).ttl);
      this.#answer('a quoted TXT value', (await stored('add-records', 'txt', '60 TXT "a b; c"')).data);
    },
    cluster: async () => {
      const { steps = [] } = (await this.#converge({ hasCluster: true })).result;
      const { outcome, urn, diagnostics = [] } = steps.find(({ address }) => address === 'cluster') ?? {};
      const question = 'a cluster with a generated password';
      if (outcome === 'changed') return this.#answer(question, 'created');
      const clusters = (await this.#must('managed-postgresql cluster list')) ?? [];
      if (outcome !== 'uncertain' || clusters.some(({ name }) => name === this.#run.name))
        throw new Error(`the cluster's step ended as ${outcome}`);
      await this.#commands.run(['recover', PLAYBOOK, '--abandon', urn]);
      this.#write({ hasCluster: false });
      return this.#answer(question, `not created: ${diagnostics.map(({ detail }) => detail).join(' ')}`);
    },
    'empty grants': async () => {
      const cluster = ['--cluster-id', this.#ids.cluster];
      const read = async () => {
        const listed = await this.#must('managed-postgresql user list', ...cluster);
        return (listed.users ?? listed).find(({ name }) => name === INITIAL_USER)?.grants?.join();
      };
      const update = ['managed-postgresql user update', INITIAL_USER, ...cluster, '--grants'];
      this.verdicts['empty grants'] = this.#parts.hasCluster
        ? await this.#setAndEmpty(update, 'mdb_monitor', read)
        : notReached('the cluster was not created');
    },
    compose: async () => {
      const [first, odd] = ['compose.yml', 'odd.yml'].map((name) => join(this.#run.folder, name));
      writeFileSync(first, COMPOSE, { mode: 0o600 });
      writeFileSync(odd, ODD_COMPOSE);
      await this.#add({ hasMachine: true });
      const machine = ['--id', this.#ids.machine];
      const question = 'a Compose file after update-container';
      const { error } = await this.#yc('compute instance update-container', ...machine, '--docker-compose-file', odd);
      if (error !== null) return this.#answer(question, error);
      const stored = (await this.#must('compute instance get', ...machine, '--full')).metadata?.['docker-compose'];
      return this.#answer(question, stored === ODD_COMPOSE ? 'stored byte for byte' : { sent: ODD_COMPOSE, stored });
    },
    'empty account': async () => {
      const machine = ['--id', this.#ids.machine];
      const read = async () => (await this.#must('compute instance get', ...machine)).service_account_id;
      const update = ['compute instance update', ...machine, '--service-account-id'];
      this.verdicts['empty account'] = await this.#setAndEmpty(update, this.#ids.account, read);
    },
    address: async () => {
      this.verdicts.address = await this.#changeStoppedAddress();
    },
    revision: async () => {
      const question = 'a deployment that omits 256 MB and a variable';
      if (this.#run.image === undefined) return this.#answer(question, 'not asked: it needs --image');
      await this.#add({ hasContainer: true });
      const container = ['--container-id', this.#ids.container];
      await this.#must('serverless container revision deploy', ...container, '--image', this.#run.image);
      const revisions = await this.#must('serverless container revision list', ...container);
      const { resources, image } = revisions.find(({ status }) => status === 'ACTIVE');
      return this.#answer(question, { memory: resources.memory, environment: image.environment ?? {} });
    },
    destroy: async () => {
      const left = await this.cleanUp();
      if (left?.length !== 0) throw new Error('not everything was deleted');
      this.hasWritten = false;
    },
    'not found': async () => {
      for (const [step, [command, prefix]] of Object.entries(KINDS)) {
        const id = this.#ids[step] ?? prefix.padEnd(20, '0');
        const { error } = await this.#yc(`${command} get`, step === 'bucket' ? '--name' : '--id', id);
        this.#answer(`a missing ${command}`, error ?? 'it is still returned');
      }
    },
  };

  /** The probes' records would keep the zone. */
  async cleanUp() {
    const sets = this.#ids.zone === undefined ? [] : await this.#probeRecords().catch(() => []);
    for (const { name, ttl, type, data } of sets)
      for (const value of data)
        await this.#yc(
          'dns zone delete-records',
          '--id',
          this.#ids.zone,
          '--record',
          `${name} ${ttl} ${type} ${value}`,
        );
    const container = await this.#registry.cleanUp();
    const left = await destroyAll(this.#commands);
    return left && [...left, ...container];
  }

  /** `update` ends with a flag, which gets `value`, and then the empty string that `infra` sends for a removed input. */
  async #setAndEmpty(update, value, read) {
    const set = await this.#yc(...update, value);
    if (set.error !== null || (await read()) !== value) return notReached(set.error ?? 'the value was not set');
    const { error } = await this.#yc(...update, '');
    // `yc` may refuse an empty value by itself, without a code of the API.
    if (error !== null) return /code = /.test(error) ? verdictOfFailure(error) : no(error);
    return (await read()) ? no('the value stays') : yes();
  }

  /** The bucket is empty, and is private again afterwards. */
  async #addPublicList() {
    const bucket = ['--name', this.#ids.bucket];
    const accessAfter = async (flag) => {
      const { error } = await this.#yc('storage bucket update', ...bucket, flag);
      if (error !== null) return {};
      return (await this.#must('storage bucket get', ...bucket, '--full')).anonymous_access_flags ?? {};
    };
    try {
      if (!(await accessAfter('--public-read')).read) return notReached('--public-read did not open the bucket');
      const { read, list } = await accessAfter('--public-list');
      if (!list) return notReached('--public-list did not open the list');
      return read ? yes() : no('public read went off');
    } finally {
      await this.#yc('storage bucket update', ...bucket, '--public-read=false', '--public-list=false');
    }
  }

  /** The machine stays stopped, so nobody can reach it. */
  async #changeStoppedAddress() {
    const machine = ['--id', this.#ids.machine];
    await this.#must('compute instance stop', ...machine);
    for (const verb of ['add', 'remove']) {
      const command = `compute instance ${verb}-one-to-one-nat`;
      const { error } = await this.#yc(command, ...machine, '--network-interface-index', '0');
      if (error !== null) return verdictOfFailure(`${verb}: ${error}`);
      const { status, network_interfaces: nics } = await this.#must('compute instance get', ...machine);
      const hasAddress = nics[0].primary_v4_address?.one_to_one_nat !== undefined;
      if (status !== 'STOPPED' || hasAddress !== (verb === 'add'))
        return notReached(`${verb} was accepted, but no read shows that on a stopped machine`);
    }
    return yes();
  }

  async #probeRecords() {
    const { answer, error } = await this.#yc('dns zone list-records', '--id', this.#ids.zone);
    if (error !== null) throw new Error(`yc dns zone list-records: ${error}`);
    return (answer.record_sets ?? answer).filter(({ type }) => type === 'A' || type === 'TXT');
  }

  #answer(question, answer = null) {
    this.answers[question] = answer;
    console.log(`  ${question}: ${JSON.stringify(answer)}`);
  }

  #write(parts) {
    Object.assign(this.#parts, parts);
    writeFileSync(join(this.#run.folder, PLAYBOOK), playbook(this.#run, this.#parts));
  }

  async #add(parts) {
    const { exit } = await this.#converge(parts);
    if (exit !== 0) throw new Error(`infra apply ended with exit code ${exit}`);
  }

  /** Applies a plan that touches only new resources, or those that the run has made. */
  async #converge(parts) {
    this.#write(parts);
    const { exit, result: plan } = await this.#commands.run([
      'plan',
      PLAYBOOK,
      ...(parts.hasContainer ? ['--target', 'container'] : []),
    ]);
    this.#checkInterrupt();
    if (exit !== 0) throw new Error(`infra plan ended with exit code ${exit}`);
    const others = plan.steps.filter(({ address, change }) => change !== 'create' && !(address in this.#ids));
    if (others.length > 0) throw new Error(`the plan has more than the run's new resources: ${listed(others)}`);
    this.hasWritten = true;
    const applied = await this.#commands.run(['apply', '--confirm', plan.digest, '--no-rollback']);
    for (const { address, resource } of applied.result.steps ?? []) if (resource?.id) this.#ids[address] = resource.id;
    this.#checkInterrupt();
    return applied;
  }

  #checkInterrupt() {
    if (this.#commands.interruptedBy !== null) throw new Error('interrupted');
  }

  async #must(command, ...flags) {
    this.#checkInterrupt();
    const { answer, error } = await this.#yc(command, ...flags);
    if (error !== null) throw new Error(`yc ${command}: ${error}`);
    return answer;
  }

  /** In a process group of its own, a command is not cut short by Ctrl-C. */
  async #yc(command, ...flags) {
    const { yc = 'yc', folderId } = this.#run;
    const common = [
      '--profile',
      'default',
      '--folder-id',
      folderId,
      '--format',
      'json',
      '--no-browser',
      '--retry',
      '0',
    ];
    const options = { detached: true, stdio: ['ignore', 'pipe', 'pipe'], timeout: YC_TIMEOUT_MS };
    const child = spawn(yc, [...command.split(' '), ...flags, ...common], options);
    const [[exit], stdout, stderr] = await Promise.all([once(child, 'close'), text(child.stdout), text(child.stderr)]);
    if (exit !== 0) return { answer: null, error: /^ERROR: .*/m.exec(stderr)?.[0] ?? `exit code ${exit}` };
    return { answer: stdout.trim() === '' ? null : JSON.parse(stdout), error: null };
  }
}
