import { type GuardSpec, NO_GUARD } from '../core/step.ts';
import { isTemplate } from './template/compiler.ts';
import type { Findings } from './yaml/findings.ts';
import { asMap, checkKeys, literalText } from './yaml/shape.ts';
import { child, type MapNode, type Place, positionText, type TreeNode } from './yaml/tree.ts';

interface GuardKey {
  readonly field: keyof GuardSpec;
  readonly description: string;
  readonly pattern: RegExp;
  /** The value may be written with or without it. */
  readonly prefix?: string;
}

const ID = /^[^\s/]{1,100}$/;
const GUARD_KEYS: Readonly<Record<string, GuardKey>> = {
  require_org: {
    field: 'requireOrg',
    description: 'an organisation number',
    pattern: /^\d{1,25}$/,
    prefix: 'organizations/',
  },
  require_org_display_name: {
    field: 'requireOrgDisplayName',
    description: 'a display name',
    pattern: /^\S(.{0,500}\S)?$/su,
  },
  require_billing_account: {
    field: 'requireBillingAccount',
    description: 'a billing account id',
    pattern: ID,
    prefix: 'billingAccounts/',
  },
  require_cloud_id: { field: 'requireCloudId', description: 'a cloud id', pattern: ID },
  require_folder: { field: 'requireFolder', description: 'a folder id', pattern: ID },
};
const GUARD_ENTRIES = Object.entries(GUARD_KEYS);

/** The guard of one source: a step, defaults, infra.yaml or the caller. */
export interface GuardLevel {
  readonly source: string;
  readonly spec: GuardSpec;
  readonly node: MapNode | null;
}

/** Reads the key `guard` of a mapping, if it has one. */
export function readGuard(owner: MapNode | null, source: string, findings: Findings): GuardLevel | null {
  const node = asMap(child(owner, 'guard'), 'guard', findings);
  if (node === null) return null;
  checkKeys(node, Object.keys(GUARD_KEYS), 'guard', findings);
  const spec = { ...NO_GUARD };
  for (const [key, rule] of GUARD_ENTRIES) spec[rule.field] = readPin(child(node, key), `guard.${key}`, rule, findings);
  return { source, spec, node };
}

function readPin(node: TreeNode | null, what: string, rule: GuardKey, findings: Findings): string | null {
  const text = node && literalText(node, what, findings);
  if (node === null || text === null) return null;
  if (isTemplate(text)) {
    const detail = `${what} must be a literal: a template could change the guard together with the target.`;
    return findings.invalid(detail, node);
  }
  const { description, pattern, prefix = '' } = rule;
  const bare = text.startsWith(prefix) ? text.slice(prefix.length) : text;
  if (pattern.test(bare)) return bare;
  const expected = prefix === '' ? description : `${description}, with or without ${prefix}`;
  return findings.invalid(`${what} must be ${expected}, not ${JSON.stringify(text.slice(0, 60))}.`, node);
}

/** Combines a step's guards, given most specific first. Two different values for one key are an error. */
export function addGuards(levels: readonly GuardLevel[], address: string, step: Place, findings: Findings) {
  if (levels.length === 0) return null;
  const total = { ...NO_GUARD };
  for (const [key, { field }] of GUARD_ENTRIES) {
    const [first, ...others] = levels.filter(({ spec }) => spec[field] !== null);
    if (first === undefined) continue;
    total[field] = first.spec[field];
    for (const other of others.filter(({ spec }) => spec[field] !== total[field])) {
      const place = child(other.node, key);
      const source = place === null ? other.source : `${other.source} (${positionText(place)})`;
      const detail = `guard.${key}: ${first.source} says ${total[field]}, ${source} says ${other.spec[field]}.`;
      findings.add('GUARD_CONTRADICTION', detail, child(first.node, key) ?? step, { address });
    }
  }
  return total;
}
