// Terraform's states of topics, buckets and secrets. Their attributes are those that the real Terraform wrote.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withEmulator } from './emulated.mjs';
import { round, run } from './measure.mjs';
import { placesIn, seedOfProjects } from './playbooks.mjs';

const REAL = new URL('../../../../fixtures/terraform/back-office/terraform.tfstate', import.meta.url);
const labels = { team: 'web' };
const LABELS = { labels, effective_labels: labels, terraform_labels: labels };

/** By Terraform's type: the attributes of one resource that differ from the fixture's, and the resource in the cloud. */
const TYPES = {
  google_pubsub_topic: ({ project, id }) => {
    const name = `projects/${project}/topics/${id}`;
    return { stored: { id: name, name: id }, key: `//pubsub/${name}`, live: { name } };
  },
  google_storage_bucket: ({ id, number }) => ({
    stored: {
      id,
      name: id,
      url: `gs://${id}`,
      self_link: `https://www.googleapis.com/storage/v1/b/${id}`,
      uniform_bucket_level_access: false,
      public_access_prevention: 'inherited',
      versioning: [],
    },
    key: `//storage/b/${id}`,
    live: {
      name: id,
      projectNumber: number,
      location: 'EU',
      storageClass: 'STANDARD',
      iamConfiguration: { publicAccessPrevention: 'inherited', uniformBucketLevelAccess: { enabled: false } },
      softDeletePolicy: { retentionDurationSeconds: '604800' },
    },
  }),
  google_secret_manager_secret: ({ project, id }) => {
    const name = `projects/${project}/secrets/${id}`;
    const live = { name, replication: { automatic: {} } };
    return { stored: { id: name, name, secret_id: id }, key: `//secretmanager/${name}`, live };
  },
};

/** Writes a state for each list of places, and returns the flags and variables with which infra reads them. */
export function writeStates(cwd, origin, placesByState) {
  const real = JSON.parse(readFileSync(REAL, 'utf8'));
  for (const folder of ['states', 'config/infra']) mkdirSync(join(cwd, folder), { recursive: true });
  for (const [index, places] of placesByState.entries()) {
    const resources = Object.entries(TYPES).map(([type, resourceAt]) => {
      const block = real.resources.find((one) => one.type === type);
      const [sample] = block.instances;
      const instances = places.map((place) => ({
        ...sample,
        index_key: place.id,
        attributes: { ...sample.attributes, ...LABELS, project: place.project, ...resourceAt(place).stored },
      }));
      return { ...block, instances };
    });
    const state = { ...real, lineage: `lineage-${index}`, outputs: {}, resources };
    writeFileSync(join(cwd, `states/team-${index}.tfstate`), JSON.stringify(state, null, 2));
  }
  const config = 'credentials: { bench: { type: bearer, token_env: INFRA_BENCH_TOKEN } }\n';
  writeFileSync(join(cwd, 'config/infra/config.yaml'), config, { mode: 0o600 });
  return {
    words: ['--from-terraform', 'states', '--credential', 'bench', '--endpoint', origin],
    env: { XDG_CONFIG_HOME: join(cwd, 'config') },
  };
}

const STATES = 200;
const STATES_A_PROJECT = 10;
/** Each place has one resource of each type, so a state has 252. */
const PLACES_A_STATE = 84;
const RESOURCES = STATES * PLACES_A_STATE * Object.keys(TYPES).length;

/** The memory that `drift` and `orphans --unmanaged` need for 50,400 resources in 200 states. */
export async function manyStates({ folder, cli, isOther }) {
  if (isOther) return [];
  const projects = Array.from({ length: STATES / STATES_A_PROJECT }, (_, index) => `bench-project-${index}`);
  const numberOf = (project) => String(700_000_000_000 + projects.indexOf(project));
  const places = placesIn(projects, STATES_A_PROJECT * PLACES_A_STATE);
  const resources = places
    .flatMap((place) => Object.values(TYPES).map((at) => at({ ...place, number: numberOf(place.project) })))
    .map(({ key, live }) => [key, { ...live, labels }]);
  const seed = seedOfProjects(projects);
  seed.projects = seed.projects.map((project) => ({ ...project, number: numberOf(project.projectId) }));
  return await withEmulator({ folder }, { ...seed, resources: Object.fromEntries(resources) }, 0, async (emulator) => {
    const byState = Array.from({ length: STATES }, (_, index) =>
      places.slice(index * PLACES_A_STATE, (index + 1) * PLACES_A_STATE),
    );
    const { words, env } = writeStates(folder, emulator.origin, byState);
    const figureOf = async (command, countOf) => {
      const args = [cli, ...command.split(' '), ...words, '--format', 'json', '-q'];
      // The projects themselves are in no state.
      const { ms, memory, stdout } = await run(args, { cwd: folder, env: { ...emulator.env, ...env }, expect: [0, 2] });
      const found = countOf(JSON.parse(stdout));
      if (found !== RESOURCES) throw new Error(`${command} accounts for ${found} of ${RESOURCES} resources`);
      return {
        name: `${command} --from-terraform of 50,400 resources in 200 states`,
        value: round(ms / 1000, 1),
        unit: 's',
        memory,
        note: `${(await emulator.requests()).total} requests`,
        atMost: { memory: 600 },
      };
    };
    return [
      await figureOf('drift', ({ summary }) => summary.in_sync),
      await figureOf('orphans --unmanaged', ({ managed }) => managed),
    ];
  });
}
