// The team ends an open edit in one of the ways that its warning offers.
import type { Diagnostic, Plan } from '@stateless-infra/infra';
import { isYandex } from '../kinds/catalogue.ts';
import { liveForm, livePath, type MutableField, withoutPositions } from '../kinds/kind.ts';
import { fieldsNamedBy } from '../oracle/edits.ts';
import {
  Breach,
  type Command,
  declaredLabel,
  declaredValue,
  liveValueOf,
  stepsOf,
  thingsLabelled,
} from '../oracle/seen.ts';
import { addressOf, type Declared, type Resource } from '../playbooks.ts';
import { isSame } from '../values.ts';
import { labelOf, type Thing } from '../world/things.ts';
import type { Team } from './hints.ts';

interface OpenEdit extends Team {
  readonly resource: Resource;
  readonly declared: Declared;
  readonly field: MutableField;
  readonly thing: Thing;
}

/** By the words that offer them. The manual offers `create_only`. */
const WAYS: readonly (readonly [RegExp, (edit: OpenEdit) => unknown])[] = [
  [/declare the live value|put the line back/, declareLiveValue],
  [/Declare the value that you want/, ({ resource, field, dice }) => setLine(resource, field, dice.pick(field.values))],
  [
    /change the step's "revision"/,
    ({ resource, nextNumber }) => Object.assign(resource.edits, { revision: 10 + nextNumber() }),
  ],
  [/with the cloud's own tools/, editByHand],
  [/create_only/, leaveToOthers],
];

/** False if the team has done nothing, and runs the hint's command instead. */
export function endWithoutCommand(team: Team, plan: Command<Plan>, warning: Diagnostic): boolean {
  const { terminal, stack, story, dice } = team;
  const { address, detail, hint } = warning;
  const declared = plan.declared.find((one) => one.address === address);
  const playbook = terminal.playbooksOf(stack).find(({ file }) => file === declared?.file);
  const resource = playbook?.resources.find((one) => addressOf(one) === address);
  if (declared === undefined || playbook === undefined || resource === undefined)
    throw new Breach(8, 'an open edit names no step', `${address} ${detail}`);
  const id = stepsOf(plan.document).find((step) => step.address === address)?.resource_id;
  const thing = plan.things.get(id ?? '') ?? thingsLabelled(plan.things, declaredLabel(declared))[0];
  const [field] = fieldsNamedBy(warning, declared);
  const offers = `${hint} ${isYandex(resource.kind) ? '' : 'create_only'}`;
  const [pattern, way] = dice.maybe(WAYS.filter(([words]) => words.test(offers))) ?? [];
  if (field === undefined || thing === undefined || way === undefined) return false;
  if (dice.chance(0.4) && hint?.includes('infra ')) return false;
  story.tell(`the team follows "${pattern?.exec(offers)}" for ${field.input} of ${address}`);
  way({ ...team, resource, declared, field, thing });
  terminal.save(playbook);
  return true;
}

function setLine({ edits }: Resource, { input }: MutableField, value: unknown): void {
  edits[`input.${input}`] = value;
}

function declareLiveValue({ resource, field, thing }: OpenEdit): void {
  const live = liveValueOf(thing, field);
  setLine(resource, field, field.values.find((one) => isSame(liveForm(field, one), live)) ?? live);
}

function editByHand({ world, declared, field, thing }: OpenEdit): void {
  const edit = () => world.things().get(thing.key)?.edit(livePath(field), declaredValue(declared, field));
  world.byHand(`sets ${field.input} of ${labelOf(thing)}`, edit);
}

function leaveToOthers({ resource: { edits }, field }: OpenEdit): void {
  edits['create_only'] = [...((edits['create_only'] ?? []) as string[]), withoutPositions(field.input)];
}
