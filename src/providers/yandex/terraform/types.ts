// Terraform's types: their kinds, which the bundler finds in kinds/, and their arguments.

import type { JsonObject } from '../../../core/values/value.ts';
import { type Argument, parseArguments } from '../../kit/terraform/arguments.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import PROVIDER from './arguments.json' with { type: 'json' };
import { isSet, named, type TerraformKind } from './attributes.ts';

export type TerraformType = TerraformKind & { readonly kind: string };

const FILES = import.meta.glob('./kinds/*.ts', { eager: true }) as Record<string, { terraform: TerraformKind }>;

export const KINDS: readonly TerraformType[] = Object.entries(FILES).map(([path, { terraform }]) => ({
  ...terraform,
  kind: path.slice('./kinds/'.length, -'.ts'.length).replaceAll('-', '_'),
  converted: { ...named('description', 'labels', 'deletion_protection'), ...terraform.converted },
}));

export const TYPES: ReadonlyMap<string, TerraformType> = new Map(
  KINDS.flatMap((own) =>
    Object.entries({ [own.type]: {}, ...own.otherTypes }).map(([type, keys]) => [type, { ...own, ...keys, type }]),
  ),
);

/** Empty for a kind that no step can declare. */
export const terraformOf = (kind: string): Partial<TerraformKind> => KINDS.find((one) => one.kind === kind) ?? {};

export const ARGUMENTS: ReadonlyMap<string, string> = new Map(Object.entries(PROVIDER));
export const argumentsOf = (type: string) => parseArguments(ARGUMENTS.get(type) ?? '');

/** The attributes that the provider's lists of arguments lack: those that it computes, and those of its older versions. */
const NO_ARGUMENTS: ReadonlySet<string> = new Set([
  ...['id', 'name', 'description', 'labels', 'created_at', 'updated_at', 'modified_at', 'status', 'health', 'timeouts'],
  ...['folder_id', 'cloud_id', 'fqdn', 'url', 'domain', 'type', 'role', 'address', 'version', 'version_info', 'nat'],
  ...['hardware_generation', 'product_ids', 'mac_address', 'nat_ip_version', 'subnet_ids', 'default_security_group_id'],
  ...['v6_cidr_blocks', 'reserved', 'used', 'rotated_at', 'log_group_id', 'instance_group_id'],
  ...['cluster_ca_certificate', 'internal_v4_address', 'external_v4_address', 'internal_v4_endpoint'],
  ...['external_v4_endpoint', 'autofailover', 'external_v6_endpoint', 'replication_source', 'connection_manager'],
  ...['bucket_domain_name', 'revision_id', 'image_size', 'loggroup_id', 'user_domains', 'retention_period'],
  ...['data_stream', 'challenges', 'issued_at', 'issuer', 'not_after', 'not_before', 'serial', 'subject', 'network_id'],
  ...['audiences', 'jwks_url', 'enabled', 'database_path', 'document_api_endpoint', 'tls_enabled', 'ydb_api_endpoint'],
  ...['ydb_full_endpoint'],
]);

/** The paths of the attributes that have a value, and that this version has never heard of. */
export function unknownAttributes(type: string, values: JsonObject): readonly string[] {
  const below = (known: readonly Argument[], block: JsonObject): readonly string[] =>
    Object.entries(block).flatMap(([key, value]) => {
      const argument = known.find(({ name }) => name === key);
      if (argument === undefined) return isSet(value) && !NO_ARGUMENTS.has(key) ? key : [];
      const blocks = argument.type === 'block' ? objectsIn([value].flat()) : [];
      return blocks.flatMap((inner) => below(argument.members, inner)).map((path) => `${key}.${path}`);
    });
  return [...new Set(below(argumentsOf(type), values))];
}
