import { expect, it } from 'vitest';
import { locateGoogle } from '../../../../../src/providers/google/services/cloudresourcemanager/locate-in-hierarchy.ts';
import { urnResource } from '../../../../../src/views/model/resources.ts';

const FOLDER = 'google:cloudresourcemanager:folder:';
const PROJECT = 'google:cloudresourcemanager:project:';
const KNOWN = [
  { ...urnResource(`${FOLDER}organizations/1/teams/web`, {}, 'folders/7'), key: 'folders[web]' },
  { ...urnResource(`${PROJECT}shop`, { parent: 'folders/7' }, 'projects/42'), key: 'project' },
  urnResource('google:storage:buckets:b/assets', { '@options': { project: 'shop' } }),
  urnResource(`${FOLDER}folders/11/a`, {}, 'folders/10'),
  urnResource(`${FOLDER}folders/10/b`, {}, 'folders/11'),
];
const WEB = 'organisation 1 > folder teams > folder web';
const SHOP = `${WEB} > project shop`;

it.each([
  [`${FOLDER}folders/7/dev`, {}, `${WEB} > folder dev`],
  [`${PROJECT}p`, { parent: '(known after apply: folders[web].resource.name)' }, `${WEB} > project p`],
  [`${PROJECT}p`, { parent: 'folders/by-display-name/teams/web' }, `${WEB} > project p`],
  [`${PROJECT}p`, { parent: 'folders/8' }, 'folder 8 > project p'],
  [`${PROJECT}p`, {}, 'project p'],
  ['google:serviceusage:service:shop/run.googleapis.com', { project_id: 'shop' }, SHOP],
  ['google:pubsub:topics:projects/shop/topics/b/x', {}, SHOP],
  ['google:pubsub:topics:projects/42/topics/t', {}, SHOP],
  ['google:pubsub:topics:projects/other/topics/t', {}, 'project other'],
  ['google:iam:binding:x', { resource: '//storage.googleapis.com/projects/_/buckets/assets' }, SHOP],
  ['google:iam:binding:x', { resource: '//storage.googleapis.com/projects/_/buckets/unknown' }, ''],
  ['google:iam:binding:x', { resource: 'projects/(known after apply: project.resource.projectId)' }, SHOP],
  ['google:storage:objects:b/assets/o/projects/other/x', {}, SHOP],
  ['google:billingbudgets:budgets:billingAccounts/A-B/budgets/x', {}, 'billing account A-B'],
  [`${PROJECT}p`, { parent: 'folders/10' }, 'folder 10 > folder b > folder a > project p'],
])('%s with %j lies in %j', (urn, fields, expected) => {
  const resource = { ...urnResource(urn, fields), needs: ['project', 'folders[web]'] };
  const path = locateGoogle([...KNOWN, resource])(resource);
  expect(path.map(({ kind, name }) => `${kind} ${name}`).join(' > ')).toBe(expected);
});
