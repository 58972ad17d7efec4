// The settings of other resources that can override those of a machine, or of a firewall policy's rule.

import type { Omission } from '../../../../core/changes/ignored-by-drift.ts';
import type { Diagnostic } from '../../../../core/diagnostics.ts';
import { objectsAt } from '../../../../core/value-paths.ts';
import { type JsonObject, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { isEntryOfStep } from '../../generic/model/guarding-lists.ts';
import type { Live } from '../../generic/model/requests.ts';
import { segment } from '../../names.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';
import { projectOf } from '../../tables/names.ts';

/** The first rule that matches decides, so somebody else's rule can override a step's. */
export function rulesOfOthers(
  { name, holder = {} }: Live,
  entries: readonly ValueObject[],
  isBuiltIn: (rule: JsonObject) => boolean,
): readonly Omission[] {
  const policy = name.slice(0, name.lastIndexOf('/rules/'));
  const hasStep = ({ priority = 0 }: JsonObject) => isEntryOfStep(`${policy}/rules/${priority}`, entries);
  const isWhole = objectsAt(holder, 'rules').every((rule) => isBuiltIn(rule) || hasStep(rule));
  return isWhole ? [] : [{ reason: 'added_rules', path: 'rules', of: policy }];
}

const ITEMS = 'commonInstanceMetadata.items';
/** The items that run code on every machine of a project, or open its serial console. */
const OPENS_MACHINES = /(startup|shutdown|specialize)-script|^serial-port-enable$/;

/** The items are null if they can't be read. */
export async function projectItems(
  project: string,
  reads: Reads,
): Promise<{ readonly items: readonly JsonObject[] | null; readonly why?: Diagnostic }> {
  const path = `compute/v1/projects/${segment(project)}`;
  const answer = await reads.get({ service: 'compute.googleapis.com', method: 'GET', path });
  if (answer.kind === 'ok') return { items: objectsAt(answer.value, ITEMS) };
  // The same host has just served the machine, so only an endpoint that lacks this method responds like that.
  return answer.status === 404 || answer.isErrorPage ? { items: [] } : { items: null, why: answer.why };
}

/** The metadata items of the machine's project that can let somebody in, and that its baseline does not have. */
export async function itemsOfProject({ name }: Live, reads: Reads): Promise<readonly Omission[]> {
  const project = projectOf(name);
  const { items, why } = await projectItems(project, reads);
  if (items === null) return [{ reason: 'unread_metadata', path: ITEMS, why }];
  return items
    .map((item) => textAt(item, 'key'))
    .filter((key) => OPENS_MACHINES.test(key))
    .map((key) => ({ reason: 'project_metadata', path: ITEMS, of: `projects/${project}/metadata/${key}` }));
}
