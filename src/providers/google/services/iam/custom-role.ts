import type { AccessWrite } from '../../../../core/steps/access-review.ts';
import { refusedCharacter } from '../../../../core/text/characters.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import { displayObject, listOf, textAt } from '../../../../core/values/value.ts';
import { isEmptySide, wideningOfWhole } from '../../../kit/access-widening.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import type { AccessEffect } from '../../iam/access-effect.ts';
import { setsPolicies } from '../../iam/broad-roles.ts';

/** A disabled role gives nothing, so enabling it gives all its permissions. */
const GAINED_PERMISSIONS = wideningOfWhole((had, has) => {
  // Nobody holds a new role yet.
  if (isEmptySide(had) || has['stage'] === 'DISABLED') return [];
  const [before, after] = [listOf(had['includedPermissions']), listOf(has['includedPermissions'])];
  const isEnabled = had['stage'] === 'DISABLED';
  const gained = isEnabled ? after : after.filter((permission) => !before.includes(permission));
  return gained.length === 0 ? [] : [`${isEnabled ? 'it is enabled, so ' : ''}its holders gain ${gained.join(', ')}`];
});

export const refinement = refine('iam.roles', {
  noun: 'custom role',
  example: {
    parent: 'organizations/123456789012',
    name: 'bucketLister',
    title: 'Bucket lister',
    includedPermissions: ['storage.buckets.list'],
  },
  naming: {
    fromName: { name: (name) => name },
  },
  input: {
    check: (desired) => {
      const name = textAt(desired, 'name');
      if (name === '' || /\/[\w.]{3,64}$/.test(name)) return [];
      const detail = `The id in "${name}" must have 3 to 64 letters, digits, underscores and dots, and no hyphen.${refusedCharacter(lastId(name), /[\w.]/)}`;
      return [{ path: ['name'], code: 'INVALID_VALUE', detail, isFormat: true }];
    },
  },
  changes: { knownInDepth: true, changeable: ['includedPermissions'] },
  lists: { sets: ['includedPermissions'] },
  requests: {
    // The default view of a list has no permissions.
    options: { list: { view: 'FULL' } },
  },
  dangers: { includedPermissions: GAINED_PERMISSIONS },
  accessEffect,
  traits: {
    broadRole: (role) => (setsPolicies(listOf(role['includedPermissions']).map(String)) ? textAt(role, 'name') : null),
  },
  deletion: { retention: { days: 7, undelete: true } },
  import: {
    // Without a parent, the list has Google's predefined roles.
    listedIn: [],
  },
});

function accessEffect({ desired, change, live }: AccessWrite): AccessEffect {
  const name = textAt(desired, 'name');
  // A restored role is still marked as deleted in the live fields.
  const written = { ...(live?.change.after ?? displayObject(desired)), deleted: change === 'delete' };
  return { role: { name, fields: written }, homes: async () => [name.replace(/\/roles\/.*/, '')] };
}
