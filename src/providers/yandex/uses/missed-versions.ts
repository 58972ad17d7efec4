// A deployment keeps the versions that its variables had when it was made.

import type { MissesVersion } from '../../../core/steps/catalogue.ts';
import { displayObject, isMap, isUnknown, listAt, textAt } from '../../../core/values/value.ts';
import { findKind } from '../actions.ts';
import { fieldKey } from '../define-kind.ts';

/** For the kinds that write a secret's entries: a version, and a key. */
export function missesVersionOf(resourceType: string): MissesVersion | undefined {
  const entryKeys = findKind(resourceType)?.child?.entryKeys;
  if (entryKeys === undefined) return undefined;
  return (version, { type, desired, written, live }) => {
    const [secretId, keys] = [textAt(version.desired, 'lockbox_id'), entryKeys(displayObject(version.desired))];
    const variables = listAt(desired, 'lockbox_variables')
      .filter(isMap)
      .filter((one) => (one['id'] === secretId || isUnknown(one['id'])) && keys.includes(textAt(one, 'key')));
    if (variables.length === 0) return null;
    const pinned = variables.map((one) => one['version_id']);
    if (pinned.some((id) => typeof id === 'string' && id !== version.resource['version_id'])) return 'fixed';
    const deploys = findKind(type)?.fields.some((one) => one.change === 'deploy' && written.includes(fieldKey(one)));
    if (!deploys) return pinned.includes(undefined) ? 'latest' : null;
    return listAt(live?.usage?.('after') ?? {}, 'tagged_ids').includes(secretId) ? 'pinned' : null;
  };
}
