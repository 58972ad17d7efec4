import { type JsonObject, nonEmpty } from '../../json.ts';
import { ClientFailure, invalid, invalidField, RECORDED } from '../cli/failures.ts';
import { type Flags, parseProperties } from '../cli/flags.ts';
import { int64, message } from '../cli/output.ts';
import { parseCidr } from '../world/cidr.ts';
import { newId, VPC_PREFIX } from '../world/ids.ts';
import { checkDescription } from '../world/kinds.ts';
import type { Rule } from '../world/state.ts';
import type { Call } from './command.ts';
import { dependency } from './lookup.ts';

const TARGETS = ['v4-cidrs', 'v6-cidrs', 'security-group-id', 'security-group-name', 'predefined'];
const KNOWN = ['description', 'direction', 'port', 'from-port', 'to-port', 'protocol', ...TARGETS];
const PROTOCOLS: Readonly<Record<string, string>> = { any: '-1', icmp: '1', tcp: '6', udp: '17', ipv6_icmp: '58' };
const PREDEFINED = ['self_security_group', 'loadbalancer_healthchecks'];
const MAX_PORT = 65_535;

export function parseRules(call: Call, flag: string): readonly Rule[] {
  return call.flags.texts(flag).map((text) => ruleOf(call, parseProperties(flag, text, KNOWN)));
}

/** A new network's default group allows all traffic. */
export function defaultRules(call: Call): readonly Rule[] {
  const texts = ['ingress', 'egress'].map((direction) => `direction=${direction},port=any,v4-cidrs=[0.0.0.0/0]`);
  return texts.map((text) => ruleOf(call, parseProperties('rule', text, KNOWN)));
}

function ruleOf(call: Call, properties: Flags): Rule {
  const protocol = protocolOf(properties);
  const description = properties.text('description') ?? '';
  checkDescription(description);
  const ports = portsOf(properties, protocol.number);
  const group = properties.text('security-group-id') ?? properties.text('security-group-name');
  const rule: Rule = {
    id: newId(VPC_PREFIX),
    description,
    direction: directionOf(properties),
    ...(ports === undefined ? {} : { ports }),
    protocolName: protocol.name,
    protocolNumber: protocol.number,
    v4Cidrs: cidrs(properties, 'v4-cidrs'),
    v6Cidrs: properties.texts('v6-cidrs'),
    securityGroupId: group === undefined ? '' : dependency(call, 'security_group', properties).id,
    predefinedTarget: properties.text('predefined') ?? '',
  };
  checkTarget(rule);
  return rule;
}

function directionOf(properties: Flags): Rule['direction'] {
  const direction = properties.text('direction')?.toUpperCase();
  if (direction === 'INGRESS' || direction === 'EGRESS') return direction;
  if (direction === undefined) throw new ClientFailure('for rule spec direction field is required');
  throw new ClientFailure(`unknown direction "${properties.text('direction')}" in rule spec`);
}

function protocolOf(properties: Flags): { readonly name: string; readonly number: string } {
  const protocol = (properties.text('protocol') ?? 'any').toLowerCase();
  const number = PROTOCOLS[protocol];
  if (number !== undefined) return { name: protocol.toUpperCase(), number };
  if (/^\d{1,3}$/.test(protocol) && Number(protocol) < 256) {
    const [name = ''] = Object.entries(PROTOCOLS).find(([, known]) => known === protocol) ?? [];
    return { name: name.toUpperCase(), number: protocol };
  }
  throw new ClientFailure(`unknown protocol "${protocol}" in rule spec`);
}

/** `yc` demands ports for tcp, udp and any. */
function portsOf(properties: Flags, protocol: string): Rule['ports'] {
  const port = properties.text('port');
  const from = properties.text('from-port');
  const to = properties.text('to-port');
  if (port === undefined && from === undefined && to === undefined) {
    if (['-1', '6', '17'].includes(protocol)) throw RECORDED.missing_rule_port();
    return undefined;
  }
  if (port !== undefined && (from !== undefined || to !== undefined))
    throw new ClientFailure('for rule spec port and [from/to]-port fields can not be used together');
  if (port === 'any') return undefined;
  const ports = { from: portNumber(port ?? from), to: portNumber(port ?? to) };
  if (ports.from > ports.to) throw invalidField('rule_specs.ports', 'from_port must be less than or equal to to_port');
  return ports;
}

function portNumber(text: string | undefined): number {
  if (text === undefined) throw RECORDED.missing_rule_port();
  if (!/^\d+$/.test(text)) throw new ClientFailure(`invalid port "${text}" in rule spec`);
  if (Number(text) > MAX_PORT) throw invalidField('rule_specs.ports', `Value must be in the range 0-${MAX_PORT}`);
  return Number(text);
}

function cidrs(properties: Flags, name: string): readonly string[] {
  const found = properties.texts(name);
  for (const text of found) if (!parseCidr(text)?.strict) throw invalid(`Cannot parse address: ${text}`);
  return found;
}

function checkTarget(rule: Rule): void {
  const targets = [rule.v4Cidrs.length + rule.v6Cidrs.length > 0, rule.securityGroupId, rule.predefinedTarget];
  if (targets.filter(Boolean).length !== 1) throw invalidField('rule_specs.target', 'Exactly one target is required');
  if (rule.predefinedTarget !== '' && !PREDEFINED.includes(rule.predefinedTarget))
    throw invalidField('rule_specs.predefined_target', `Unknown target ${rule.predefinedTarget}`);
}

export function ruleJson(rule: Rule): JsonObject {
  return message({
    id: rule.id,
    description: rule.description,
    direction: rule.direction,
    ports: rule.ports && message({ from_port: int64(rule.ports.from), to_port: int64(rule.ports.to) }),
    protocol_name: rule.protocolName,
    protocol_number: rule.protocolNumber,
    cidr_blocks: nonEmpty(message({ v4_cidr_blocks: rule.v4Cidrs, v6_cidr_blocks: rule.v6Cidrs })),
    security_group_id: rule.securityGroupId,
    predefined_target: rule.predefinedTarget,
  });
}
