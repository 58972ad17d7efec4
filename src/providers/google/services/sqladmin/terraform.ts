import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { type Block, blocksOf, itemsOf, type TranslatedStep } from '../../definition/terraform-attributes.ts';
import { named, type TerraformRules } from '../../definition/terraform-rules.ts';
import { DR_PART } from './dr-replica.ts';

const SQL_INSTANCE = 'projects/{project}/instances/{instance}';

/** The external server's settings are one object in the API. */
function withSource({ region = null, database_version: version = null, host = null, port, ...source }: Block): Block {
  const hostPort = typeof host === 'string' && typeof port === 'number' ? `${host}:${port}` : host;
  return { region, database_version: version, on_premises_configuration: { ...source, host_port: hostPort } };
}

/** MySQL cuts an IAM user's name at the `@`, and Google creates one only by its whole address. */
function withWholeAddress(user: Block): Block {
  const { name, iam_email: address } = user;
  return typeof address === 'string' && address.startsWith(`${name}@`) ? { ...user, name: address } : user;
}

/** MySQL users of one name differ by their host. */
function withHostInName(user: Block, instances: readonly Instance[]): Block {
  const isNamesake = ({ type, values }: Instance) =>
    type === 'google_sql_user' &&
    ['project', 'instance', 'name'].every((key) => values[key] === user[key]) &&
    values['host'] !== user['host'];
  const { name, host } = user;
  const hasHost = typeof name === 'string' && typeof host === 'string' && host !== '';
  return hasHost && instances.some(isNamesake) ? { ...user, name: `${name}@${host}` } : user;
}

/** Google lists a primary's replicas by itself. The step of each replica in the state names its primary. */
function withoutKnownReplicas(primary: Block, instances: readonly Instance[]): Block {
  const known = instances
    .filter(({ type, isData }) => type === 'google_sql_database_instance' && !isData)
    .flatMap(({ values: { project, name } }) => [`${project}:${name}`, project === primary['project'] ? name : null]);
  const others = itemsOf(primary['replica_names']).filter((name) => typeof name !== 'string' || !known.includes(name));
  return { ...primary, replica_names: others };
}

/** A new primary can't name its DR replica, so that gets a step which runs after both. */
function withOwnDrStep(instance: TranslatedStep): readonly TranslatedStep[] {
  const { replicationCluster, ...input } = instance.input;
  const failoverDrReplicaName = textAt(objectOf(replicationCluster), 'failoverDrReplicaName');
  if (failoverDrReplicaName === '') return [instance];
  const name = `${textAt(input, 'name')}/${DR_PART}`;
  return [
    { ...instance, input },
    { suffix: 'dr', action: 'sqladmin.instances.drReplicas.ensure', input: { name, failoverDrReplicaName } },
  ];
}

export const terraform: TerraformRules = {
  prefixes: ['sql'],
  types: {
    sql_database_instance: {
      kind: 'sqladmin.instances',
      prepare: withoutKnownReplicas,
      split: withOwnDrStep,
      filledFrom: ['clone', 'restore_backup_context', 'point_in_time_restore_context'],
      implied: ['settings.read_pool_auto_scale_config'],
      reshape: {
        // Terraform's provider fills this block in for every instance.
        settings: ({ read_pool_auto_scale_config: scaling, ...settings }) => ({
          ...settings,
          read_pool_auto_scale_config: blocksOf(scaling).filter(({ enabled }) => enabled),
        }),
      },
    },
    sql_source_representation_instance: {
      kind: 'sqladmin.instances',
      reshape: { '': withSource },
    },
    sql_database: named('sqladmin.instances.databases', `${SQL_INSTANCE}/databases/{name}`),
    sql_user: named('sqladmin.instances.users', `${SQL_INSTANCE}/users/{name}`, {
      prepare: (user, instances) => withWholeAddress(withHostInName(user, instances)),
    }),
    sql_ssl_cert: { holdsSecret: true },
  },
  sameAsNoValue: 'all',
  addresses: (instance) => [
    ...blocksOf(instance['ip_address']).map(
      (one, index) => [String(one['ip_address']), `ipAddresses.${index}.ipAddress`] as const,
    ),
    [String(instance['psc_service_attachment_link']), 'pscServiceAttachmentLink'],
  ],
  nouns: { 'sqladmin.instances': 'sql instance', 'sqladmin.instances.users': 'sql user' },
  imports: {
    'sqladmin.instances': ({ name, variant }) => {
      if (variant === undefined) return null;
      const isExternal = variant.instanceType === 'ON_PREMISES_INSTANCE';
      return { type: isExternal ? 'sql_source_representation_instance' : 'sql_database_instance', id: name };
    },
    'sqladmin.instances.users': ({ name, project, variant }) => {
      // The provider would take the start of a name with a slash for a host.
      if (!variant?.name || variant.name.includes('/')) return null;
      const instance = name.split('/')[3];
      return { type: 'sql_user', id: [project, instance, variant.host, variant.name].filter(Boolean).join('/') };
    },
  },
};
