// The stack `base` has the old access, and `app` may get the new. Both are in an environment after that of `ground`.
import type { Declared } from '../../judge/access.ts';
import { PROJECT, PROJECT_ID } from '../../simulation/kinds/google-kind.ts';
import { GOOGLE, yamlOf } from '../repository.ts';
import { GRANT, type Step, topic } from '../uses.ts';
import type { AccessWorld } from './table.ts';

export const [ANN, BO, CY] = ['ann@acme.example', 'bo@acme.example', 'cy@acme.example'];
/** The topic that the edit adds to the earlier environment. */
export const CANARY = 'canary';

const DI = 'di@acme.example';
const DATASET = `${PROJECT}/datasets/sales`;
const READER = 'roles/bigquery.dataViewer';
const NEW_ROLES: Readonly<Record<AccessWorld['to'], string>> = {
  'to-step': READER,
  'to-list': READER,
  'to-other-role': 'roles/bigquery.dataEditor',
  'to-project': 'roles/bigquery.admin',
  'to-group': 'roles/bigquery.studioAdmin',
};

export function declaredRoles({ to }: AccessWorld): readonly [before: Declared, after: Declared] {
  return [
    { [ANN]: READER, [BO]: READER, [DI]: READER },
    { [ANN]: NEW_ROLES[to], [CY]: READER, [DI]: READER },
  ];
}

export function playbooksOf(world: AccessWorld, isEdited: boolean): Record<string, string> {
  const { from, to, move } = world;
  const people = isEdited ? [CY, DI] : [ANN, BO, DI];
  const listed = [...(from === 'from-list' ? people : []), ...(isEdited && to === 'to-list' ? [ANN] : [])];
  const sales = dataset(listed, from === 'from-protected');
  const source = [...(to === 'to-list' ? [] : [sales]), ...oldSteps(world, people)];
  const target = [...(to === 'to-list' ? [sales] : []), ...(isEdited ? newSteps(world) : [])];
  const stacks = {
    ground: isEdited ? [topic(CANARY)] : [],
    base: move === 'in-stack' ? [...source, ...target] : source,
    app: move === 'in-stack' ? [] : target,
  };
  const config = {
    exclusive: true,
    stacks: Object.fromEntries(Object.keys(stacks).map((name) => [name, { playbooks: [`${name}.yaml`] }])),
    environments: { staging: { stacks: ['ground'] }, prod: { stacks: ['base', 'app'], after: ['staging'] } },
  };
  const files = Object.entries(stacks).map(([name, steps]) => [`${name}.yaml`, playbook(name, steps)]);
  return { 'infra.yaml': yamlOf(config), ...Object.fromEntries(files) };
}

function playbook(name: string, steps: readonly Step[]): string {
  const workflow = [topic(`${name}_filler`), ...steps];
  return yamlOf({
    apiVersion: 'infra/v1',
    metadata: { name },
    defaults: { reconcile: 'enforce', ...GOOGLE },
    workflow,
  });
}

function oldSteps({ from }: AccessWorld, people: readonly string[]): Step[] {
  if (from === 'from-list') return [];
  if (from === 'from-group') return group('blue', READER, people);
  if (from === 'from-closed-group') return group('blue', READER, people, { authoritative: true });
  return [onDataset('blue', READER, people, from === 'from-authoritative' ? { authoritative: 'roles' } : {})];
}

function newSteps({ to }: AccessWorld): Step[] {
  if (to === 'to-list') return [];
  if (to === 'to-group') return group('green', NEW_ROLES[to], [ANN]);
  if (to === 'to-project') return [onProject('green', NEW_ROLES[to], `user:${ANN}`)];
  return [onDataset('green', NEW_ROLES[to], [ANN])];
}

function dataset(readers: readonly string[], protect: boolean): Step {
  const owners = { role: 'OWNER', specialGroup: 'projectOwners' };
  const access = [owners, ...readers.map((userByEmail) => ({ role: 'READER', userByEmail }))];
  const input = { name: DATASET, location: 'EU', access };
  return { step: 'sales', action: 'google.bigquery.datasets.ensure', input, ...(protect && { protect }) };
}

function onDataset(step: string, role: string, people: readonly string[], more: object = {}): Step {
  const members = people.map((address) => `user:${address}`);
  const input = { resource: `//bigquery.googleapis.com/${DATASET}`, role, members, ...more };
  return { step, action: 'google.iam.bindings.ensure', input };
}

function onProject(step: string, role: string, member: string): Step {
  return { step, action: GRANT, input: { project_id: PROJECT_ID, role, member } };
}

function group(step: string, role: string, people: readonly string[], more: object = {}): Step[] {
  const id = `${step}@acme.example`;
  const labels = { 'cloudidentity.googleapis.com/groups.discussion_forum': '' };
  return [
    {
      step,
      action: 'google.cloudidentity.groups.ensure',
      input: { parent: 'customers/C01', groupKey: { id }, labels },
    },
    onProject(`${step}_role`, role, `group:${id}`),
    {
      step: `${step}_members`,
      loop: { in: people, iterator: 'person' },
      action: 'google.cloudidentity.groups.memberships.ensure',
      input: { parent: `{{ steps.${step}.resource.name }}`, preferredMemberKey: { id: '{{ iter.person }}' }, ...more },
    },
  ];
}
