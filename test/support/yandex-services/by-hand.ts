// Takes the changes of a plan for somebody else's, and lists those that drift would miss.

import { baselineOf, changesSince, omissionsOf } from '../../../src/core/changes/baseline.ts';
import { isAtOrBelow } from '../../../src/core/value-paths.ts';
import { type Json, mapMembers } from '../../../src/core/values/value.ts';
import { kindOf } from '../../../src/providers/yandex/actions.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';
import { fieldKey } from '../../../src/providers/yandex/define-kind.ts';
import { METADATA_ITEMS } from '../../../src/providers/yandex/inputs/machine-settings.ts';
import { outlineOf } from '../../../src/providers/yandex/machine/metadata.ts';
import { undeclaredOf } from '../../../src/providers/yandex/read/compare.ts';
import type { YcCloud } from '../cloud/yandex.ts';

export const LOG = '.infra/eventlog.jsonl';

/** The undeclared parts of these declared lists have names of their own. */
const REPORTED_AS: Readonly<Record<string, string>> = {
  permissions: 'undeclared_permissions',
  target_groups: 'health_checks',
  ...mapMembers(METADATA_ITEMS, (item) => `metadata.${item}`),
};

type Plan = Awaited<ReturnType<YcCloud['plan']>>['plan'];
type PlannedStep = Plan['steps'][number];

interface DriftEntry {
  readonly urn: string;
  readonly diff?: object;
  readonly unmanaged_fields?: readonly { readonly path: string }[];
}

/** The changed fields that a read shows. A key or a secret's version can't be edited: its update makes another. */
function editedFields({ kind, diff }: PlannedStep) {
  const { fields, child } = kindOf(kind ?? '');
  if (child !== undefined && child.keyOf === undefined) return [];
  const edited = fields.filter((field) => fieldKey(field) in diff && field.change !== 'unreadable');
  // Beside another field, the labels differ only in infra's own hash.
  return edited.length > 1 ? edited.filter(({ change }) => change !== 'labels') : edited;
}

/** The edited fields that `drift --strict` does not report against this log. */
export async function unnoticed(cloud: YcCloud, { steps }: Plan, log: string): Promise<readonly string[]> {
  const { stdout } = await cloud.run(['drift', 'playbook.yaml', '--strict', '--eventlog', log, '--format', 'json']);
  const resources: readonly DriftEntry[] = JSON.parse(stdout).resources;
  return steps.flatMap((step) => {
    const { diff, unmanaged_fields: undeclared = [] } = resources.find(({ urn }) => urn === step.urn) ?? {};
    const paths = [...Object.keys(diff ?? {}), ...undeclared.map(({ path }) => path)];
    // A version without variables looks like one whose variables are hidden, so drift names it under "Not checked".
    const hadNoVariables = JSON.stringify(step.diff['environment']?.actual) === '{}';
    if (hadNoVariables && stdout.includes('DEPLOYMENT_UNCHECKED')) paths.push('environment');
    const isFound = (key = '') => paths.some((path) => isAtOrBelow(path, key));
    const missed = editedFields(step).filter(
      (field) => !isFound(fieldKey(field)) && !isFound(field.isListOf ?? REPORTED_AS[fieldKey(field)]),
    );
    return missed.map((field) => `${log}: ${step.address}.${fieldKey(field)}`);
  });
}

/** The edited fields whose change a baseline would neither show nor call unchecked, if no step declared them. */
export function unwatchedIfUndeclared(step: PlannedStep): readonly string[] {
  const kind = step.kind ?? '';
  // A list of ids is watched as the field of one id, and `unnoticed` covers a new label.
  const keys = editedFields(step)
    .filter(({ isListOf, change }) => isListOf === undefined && change !== 'labels')
    .map(fieldKey);
  return keys.flatMap((key) => {
    const item = METADATA_ITEMS[key];
    const metadataWith = (value: unknown) => (item === undefined ? undefined : outlineOf({ [item]: String(value) }));
    const seenAs = (value: unknown) =>
      undeclaredOf({ kind, fields: { [key]: value as Json }, labels: {}, metadata: metadataWith(value) })({});
    const [baseline, now] = [baselineOf(seenAs(step.diff[key]?.actual)), seenAs(step.diff[key]?.desired)];
    const changes = changesSince(baseline, now, { catalogue: yandexCatalogue, resourceType: kind });
    return changes.length + omissionsOf(baseline, now).length > 0 ? [] : `${kind}.${key}`;
  });
}
