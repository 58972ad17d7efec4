// Gives the code of each release a resource of Yandex's that has every input and setting, and notes which ones its
// baseline records.
import { refuse } from '../inputs.mjs';

const inProvider = (name) => `./src/providers/yandex/${name}.ts`;
/** The files that have had `undeclaredOf`, newest first. */
const COMPARE = ['read/compare', 'compare', 'spec'].map(inProvider);
const WATCHED = inProvider('inputs/watched-settings');

/** `has` tells whether the release has a file. */
export const yandexExports = (has) => `
  export { ALL_KINDS } from './src/providers/yandex/actions.ts';
  export { undeclaredOf } from '${COMPARE.find((path) => has(path))}';
  ${has(WATCHED) ? `export { watchedSettingsOf } from '${WATCHED}';` : ''}`;

const NEVER_READ = ['create only', 'unreadable', 'in files'];
/** Earlier releases compared these as part of an input, so a baseline without one means that it was empty. */
const NEVER_MISSED = ['further_ranges'];
const ID = 'b1gsample00000000000';
const BASE = { id: ID, folder_id: ID, name: 'sample', description: 'sample', status: 'ACTIVE' };
const DEPLOYMENT = {
  ...BASE,
  resources: { memory: '134217728' },
  log_options: { disabled: true },
  mounts: [{ name: 'data', object_storage: { bucket_id: 'sample' } }],
  metadata_options: { gce_http_endpoint: 'DISABLED' },
  async_invocation_config: { retries_count: '1' },
};

/** Responses of `yc` with each of a kind's `otherSettings`, which only a read reveals. A list is of the kind's details. */
const RESPONSES = {
  network_balancer: {
    ...BASE,
    type: 'EXTERNAL',
    attached_target_groups: [{ target_group_id: ID, health_checks: [{ interval: '7s' }] }],
  },
  route_table: {
    ...BASE,
    network_id: ID,
    static_routes: [{ destination_prefix: '0.0.0.0/0', gateway_id: ID, labels: { a: 'b' } }],
  },
  serverless_api_gateway: { ...BASE, domain: 'sample.example', log_options: { disabled: true } },
  serverless_container: [
    {
      ...DEPLOYMENT,
      image: { image_url: 'sample', working_dir: '/' },
      runtime: { task: {} },
      scaling_policy: { zone_instances_limit: '1' },
    },
  ],
  serverless_function: [
    { ...DEPLOYMENT, runtime: 'nodejs22', tags: ['$latest'], named_service_accounts: { a: ID }, tmpfs_size: '1048576' },
  ],
};

function otherSettingsOf({ kind, parse, details }) {
  const response = RESPONSES[kind];
  if (response === undefined) return {};
  const live = Array.isArray(response) ? details.read(response, ID) : parse(response);
  if (live === null) refuse(`A release can't read the sample response of ${kind}. Correct it in RESPONSES.`);
  return live.otherSettings;
}

/** Undefined if the release lacks the kind, or if the kind has no baseline. */
function watchedBy({ ALL_KINDS, undeclaredOf, watchedSettingsOf }, kind) {
  const definition = ALL_KINDS.find((one) => one.kind === kind);
  if (definition === undefined || definition.isGrant) return undefined;
  const returned = definition.fields.filter(
    ({ change, secret, file }) => !NEVER_READ.includes(change) && !secret && !file,
  );
  const live = {
    kind,
    fields: Object.fromEntries(returned.map(({ input, needs }) => [needs?.field ?? input.key, 'sample'])),
    labels: {},
    metadata: kind === 'instance' && {},
    otherSettings: otherSettingsOf(definition),
    // Up to 0.14.0, a kind's rules had no groups.
    watchedSettings: watchedSettingsOf?.(definition.watching ? definition : kind, {}),
  };
  return Object.keys(undeclaredOf(live)({}).live).filter((key) => !NEVER_MISSED.includes(key));
}

/** Yields `[position of the release, kind, fields]`. */
export function* lateInYandex(sources) {
  for (const { kind } of sources.at(-1).ALL_KINDS) {
    const watched = sources.map((source) => watchedBy(source, kind));
    for (const [at, after] of watched.entries())
      if (watched[at - 1] && after)
        yield [at, kind, after.filter((key) => !watched[at - 1].includes(key) && watched.at(-1).includes(key))];
  }
}
