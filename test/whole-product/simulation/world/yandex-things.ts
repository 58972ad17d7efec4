import { newId } from '../../../../src/emulator/yc/world/ids.ts';
import type { FakeYcState, Resource, Stored } from '../../../../src/emulator/yc/world/state.ts';
import { CLOUD_ID } from '../kinds/yandex.ts';
import { type Fields, listAt, setAt } from '../values.ts';
import { type Handle, nameIn } from './things.ts';

/** By the fake's name of a kind. */
const TYPES: Readonly<Record<string, string>> = {
  network: 'vpc.network',
  subnet: 'vpc.subnet',
  security_group: 'vpc.security_group',
  address: 'vpc.address',
  disk: 'compute.disk',
  instance: 'compute.instance',
  'vpc gateway': 'vpc.gateway',
  'vpc route-table': 'vpc.route_table',
  'iam service-account': 'iam.service_account',
  'iam workload-identity oidc federation': 'iam.federation',
  'kms symmetric-key': 'kms.key',
  'lockbox secret': 'lockbox.secret',
  'dns zone': 'dns.zone',
  'managed-postgresql cluster': 'postgresql.cluster',
  'storage bucket': 'storage.bucket',
  'cloud-registry v0 registry': 'cloudregistry.registry',
  'certificate-manager certificate': 'certificatemanager.certificate',
  'serverless container': 'serverless.container',
  'serverless function': 'serverless.function',
  'serverless trigger': 'serverless.trigger',
  'serverless api-gateway': 'serverless.api_gateway',
  'compute snapshot-schedule': 'compute.snapshot_schedule',
  'ydb database': 'ydb.database',
  'logging group': 'logging.group',
  'managed-kubernetes cluster': 'kubernetes.cluster',
  'managed-kubernetes node-group': 'kubernetes.node_group',
  'load-balancer target-group': 'loadbalancer.target_group',
  'load-balancer network-load-balancer': 'loadbalancer.network_balancer',
};
const PART_TYPES: Readonly<Record<string, string>> = {
  user: 'postgresql.user',
  database: 'postgresql.database',
  records: 'dns.record_set',
  keys: 'iam.access_key',
  authorized_keys: 'iam.authorized_key',
  federated_credentials: 'iam.federated_credential',
  objects: 'storage.objects',
};

/** The fake keeps these fields when they are cleared. */
const CLEARED: Readonly<Fields> = { labels: {}, description: '' };

/** A thing with the objects of the state that a console's act changes in place. */
interface Found {
  readonly key: string;
  readonly type: string | undefined;
  readonly name: string | undefined;
  readonly parent?: string;
  readonly row: object;
  /** A container's or function's active revision, or a gateway's specification. Its fields count as the thing's, under `deployed`. */
  readonly deployed?: object | undefined;
  readonly remove: () => unknown;
}

/** The things of the fake `yc` that have a name of the simulated run. */
export function yandexHandles(state: FakeYcState, onChange: () => void): Handle[] {
  const found: Found[] = [
    ...Object.entries<Record<string, Resource>>(state.resources).flatMap(([kind, table]) => basic(kind, table)),
    ...Object.entries(state.services).flatMap(([words, table]) =>
      Object.values(table).flatMap((one) => service(one, TYPES[words], () => removeWithGrants(state, table, one.id))),
    ),
    ...Object.values(state.folders)
      .filter(({ status }) => status === 'ACTIVE')
      .map((row) => {
        const remove = () => delete state.folders[row.id];
        return { key: row.id, type: 'resourcemanager.folder', name: nameIn(row.name), row, remove };
      }),
  ];
  const isThere = (id: string) => id === CLOUD_ID || id in state.folders || found.some(({ key }) => key === id);
  const grants = Object.entries(state.grants).flatMap(([parent, bindings]) =>
    (isThere(parent) ? bindings : []).map((row): Found => {
      const account = found.find(({ key }) => row.subject === `serviceAccount:${key}`);
      const remove = () => Object.assign(state.grants, { [parent]: bindings.filter((one) => one !== row) });
      const name = account?.name ?? nameIn(row.subject.replace(/^userAccount:aje0*/, ''));
      return {
        key: `${parent} ${row.role} ${row.subject}`,
        type: 'grant',
        name,
        parent: account?.key ?? parent,
        row,
        remove,
      };
    }),
  );
  return [...found, ...grants].flatMap(({ key, type, name, parent = null, row, deployed = {}, remove }) => {
    if (type === undefined || name === undefined) return [];
    const andTell = (change: () => unknown) => {
      change();
      onChange();
    };
    const edit = (path: string, value: unknown) =>
      andTell(() => setAt(path.startsWith('deployed.') ? { deployed } : row, path, value ?? CLEARED[path]));
    const removeWhole = () => andTell(() => [remove(), removeMadeFor(state, key)]);
    return [{ key, type, name, parent, fields: structuredClone({ ...row, deployed }), edit, remove: removeWhole }];
  });
}

/** A network takes its service zones along, and a node group its machines. */
function removeMadeFor({ resources, services }: FakeYcState, id: string): void {
  const tables: Record<string, Resource | Stored>[] = [...Object.values(resources), ...Object.values(services)];
  for (const table of tables) for (const one of Object.values(table)) if (one.madeFor === id) delete table[one.id];
}

/** The grants to a service account go with it. */
function removeWithGrants({ grants }: FakeYcState, table: Record<string, Stored>, id: string): void {
  delete table[id];
  for (const [holder, bindings] of Object.entries(grants))
    grants[holder] = bindings.filter(({ subject }) => subject !== `serviceAccount:${id}`);
}

function basic(kind: string, table: Record<string, Resource>): Found[] {
  return Object.values(table)
    .filter(({ deletedReads, madeFor }) => deletedReads === undefined && madeFor === undefined)
    .map((row) => ({
      key: row.id,
      type: TYPES[kind],
      name: nameIn(row.name),
      row,
      remove: () => delete table[row.id],
    }));
}

function service({ id, row, parts, madeFor }: Stored, type: string | undefined, remove: () => unknown): Found[] {
  if (madeFor !== undefined) return [];
  const name = nameIn(row['name']);
  const child = (list: Fields[], part: Fields, partType: string | undefined, partName: string | undefined): Found => ({
    key: `${id} ${partType} ${part['id'] ?? partName}`,
    type: partType,
    name: partName,
    parent: id,
    row: part,
    remove: () => list.splice(list.indexOf(part), 1),
  });
  const children = Object.keys(PART_TYPES).flatMap((list) =>
    listAt(parts, list)
      .filter((part) => part['type'] !== 'NS' && part['type'] !== 'SOA' && part['name'] !== 'infra_initial')
      .map((part) =>
        child(listAt(parts, list), part, PART_TYPES[list], nameIn(part['name'] ?? part['external_subject_id']) ?? name),
      ),
  );
  const current = listAt(parts, 'versions').at(-1);
  const entries = current?.['status'] === 'ACTIVE' ? listAt(current, 'entries') : [];
  const versionWith = (kept: Fields[]) => {
    const created_at = new Date().toISOString();
    return { id: newId('e6q'), secret_id: id, created_at, status: 'ACTIVE', entries: kept };
  };
  return [
    { key: id, type, name, row, deployed: listAt(parts, 'deployments').at(-1) ?? listAt(parts, 'spec')[0], remove },
    ...children,
    ...entries.map((entry) => ({
      ...child(entries, entry, 'lockbox.version', nameIn(entry['key'])),
      remove: () => listAt(parts, 'versions').push(versionWith(entries.filter((one) => one !== entry))),
    })),
  ];
}
