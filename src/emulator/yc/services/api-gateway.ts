import { isObject, type JsonObject, nonEmpty, objectAt, stringAt } from '../../json.ts';
import { invalid, notFound, RpcFailure } from '../cli/failures.ts';
import { type Call, type Command, TARGET } from '../resources/command.ts';
import { newId } from '../world/ids.ts';
import { partOf, storedOf } from '../world/services.ts';
import type { Stored } from '../world/state.ts';
import { edit, type Service, serviceCommands, targetIn } from './define.ts';
import { existing, fileAt, idOf, secondsIn, within } from './flag-values.ts';
import { CERTIFICATE } from './kms-lockbox-certificates.ts';
import { LOG_FLAGS, logOptions } from './logging.ts';

const API_GATEWAY: Service = {
  words: 'serverless api-gateway',
  noun: 'API gateway',
  idPrefix: 'd5d',
  statuses: ['ACTIVE', 'CREATING', 'UPDATING'],
  hasGrants: true,
  required: ['spec'],
  settings: {
    // Only `get-spec` shows it.
    spec: { type: 'string', path: 'spec', value: () => undefined },
    variables: {
      type: 'map',
      path: 'variables',
      value: (_, { flags }) => nonEmpty(typed(flags.map('variables') ?? {})),
    },
    'execution-timeout': {
      type: 'string',
      path: 'execution_timeout',
      value: (text) => `${within('execution_timeout', secondsIn(text), 0, 600)}s`,
    },
    'network-id': idOf('network', 'connectivity.network_id'),
    ...LOG_FLAGS,
  },
  defaults: { execution_timeout: '300s', connectivity: {} },
  afterSettings(call, gateway) {
    const { id, row, parts } = gateway;
    if (call.world.knobs.services?.gatewayUpdateResets) resetOthers(call, gateway);
    row['domain'] = `${id}.apigw.yandexcloud.net`;
    row['log_options'] = logOptions(objectAt(row, 'log_options'), call);
    const path = call.flags.text('spec');
    if (path !== undefined) parts['spec'] = [specificationAt(path, call)];
  },
};

/** Resets the settings for which the command has no flag. */
function resetOthers({ flags }: Call, { row }: Stored): void {
  if (!flags.has('variables')) row['variables'] = undefined;
  if (!flags.has('execution-timeout')) row['execution_timeout'] = '300s';
  if (!flags.has('network-id')) row['connectivity'] = {};
  if (!Object.keys(LOG_FLAGS).some((flag) => flags.has(flag))) row['log_options'] = undefined;
}

function typed(variables: Readonly<Record<string, string>>): JsonObject {
  const typedValue = (text: string) => {
    if (/^(0|-?[1-9]\d*)$/.test(text)) return { int_value: text };
    return text === 'true' || text === 'false' ? { bool_value: text === 'true' } : { string_value: text };
  };
  return Object.fromEntries(Object.entries(variables).map(([name, text]) => [name, typedValue(text)]));
}

/** JSON is kept as an object. YAML is kept as the text `yaml`, because its parser would slow every start of the fake. */
function specificationAt(path: string, call: Call): JsonObject {
  const text = fileAt(path, call);
  if (!['openapi', 'info', 'paths'].every((key) => new RegExp(`(^|")${key}"?:`, 'm').test(text)))
    throw invalid('The specification is not valid OpenAPI 3.0');
  try {
    return JSON.parse(text);
  } catch {
    return { yaml: text };
  }
}

/** The cloud writes the gateway's address into the specification. */
function specText(gateway: Stored): string {
  const [spec = {}, url] = [partOf(gateway, 'spec')[0], `https://${gateway.row['domain']}`];
  const yaml = stringAt(spec, 'yaml');
  if (yaml === undefined) return JSON.stringify({ ...spec, servers: [{ url }] }, null, 2);
  return /^servers:/m.test(yaml) ? yaml : `${yaml.trimEnd()}\nservers:\n- url: ${url}\n`;
}

function domainsOf({ row }: Stored): readonly JsonObject[] {
  const domains = row['attached_domains'];
  return Array.isArray(domains) ? domains.filter(isObject) : [];
}

function addDomain(call: Call, gateway: Stored): void {
  const domain = call.flags.text('domain');
  const certificate_id = existing(CERTIFICATE, call.flags.text('certificate-id'), call);
  const attached = storedOf(call.world.state, API_GATEWAY.words).flatMap(domainsOf);
  if (attached.some((one) => one['domain'] === domain))
    throw new RpcFailure('AlreadyExists', `Domain ${domain} is already attached`);
  const added = { domain_id: newId(API_GATEWAY.idPrefix), certificate_id, enabled: true, domain };
  gateway.row['attached_domains'] = [...domainsOf(gateway), added];
}

function removeDomain({ flags }: Call, gateway: Stored): void {
  const kept = domainsOf(gateway).filter((one) => one['domain_id'] !== flags.text('domain-id'));
  if (kept.length === domainsOf(gateway).length) throw notFound(`Domain ${flags.text('domain-id')} not found`);
  gateway.row['attached_domains'] = kept;
}

export const apiGatewayCommands: readonly Command[] = [
  ...serviceCommands(API_GATEWAY),
  {
    ...edit(API_GATEWAY, 'add-domain', { domain: 'string', 'certificate-id': 'string' }, addDomain),
    required: ['domain', 'certificate-id'],
  },
  { ...edit(API_GATEWAY, 'remove-domain', { 'domain-id': 'string' }, removeDomain), required: ['domain-id'] },
  {
    words: `${API_GATEWAY.words} get-spec`,
    flags: TARGET,
    run(call) {
      const gateway = targetIn(API_GATEWAY, call);
      const text = specText(gateway);
      const isBare = call.world.knobs.services?.bareSpec === true && text.startsWith('{');
      return { output: isBare ? JSON.parse(text) : { api_gateway_id: gateway.id, openapi_spec: text } };
    },
  },
];
