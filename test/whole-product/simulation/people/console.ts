// Somebody works in the console. Each act returns its line of the story, or null if there was nothing to do.
import type { Plan } from '@stateless-infra/infra';
import type { Dice } from '../dice.ts';
import { hotfixFields, type Kind, liveForm, livePath, type MutableField } from '../kinds/kind.ts';
import { GATE } from '../oracle/readiness.ts';
import {
  type Command,
  declaredLabel,
  liveValueOf,
  namesField,
  shownFields,
  stepsOf,
  thingsLabelled,
} from '../oracle/seen.ts';
import { type Fields, isSame, valueAt } from '../values.ts';
import { type Handle, isAttachedTo, isBucket, labelOf, type Thing } from '../world/things.ts';
import type { World } from '../world/world.ts';

export interface Meddling {
  readonly dice: Dice;
  readonly world: World;
  /** The things to choose from. */
  readonly things: readonly Handle[];
  /** The plan that is about to be applied, or is being applied. */
  readonly plan: Command<Plan> | null;
  kindOf(thing: Thing): Kind | undefined;
  isGate(thing: Thing): boolean;
  nextNumber(): number;
}

const WITH_GRANTS =
  /^(storage\.buckets|pubsub\.topics|secretmanager\.secrets|bigquery\.datasets|cloudidentity\.groups|cloudresourcemanager\.projects|run\.services|iam\.serviceAccounts|lockbox\.secret|kms\.key|serverless\.container|postgresql\.cluster)$/;

function act(world: World, story: string, change: () => void): string {
  world.byHand(story, change);
  return story;
}

/** Mostly a field that the plan shows, or one that no playbook knows. */
function edit(meddling: Meddling, isWanted = (_live: unknown) => true): string | null {
  const { dice, things, kindOf, plan } = meddling;
  const all = things.flatMap((thing) =>
    (kindOf(thing)?.mutableFields ?? [])
      .filter((field) => !field.isFixed && isWanted(valueAt(thing.fields, livePath(field))))
      .map((field) => ({ thing, field })),
  );
  const shown = stepsOf(plan?.document ?? null)
    .filter(({ change }) => change === 'update')
    .flatMap(shownFields);
  const preferred = all.filter(({ field }) => (plan === null ? field.isByHand : namesField(shown, field.input)));
  const chosen = (dice.chance(0.6) ? dice.maybe(preferred) : undefined) ?? dice.maybe(all);
  return chosen === undefined ? null : setField(meddling, chosen.thing, chosen.field);
}

function setField({ dice, world }: Meddling, thing: Handle, field: MutableField): string | null {
  const path = livePath(field);
  const value = dice.maybe(
    (field.hiddenValues ?? field.values)
      .map((one) => liveForm(field, one))
      .filter((one) => !isSame(one, liveValueOf(thing, field))),
  );
  if (value === undefined) return null;
  const asAnswered = typeof valueAt(thing.fields, path) === 'string' ? String(value) : value;
  return act(world, `sets ${path} of ${labelOf(thing)} to ${JSON.stringify(value)}`, () =>
    thing.edit(path, asAnswered),
  );
}

/** Changes a workload's variable, its code, or both. */
function hotfix(meddling: Meddling): string | null {
  const { dice, world, things, kindOf } = meddling;
  const thing = dice.maybe(things.filter((one) => hotfixFields(kindOf(one)).length > 0));
  if (thing === undefined) return edit(meddling);
  const all = hotfixFields(kindOf(thing));
  const fields = dice.chance(0.4) ? all : [dice.pick(all)];
  return fields.map((field) => setField(meddling, world.things().get(thing.key) ?? thing, field)).join(', and ');
}

/** Gives the field that was last changed by hand yet another value. */
function editAgain(meddling: Meddling): string | null {
  const { world, things, kindOf } = meddling;
  for (const { before, after } of world.exchanges.filter(({ by }) => by === 'console').toReversed())
    for (const thing of things.filter(({ key }) => before.has(key) && after.has(key))) {
      const [was, is] = [before, after].map((each) => each.get(thing.key)?.fields);
      const isChanged = (one: MutableField) => !isSame(valueAt(was, livePath(one)), valueAt(is, livePath(one)));
      const field = kindOf(thing)?.mutableFields.find(isChanged);
      if (field !== undefined) return setField(meddling, thing, field);
    }
  return null;
}

/** Sets a field that has no string yet, so that the baseline can take it back. */
function setAnew(meddling: Meddling): string | null {
  return edit(meddling, (live) => typeof live !== 'string' || live === '');
}

/** Clears a free text or a label that the thing has. The blocks that only held it go too. */
function clear({ dice, world, things, kindOf }: Meddling): string | null {
  const all = things.flatMap((thing) =>
    (kindOf(thing)?.mutableFields ?? [])
      .filter((field) => field.isOptional && valueAt(thing.fields, livePath(field)) !== undefined)
      .map((field) => ({ thing, path: outermostHolder(thing.fields, livePath(field)) })),
  );
  const chosen = dice.maybe(all);
  if (chosen === undefined) return null;
  const { thing, path } = chosen;
  return act(world, `clears ${path} of ${labelOf(thing)}`, () => thing.edit(path, undefined));
}

/** The shortest path that holds nothing but the value at `path`. An element of a list stays. */
function outermostHolder(fields: Fields, path: string): string {
  const around = path.split('.').slice(0, -1).join('.');
  const holdsMore =
    around === '' || /(^deployed|\.\d+)$/.test(around) || Object.keys(valueAt(fields, around) ?? {}).length > 1;
  return holdsMore ? path : outermostHolder(fields, around);
}

/** The clouds refuse to delete what is in use, so the console does not either. */
function isUnused({ world, kindOf }: Meddling, thing: Thing): boolean {
  const uses = (other: Thing) => {
    if (other.parent === thing.key) return !isBucket(thing) && other.type !== 'grant';
    if (isAttachedTo(other, thing)) return true;
    const isOfItsStack = thing.name.endsWith('all') || other.name.slice(-3) === thing.name.slice(-3);
    const id = kindOf(thing)?.id ?? '';
    return isOfItsStack && kindOf(other)?.needs.includes(id) && kindOf(other)?.stores !== id;
  };
  return ![...world.things().values()].some(uses);
}

function remove(meddling: Meddling): string | null {
  const { dice, world, things } = meddling;
  const thing = dice.maybe(things.filter((one) => isUnused(meddling, one)));
  return thing === undefined ? null : act(world, `deletes ${labelOf(thing)}`, () => thing.remove());
}

/** One request makes it, and that request carries nothing else. */
function isPlain(kind: Kind | undefined): boolean {
  // The request that creates a router's NAT, interface or peer has the whole list, and would delete the others.
  const isOfRouter = /compute\.routers\.\w+\.ensure$/.test(kind?.action ?? '');
  return /Writer|Yandex/.test(kind?.loop ?? '') && !kind?.rotates && !isOfRouter;
}

/** The creates of `infra` that somebody can repeat in the console, newest first. */
function creates({ world, kindOf }: Meddling) {
  return world.exchanges
    .toReversed()
    .filter(({ by, before, after, request }) => by !== 'console' && before !== after && !request.includes(':undelete'))
    .flatMap(({ request, before, after }) =>
      [...after.values()]
        .filter((thing) => !before.has(thing.key) && isPlain(kindOf(thing)))
        .map((thing) => ({ thing, request })),
    );
}

function create(world: World, thing: Thing, request: string): string {
  world.now += 1000;
  const cloud = request.startsWith('yc ') ? world.yandex : world.google;
  return act(world, `creates ${labelOf(thing)}`, () => cloud.repeat(request));
}

function makeAgain(meddling: Meddling): string | null {
  const { dice, world, things } = meddling;
  const unused = things.filter((one) => isUnused(meddling, one));
  const thing =
    dice.maybe(unused.filter((one) => meddling.kindOf(one)?.holdsData && dice.chance(0.7))) ?? dice.maybe(unused);
  const made = creates(meddling).find((one) => thing !== undefined && labelOf(one.thing) === labelOf(thing));
  if (thing === undefined || made === undefined) return null;
  act(world, `deletes ${labelOf(thing)}`, () => thing.remove());
  create(world, thing, made.request);
  const namesakes = [...world.things().values()].filter((one) => labelOf(one) === labelOf(thing));
  const filled = dice.chance(0.6) ? fill({ ...meddling, things: namesakes }) : null;
  return `deletes ${labelOf(thing)}, and makes another of that name${filled === null ? '' : ', with contents'}`;
}

/** Takes a name that is free again, before a stack does. */
function makeFirst(meddling: Meddling): string | null {
  const { dice, world } = meddling;
  const taken = new Set([...world.things().values()].map(labelOf));
  const made = dice.maybe(creates(meddling).filter(({ thing }) => !taken.has(labelOf(thing))));
  if (made === undefined) return null;
  const { thing, request } = made;
  // The console offers no deleted account, but the fake yc would take a grant to one.
  const isToDeleted =
    request.includes(`--subject serviceAccount:${thing.parent} `) && !world.things().has(thing.parent ?? '');
  return isToDeleted ? null : create(world, thing, request);
}

/** Makes what a plan is about to create. */
function forestall({ dice, world, plan }: Meddling): string | null {
  const missing = (plan?.declared ?? []).filter(
    (one) => thingsLabelled(world.things(), declaredLabel(one)).length === 0,
  );
  const declaredAt = (address: string) => missing.find((one) => one.address === address);
  const step = dice.maybe(
    stepsOf(plan?.document ?? null).filter(({ change, address }) => change === 'create' && declaredAt(address)),
  );
  const declared = step && declaredAt(step.address);
  if (step === undefined || declared === undefined) return null;
  const { kind, name, needs } = declared;
  const story = `creates ${declaredLabel(declared)}`;
  const [holder] = thingsLabelled(world.things(), needs[0] ?? '');
  if (kind.loop === 'Google: IAM' && holder !== undefined)
    return act(world, story, () => world.google.addGrant(holder, name, String(step.input['role'])));
  const [call] = step.would_call;
  if (call === undefined || !isPlain(kind) || /known after|secret from|<[a-z]/.test(JSON.stringify(call))) return null;
  return act(world, story, () => ('argv' in call ? world.yandex : world.google).send(call));
}

function fill({ dice, world, things, nextNumber }: Meddling): string | null {
  const holder = dice.maybe(things.filter((thing) => isBucket(thing) || thing.type === 'dns.zone'));
  if (holder === undefined) return null;
  return act(world, `fills ${labelOf(holder)}`, () => world.cloudOf(holder).fill(holder, `orders${nextNumber()}hand`));
}

function grant({ dice, world, things, nextNumber }: Meddling): string | null {
  const thing = dice.maybe(things.filter(({ type }) => WITH_GRANTS.test(type)));
  if (thing === undefined) return null;
  return act(world, `adds a grant to ${labelOf(thing)}`, () =>
    world.cloudOf(thing).addGrant(thing, `guest${nextNumber()}hand`),
  );
}

function settingGates(open: 'yes' | 'no') {
  return ({ world, things, isGate }: Meddling): string | null => {
    const gates = things.filter((thing) => isGate(thing) && valueAt(thing.fields, GATE) !== open);
    if (gates.length === 0) return null;
    return act(world, `sets ${GATE} of ${gates.map(labelOf).join(', ')} to ${open}`, () => {
      for (const { key } of gates) world.things().get(key)?.edit(GATE, open);
    });
  };
}

function breakDisk({ dice, world, things, kindOf }: Meddling): string | null {
  const disk = dice.maybe(things.filter((thing) => kindOf(thing)?.id === 'volume'));
  return disk === undefined ? null : act(world, `breaks ${labelOf(disk)}`, () => disk.edit('status', 'ERROR'));
}

export const ACTS = {
  'open gates': settingGates('yes'),
  'close gates': settingGates('no'),
  'break disk': breakDisk,
  'edit by hand': edit,
  'edit again': editAgain,
  hotfix,
  'set by hand': setAnew,
  'clear by hand': clear,
  'delete by hand': remove,
  'make again': makeAgain,
  'make first': makeFirst,
  forestall,
  fill,
  grant,
} satisfies Record<string, (meddling: Meddling) => string | null>;
