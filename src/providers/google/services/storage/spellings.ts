import { mapAt, textAt } from '../../../../core/values/value.ts';
import { lastId, mayBeOfProject, OF_FUNCTIONS, type Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = {
  namesIn: ({ name }) => [name.replace(/^projects\/_\/buckets\//, 'b/').replace(/^(b\/[^/]+)\/objects\//, '$1/o/')],
  logsIds: true,
  rolesInFields: /^roles\/storage\.legacy/,
  nameOfAsset: ({ name, type }) => (type.endsWith('/Bucket') ? `b/${name}` : name),
  madeBy: ({ name }) => (/^b\/gcf-(v2-)?(sources|uploads)-\d+[-.]/.test(name) ? OF_FUNCTIONS : null),
  notInInventory: ['storage.buckets.objects'],
  contents: ['storage.buckets.objects'],
  // A new bucket gives these roles to the basic roles of its project.
  isDefaultGrant: ({ role, member }, fields) =>
    mayBeOfProject(member, lastId(textAt(mapAt(fields, '@options'), 'project'))) &&
    /^roles\/storage\.legacy\w+Owner project(Owner|Editor):|^roles\/storage\.legacy\w+Reader projectViewer:/.test(
      `${role} ${member}`,
    ),
};
