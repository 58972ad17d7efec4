// Finds the places of an applied playbook at which a reference can stand.
import { eachLeaf, fieldKeys, type Keys, memberAt } from '../../../../src/core/value-paths.ts';
import { type Json, type JsonObject, objectOf } from '../../../../src/core/values/value.ts';
import type { ApplyDocument } from '../../../support/cloud/contract.ts';
import { hasField, kindOf } from './kinds.ts';
import { type Placed, type Sources, stepsOf, withoutKeys } from './originals.ts';

type AppliedStep = ApplyDocument['steps'][number];

/** What the original's create has shown. */
export interface Applied {
  readonly steps: readonly AppliedStep[];
  /** By the step that uses the module. */
  readonly moduleOutputs: JsonObject;
}

export interface Site {
  /** The step's address, without the keys of a loop. */
  readonly address: string;
  readonly action: string | undefined;
  /** From the step to the value, as in `input.topic`. */
  readonly keys: Keys;
  readonly written: string;
  /** The same value with a reference. If the original has one there, it is `written`. */
  readonly text: string;
  /** The original does not wait for the step that `text` refers to. */
  readonly isNewUse: boolean;
  /** A reference to the whole name or the link of the resource that the value names. */
  readonly link?: string | undefined;
}

/** A result that a step offers to the later steps of its playbook. */
interface Offer {
  readonly address: string;
  readonly value: string;
  readonly template: string;
  /** The full name of its resource. */
  readonly name?: unknown;
  readonly link: string | undefined;
}

/** The results by which people refer to a resource and its place. */
const NAMING =
  /^(name|email|bucket|projectId|dnsName|location|zone|zone_id|folder_id|\w+Reference\.(dataset|table)Id|region)$/;

export async function sitesOf(sources: Sources, applied: Applied): Promise<Site[]> {
  const steps = stepsOf(sources);
  const order = orderOf(applied.steps);
  const awaits = (one: string, other: string) =>
    [...order].some(([address, earlier]) => isOf(one, address) && [...earlier].some((each) => isOf(other, each)));
  const sites: Site[] = [];
  for (const [at, placed] of steps.entries()) {
    const earlier = steps
      .slice(0, at)
      .filter(({ file, address }) => file === placed.file && !awaits(address, placed.address));
    const offers = earlier.reverse().flatMap((one) => offersOf(one, applied));
    const own = applied.steps.filter(({ address }) => withoutKeys(address) === placed.address);
    const needed = new Set(own.flatMap(({ depends_on }) => depends_on));
    // Many resources share a name, and a person would take it from the one that is meant.
    offers.sort((a, b) => +needed.has(b.address) - +needed.has(a.address) || b.value.length - a.value.length);
    sites.push(...(await sitesInStep(placed, own, offers)));
  }
  return sites;
}

/** By address, each step that runs before it. */
export function orderOf(steps: readonly Pick<AppliedStep, 'address' | 'depends_on'>[]): Map<string, Set<string>> {
  const order = new Map(steps.map(({ address, depends_on }) => [address, new Set(depends_on)]));
  for (const earlier of order.values())
    for (const one of earlier) for (const next of order.get(one) ?? []) earlier.add(next);
  return order;
}

/** Whether a report's address is that step, an element of it, or a step of its module. */
export function isOf(step: string, address: string): boolean {
  return `${withoutKeys(address)}/`.startsWith(`${step}/`);
}

function offersOf({ address, step }: Placed, applied: Applied): Offer[] {
  if (step.use !== undefined)
    return stringsOf(applied.moduleOutputs[address]).map(([keys, value]) => ({
      address,
      value,
      template: `{{ steps.${step.step}.outputs.${keys.join('.')} }}`,
      link: undefined,
    }));
  return applied.steps.flatMap((one) => {
    const key = /\[([^\]]+)\]$/.exec(one.address)?.[1];
    // A step of several grants or APIs has keys too, but no loop.
    if (withoutKeys(one.address) !== address || (key === undefined) !== (step.loop === undefined)) return [];
    const resource = `steps.${step.step}${key === undefined ? '' : `['${key}']`}.resource`;
    const link = `{{ ${resource}.${one.action.startsWith('google.compute.') ? 'selfLink' : 'name'} }}`;
    return stringsOf(objectOf(one.resource)).flatMap(([keys, value]): Offer[] => {
      const path = keys.join('.');
      if (!NAMING.test(path)) return [];
      const whole = {
        address: one.address,
        name: one.desired?.['name'],
        value,
        template: `{{ ${resource}.${path} }}`,
        link: path === 'name' ? link : undefined,
      };
      const last = { ...whole, value: value.replace(/.*\//, ''), template: `{{ ${resource}.${path} | basename }}` };
      return path === 'name' && value.includes('/') ? [whole, last] : [whole];
    });
  });
}

async function sitesInStep({ address, step }: Placed, own: readonly AppliedStep[], offers: readonly Offer[]) {
  if (step.use === undefined && own.every(({ outcome }) => outcome === 'skipped')) return [];
  const kind = await kindOf(step.action ?? '');
  const holder = step.use === undefined ? 'input' : 'with';
  return stringsOf(step[holder]).flatMap(([keys, written]): Site[] => {
    const site = { address, action: step.action, keys: [holder, ...keys], written, isNewUse: false };
    if (/\bsteps\./.test(written)) return [{ ...site, text: written }];
    const field = fieldKeys(keys).join('.');
    if (field.endsWith('_dependency')) {
      const takesId = field.includes('.') || hasField(kind, field.replace(/_dependency$/, '_id'));
      return takesId && /^\w+$/.test(written) ? [{ ...site, text: `{{ steps.${written}.resource.id }}` }] : [];
    }
    // A report shows a file or a variable otherwise than it is, and the elements of a loop may differ.
    const [value, ...others] = new Set(
      step.use === undefined ? own.map(({ input }) => memberAt(objectOf(input), keys)) : [written],
    );
    if (
      typeof value !== 'string' ||
      others.length > 0 ||
      /\{\{/.test(value) ||
      /\b(files|filesets|env)\./.test(written)
    )
      return [];
    const fitting = offers.filter((one) => asPart(one.value).test(value));
    const offer = fitting.find(({ name }) => name === value) ?? fitting[0];
    if (offer === undefined) return [];
    const namesParent = kind.short_inputs.some((inputs) => inputs.includes(` ${field} + `)) || field === 'secret';
    const isLink = (namesParent || kind.short_references.includes(field)) && [offer.value, offer.name].includes(value);
    return [
      {
        ...site,
        text: value.replace(asPart(offer.value), offer.template),
        isNewUse: !own.some(({ depends_on }) => depends_on.includes(offer.address)),
        link: isLink ? offer.link : undefined,
      },
    ];
  });
}

/** Finds `web` in `web-ssh`, `gs://web` and `networks/web`, but not in `webs` or `my-web`. */
function asPart(text: string): RegExp {
  return new RegExp(`(?<=^|[/@ "])${text.replace(/\W/g, '\\$&')}(?=$|[-/:. "])`);
}

function stringsOf(value: Json | undefined): [Keys, string][] {
  const found: [Keys, string][] = [];
  eachLeaf(value ?? null, (leaf, keys) => {
    if (typeof leaf === 'string' && leaf !== '') found.push([keys, leaf]);
  });
  return found;
}
