// A variable without `version_id` gets the version that is current at the deployment, and keeps it after a rotation.

import type { Omission } from '../../../core/changes/ignored-by-drift.ts';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { displayObject, type JsonObject, textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reader-support.ts';
import type { Target } from '../../read-records.ts';
import { ALL_KINDS } from '../actions.ts';
import { objectsAt } from '../inputs/fields.ts';
import { unpinnedNames } from '../inputs/serverless.ts';
import type { Live } from '../live-resource.ts';
import type { Reads } from '../yc/reads.ts';
import { readUsed } from './related-folders.ts';

const VARIABLES = 'lockbox_variables';

/** Warns of each such variable whose secret has moved on. That takes a further read, which a plan saves. */
export async function withStaleVersions(
  seen: PresentObservation,
  live: Live,
  target: Target,
  reads: Reads,
): Promise<PresentObservation> {
  const secrets = ALL_KINDS.find(({ links }) => links.namedIn?.input === VARIABLES);
  if (!target.checksUndeclared || secrets === undefined || !(VARIABLES in live.fields)) return seen;
  const unpinned = unpinnedNames(displayObject(target.desired)[VARIABLES] ?? null);
  const variables = objectsAt(live.fields, VARIABLES).filter((one) => unpinned.includes(one['environment_variable']));
  const warnings = [...seen.warnings];
  const omitted: Omission[] = [];
  for (const [id, ofSecret] of Map.groupBy(variables, (one) => textAt(one, 'id'))) {
    const secret = await discovery(() => readUsed(secrets, id, reads));
    const current = secret.kind === 'failed' ? undefined : secret.found?.currentItem;
    const why = secret.kind === 'failed' ? secret.why : undefined;
    if (current === undefined) omitted.push({ reason: 'unread_versions', path: VARIABLES, why });
    else warnings.push(...ofSecret.flatMap((variable) => staleWarning(variable, current) ?? []));
  }
  return { ...seen, warnings, omitted: async () => omitted };
}

function staleWarning(
  { environment_variable: name, id, version_id: deployed }: JsonObject,
  current: string,
): Diagnostic | null {
  if (deployed === current) return null;
  const detail = `${name} still has the version ${deployed} of the secret ${id}, whose current version is ${current}.`;
  return diagnostic('ACTION_NEEDED', detail, {
    hint: `To deploy that version, give the variable version_id: ${current}.`,
  });
}
