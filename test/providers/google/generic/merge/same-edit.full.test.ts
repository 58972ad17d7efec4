import { describe, expect, it } from 'vitest';
import { baselineOf, changesSince } from '../../../../../src/core/changes/baseline.ts';
import { dangersBetween } from '../../../../../src/core/changes/dangers.ts';
import { comparableSides } from '../../../../../src/core/changes/diff.ts';
import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { stepDangers } from '../../../../../src/plan/dangers/step-dangers.ts';
import { googleCatalogue as catalogue } from '../../../../../src/providers/google/catalogue.ts';
import { casesOf } from '../../../../support/soak.ts';
import { planStep } from '../../../../views/support/plans.ts';
import { applied, merging } from '../../support/merging.ts';

const SEED = 81;
const STEP = planStep();
const CASES = casesOf(400);

interface Edit {
  readonly kind: string;
  readonly recorded: JsonObject;
  readonly live: JsonObject;
  readonly declared: JsonObject;
  /** The resource after its last apply. Default: `recorded`. */
  readonly written?: JsonObject;
}

/** The dangers of the edit under `dropped_fields: clear`, apart from the reminder of the dropped field itself. */
async function judge({ kind, recorded, live, declared, written = recorded }: Edit) {
  const past = applied(recorded, { prunes: true });
  const { seen } = await merging(kind, declared, live, past);
  const { change } = seen;
  const changedUndeclared = async () => {
    const before = (await merging(kind, recorded, written, past)).seen.undeclared?.(recorded);
    const now = seen.undeclared?.(recorded);
    return before && now ? changesSince(baselineOf(before), now, { catalogue, resourceType: kind }) : [];
  };
  const changed = await changedUndeclared();
  const { diff, leaves, dropped } = change;
  const step = { ...STEP, kind, change: 'update', recorded, desired: declared, diff, leaves, dropped } as const;
  const dangers = stepDangers(step, {
    catalogue,
    change: { ...change, dangers: dangersBetween(catalogue, kind, comparableSides(change)) },
    hasData: false,
    followsReplacement: false,
    changedUndeclared: () => changed,
  });
  return dangers.flatMap((one) => ('text' in one && one.kind !== 'dropped-field' ? one : []));
}

/** By an element's number, the version of its value. The map's order is the list's. */
type Elements = ReadonlyMap<number, number>;

class Editor {
  #state = SEED;
  #count = 0;

  chance(odds: number): boolean {
    this.#state = (this.#state * 48_271) % 2_147_483_647;
    return this.#state / 2_147_483_647 < odds;
  }

  fresh(odds: number): Elements {
    const numbers = [0, 1, 2].filter(() => this.chance(odds));
    return new Map(numbers.map(() => [(this.#count++ % 250) + 1, 0]));
  }

  /** Removes, changes, adds and shifts elements. A changed one gets this `version`. */
  edited(elements: Elements, version: number): Elements {
    const kept = [...elements].filter(() => this.chance(0.8));
    const changed = kept.map(([id, old]) => [id, this.chance(0.2) ? version : old] as const);
    const all = this.chance(0.5) ? [...this.fresh(0.2), ...changed] : [...changed, ...this.fresh(0.2)];
    return new Map(this.chance(0.3) ? all.reverse() : all);
  }
}

interface Shape {
  readonly kind: string;
  /** An element is known by a member, so it can have another value and stay the same element. */
  readonly hasValues: boolean;
  /** The diff shows the list as one value. */
  readonly isWhole?: true;
  element(id: number, version: number): Json;
  around(list: { readonly value?: Json }): JsonObject;
}

const at = (key: string, { value }: { readonly value?: Json }) => (value === undefined ? {} : { [key]: value });

const SHAPES: Readonly<Record<string, Shape>> = {
  'variables, by name': {
    kind: 'run.services',
    hasValues: true,
    element: (id, version) => ({ name: `id${id}x`, value: `v${version}` }),
    around: (list) => ({ template: { containers: [{ image: 'app', ...at('env', list) }] } }),
  },
  'tiles, by title': {
    kind: 'monitoring.dashboards',
    hasValues: true,
    element: (id, version) => ({ widget: { title: `id${id}x`, text: { content: `id${id}x v${version}` } } }),
    around: (list) => ({ displayName: 'Shop', mosaicLayout: { columns: 12, ...at('tiles', list) } }),
  },
  'networks, by their values': {
    kind: 'sqladmin.instances',
    hasValues: false,
    element: (id) => ({ value: `10.${id}.0.0/16` }),
    around: (list) => ({ settings: { ipConfiguration: { ipv4Enabled: true, ...at('authorizedNetworks', list) } } }),
  },
  'a list of strings': {
    kind: 'compute.firewalls',
    hasValues: false,
    isWhole: true,
    element: (id) => `id${id}x`,
    around: (list) => ({ sourceRanges: ['10.0.0.0/8'], ...at('targetTags', list) }),
  },
};

function idsIn(texts: readonly string[]): readonly number[] {
  const found = [...texts.join().matchAll(/id(\d+)x|10\.(\d+)\.0\.0\/16/g)];
  return [...new Set(found.map(([, name, range]) => Number(name ?? range)))].sort();
}

describe.each(Object.entries(SHAPES))('%s', (_, { kind, hasValues, isWhole, element, around }) => {
  const resource = (elements: Elements) =>
    around({ value: [...elements].map(([id, version]) => element(id, version)) });
  /** Google leaves an empty list out. */
  const answered = (elements: Elements) => (elements.size === 0 ? around({}) : resource(elements));

  it('lists exactly the changes by others that the write overwrites', async () => {
    const editor = new Editor();
    let overwriting = 0;
    for (let run = 0; run < CASES; run += 1) {
      const then = new Map([...editor.fresh(1), ...editor.fresh(0.3)]);
      const live = editor.chance(0.3) ? then : editor.edited(then, hasValues ? 1 : 0);
      // Some people take the changes of others into the playbook first.
      const wanted = editor.edited(editor.chance(0.2) ? live : then, hasValues ? 2 : 0);
      const ids = [...new Set([...then.keys(), ...live.keys()])].sort();
      const ofOthers = ids.filter((id) => live.get(id) !== then.get(id));
      const overwritten = ofOthers.filter((id) => wanted.get(id) !== live.get(id));
      const edit = { kind, recorded: resource(then), live: answered(live), declared: resource(wanted) };
      const texts = (await judge(edit)).filter((one) => one.kind === 'outside-change').map(({ text }) => text);
      const context = JSON.stringify({ applied: [...then], live: [...live], wanted: [...wanted], texts });
      expect(texts.length > 0, context).toBe(overwritten.length > 0);
      overwriting += Math.sign(overwritten.length);
      if (isWhole) continue;
      expect(idsIn(texts), context).toEqual(expect.arrayContaining(overwritten));
      // Where the diff turns one element into another, its line has both.
      for (const text of texts)
        expect(
          idsIn([text]).some((id) => overwritten.includes(id)),
          context,
        ).toBe(true);
    }
    expect(overwriting).toBeGreaterThan(CASES / 4);
    expect(overwriting).toBeLessThan(CASES);
  });

  it('judges an emptied, a null and a dropped list alike', async () => {
    const editor = new Editor();
    for (let run = 0; run < CASES / 3; run += 1) {
      const then = editor.fresh(1);
      const live = editor.edited(then, hasValues ? 1 : 0);
      const judged = async (list: { readonly value?: Json }) => {
        const dangers = await judge({ kind, recorded: resource(then), live: answered(live), declared: around(list) });
        return dangers
          .map(({ kind, path }) => `${kind} ${isWhole || hasValues ? path?.replace(/\[\d+\]/, '') : ''}`)
          .sort();
      };
      const context = JSON.stringify({ applied: [...then], live: [...live] });
      const written = await judged({ value: [] });
      expect(await judged({ value: null }), context).toEqual(written);
      expect(await judged({}), context).toEqual(written);
    }
  });
});

const days = (count: number) => `${count * 86_400}s`;

it.each([
  ['pubsub.subscriptions', 'messageRetentionDuration', days(7), days],
  ['pubsub.subscriptions', 'expirationPolicy', { ttl: days(31) }, (count: number) => ({ ttl: days(count) })],
] as const)('%s: %s is judged alike as its default, null, dropped and reverted', async (kind, field, usual, value) => {
  const editor = new Editor();
  const amount = () => value((editor.chance(0.5) ? 1 : 40) + (editor.chance(0.5) ? 1 : 2));
  const seen = new Set<string>();
  for (let run = 0; run < CASES / 3; run += 1) {
    const [recorded, live] = [{ [field]: amount() }, { [field]: amount() }];
    const judged = async (edit: Partial<Edit>) =>
      (await judge({ kind, recorded, live, declared: {}, ...edit })).map((one) => one.kind).join();
    const written = await judged({ declared: { [field]: usual } });
    seen.add(written);
    expect(await judged({ declared: { [field]: null } })).toBe(written);
    expect(await judged({})).toBe(written);
    // `--revert` plans the step as if it declared the baseline's value.
    const reverted = await judged({ recorded: {}, written: { [field]: usual }, declared: { [field]: usual } });
    expect(reverted).toBe(written.includes('data-expiry') ? 'data-expiry,outside-change' : 'outside-change');
  }
  expect(seen.size).toBeGreaterThan(2);
});

it.each<[string, Edit, string[]]>([
  [
    "a topic's cleared retention",
    {
      kind: 'pubsub.topics',
      recorded: { messageRetentionDuration: days(1) },
      live: { messageRetentionDuration: days(1) },
      declared: {},
    },
    ['data-expiry messageRetentionDuration'],
  ],
  [
    'a subscription that never expired',
    {
      kind: 'pubsub.subscriptions',
      recorded: { expirationPolicy: {} },
      live: { expirationPolicy: {} },
      declared: { expirationPolicy: null },
    },
    ['data-expiry expirationPolicy.ttl'],
  ],
  [
    "a dropped block in which somebody else's member stays",
    {
      kind: 'sqladmin.instances',
      recorded: { settings: { tier: 't', ipConfiguration: { authorizedNetworks: [{ value: '10.0.0.0/8' }] } } },
      written: {
        settings: {
          tier: 't',
          ipConfiguration: { authorizedNetworks: [{ value: '10.0.0.0/8' }], sslMode: 'ENCRYPTED_ONLY' },
        },
      },
      live: {
        settings: {
          tier: 't',
          ipConfiguration: { authorizedNetworks: [{ value: '10.0.0.0/8' }], sslMode: 'ENCRYPTED_ONLY' },
        },
      },
      declared: { settings: { tier: 't' } },
    },
    [],
  ],
  [
    'an amount that somebody has changed, and that the step changes too',
    {
      kind: 'run.services',
      recorded: { template: { containers: [{ resources: { limits: { memory: '1Gi' } } }] } },
      live: { template: { containers: [{ resources: { limits: { memory: '2Gi' } } }] } },
      declared: { template: { containers: [{ resources: { limits: { memory: '4Gi' } } }] } },
    },
    ['outside-change template.containers[0].resources.limits.memory'],
  ],
  [
    'a value that somebody has set where the step has null',
    {
      kind: 'pubsub.subscriptions',
      recorded: { ackDeadlineSeconds: null },
      live: { ackDeadlineSeconds: 30 },
      declared: { ackDeadlineSeconds: 60 },
    },
    ['outside-change ackDeadlineSeconds'],
  ],
  [
    'edits of a value and a list that Google spells out',
    {
      kind: 'compute.backendServices',
      recorded: { healthChecks: ['global/healthChecks/a'], securityPolicy: 'global/securityPolicies/a' },
      live: {
        healthChecks: ['projects/p/global/healthChecks/a'],
        securityPolicy: 'projects/p/global/securityPolicies/a',
      },
      declared: { healthChecks: ['global/healthChecks/b'], securityPolicy: 'global/securityPolicies/b' },
    },
    [],
  ],
  [
    'a first declaration over the default that the resource was made with',
    {
      kind: 'run.services',
      recorded: { template: { containers: [{ image: 'a' }] } },
      written: { template: { containers: [{ image: 'a', resources: { cpuIdle: true } }] } },
      live: { template: { containers: [{ image: 'a', resources: { cpuIdle: true } }] } },
      declared: { template: { containers: [{ image: 'a', resources: { cpuIdle: false } }] } },
    },
    [],
  ],
  [
    "somebody's value in an element that has shifted",
    {
      kind: 'monitoring.dashboards',
      recorded: {
        gridLayout: {
          widgets: [
            { title: 'a', text: {} },
            { title: 'b', text: { content: 'b' } },
          ],
        },
      },
      live: {
        gridLayout: {
          widgets: [
            { title: 'a', text: {} },
            { title: 'b', text: { content: 'b', format: 'RAW' } },
          ],
        },
      },
      declared: { gridLayout: { widgets: [{ title: 'b', text: { content: 'b', format: 'MARKDOWN' } }] } },
    },
    ['outside-change gridLayout.widgets[0].text.format'],
  ],
])('judges %s', async (_, edit, expected) => {
  expect((await judge(edit)).map(({ kind, path }) => `${kind} ${path}`)).toEqual(expected);
});
