import { refusedCharacter } from '../../../../core/text/characters.ts';
import { textAt } from '../../../../core/values/value.ts';
import { refine } from '../../generic/model/refine.ts';

export const refinement = refine('iam.roles', {
  noun: 'custom role',
  knownInDepth: true,
  example: {
    parent: 'organizations/123456789012',
    name: 'bucketLister',
    title: 'Bucket lister',
    includedPermissions: ['storage.buckets.list'],
  },
  name: ['{parent}/roles/{name}', 'projects/{project}/roles/{name}'],
  check: (desired) => {
    const name = textAt(desired, 'name');
    if (name === '' || /\/[\w.]{3,64}$/.test(name)) return [];
    const detail = `The id in "${name}" must have 3 to 64 letters, digits, underscores and dots, and no hyphen.${refusedCharacter(name.replace(/.*\//, ''), /[\w.]/)}`;
    return [{ path: ['name'], code: 'INVALID_VALUE', detail, isFormat: true }];
  },
  sets: ['includedPermissions'],
  // The default view of a list has no permissions.
  always: { list: { view: 'FULL' } },
  retention: { days: 7, undelete: true },
  // Without a parent, the list has Google's predefined roles.
  listedIn: [],
  fromName: { name: (name) => name },
});
