// Seeded plans and applies. Their folded text is held against their JSON.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import type { AppliedStep, PlanStep } from '../../../src/core/documents/plan.ts';
import { objectOf } from '../../../src/core/values/value.ts';
import { renderText } from '../../../src/views/human/render.ts';
import { applyDocument, planDocument } from '../../../src/views/json/plan.ts';
import { renderMarkdown } from '../../../src/views/markdown/render.ts';
import { applyView } from '../../../src/views/model/verbs/apply.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import type { View } from '../../../src/views/model/view.ts';
import { casesOf } from '../../support/soak.ts';
import { readMarkdown } from '../support/parsed.ts';
import { appliedStep, PLAIN, planOf, planStep, reportOf } from '../support/plans.ts';

const SEEDED = { seed: 49, numRuns: casesOf(400) };

const ROLES = ['roles/viewer', 'roles/run.invoker', 'roles/pubsub.publisher', 'organizations/1/roles/auditor'];
const MEMBERS = [
  'user:ann@acme.example',
  'group:ops@acme.example',
  'allUsers',
  `principal://pool/${'long'.repeat(20)}`,
];
const PLACES = ['projects/shop', 'folders/7', '//pubsub/projects/shop/topics/in', '//pubsub/projects/shop/topics/out'];
const EXPRESSIONS = ["request.time < timestamp('2030-01-01T00:00:00Z')", "resource.name.startsWith('a')"];

const some = <T>(values: readonly T[]) => fc.uniqueArray(fc.constantFrom(...values), { minLength: 1, maxLength: 3 });
const CONDITIONS = [null, ...EXPRESSIONS.map((expression) => ({ title: 'limit', expression }))];

/** Any part of a product, so that rows share some cells and differ in others. */
const grants = fc
  .tuple(some(ROLES), some(MEMBERS), some(PLACES), fc.oneof(fc.constant([null]), some(CONDITIONS)))
  .chain(([roles, members, places, conditions]) => {
    const all = roles.flatMap((role) =>
      members.flatMap((member) =>
        places.flatMap((resource) => conditions.map((condition) => ({ role, member, resource, condition }))),
      ),
    );
    return fc.shuffledSubarray(all, { minLength: Math.min(2, all.length), maxLength: Math.min(12, all.length) });
  });

const GRANT = 'google.iam.bindings.ensure';
const ids = fc.uniqueArray(fc.integer({ min: 10, max: 99 }), { minLength: 1, maxLength: 6 });
const resources: fc.Arbitrary<readonly Pick<PlanStep, 'action' | 'desired'>[]> = fc.oneof(
  grants.map((all) => all.map((desired) => ({ action: GRANT, desired }))),
  ids.map((all) =>
    all.map((id) => ({
      action: 'google.serviceusage.services.enable',
      desired: { service: `api${id}.googleapis.com`, project_id: id % 5 === 0 ? 'other' : 'shop' },
    })),
  ),
  ids.map((all) =>
    all.map((id) => ({
      action: 'google.pubsub.topics.ensure',
      desired: { name: `projects/${id % 5 === 0 ? 'other' : 'shop'}/topics/topic${id}` },
    })),
  ),
);

const CHANGES = {
  create: { change: 'create' },
  delete: { change: 'delete', present: true, reconcile: null },
  carried: { change: 'none', reconcile: null, present: 'unknown', record: 'tombstone', container: 'project' },
} as const satisfies Record<string, Partial<PlanStep>>;
const PROJECT = planStep(CHANGES.delete);

/** `odd` are the places of the parts that fail, or have a warning. */
const loops = fc.array(
  fc.record({
    parts: resources,
    change: fc.constantFrom(...Object.values(CHANGES)),
    odd: fc.uniqueArray(fc.nat(15), { maxLength: 2 }),
  }),
  { minLength: 1, maxLength: 3 },
);
type Loops = typeof loops extends fc.Arbitrary<infer Value> ? Value : never;

function partsOf(all: Loops) {
  return all.flatMap(({ parts, change, odd }, loop) =>
    parts.map((part, at) => {
      const address = `loop${loop}[${at}]`;
      const fields = { ...part, ...change, address, step: `loop${loop}`, urn: `google:any:thing:${loop}-${at}` };
      return { fields, trouble: odd.includes(at) ? `Trouble-${loop}-${at}.` : null };
    }),
  );
}

const screens = fc.record({ width: fc.constantFrom(60, 80, 100), hasWindow: fc.boolean() });
const oneLine = (text: string) => text.replace(/\s+/g, ' ');

/** The terminal's text and Markdown's. The dangers are left out, since they would name much of it again. */
function textsOf(view: View, screen: object): readonly string[] {
  const bare = { ...view, dangers: [], closing: [] };
  return [renderText(bare, { ...PLAIN, ...screen }), readMarkdown(renderMarkdown(bare, { command: 'plan' })).text];
}

/** The lines of one step: those that start with its name, and all that stand below them. */
function linesOf(step: string, text: string): string {
  const rows = text.split(/^(?= *[-+!?=] (?:loop\d|project)\b)/m);
  return oneLine(rows.filter((row) => new RegExp(`^ *\\S ${step}\\b`).test(row)).join(' '));
}

/** The words by which a person knows the resource of a step's JSON. */
function factsOf({ desired }: { readonly desired?: unknown }): readonly string[] {
  const { role, member, resource, condition, service, name } = objectOf(JSON.parse(JSON.stringify(desired)));
  const last = (path: unknown) => (typeof path === 'string' ? path.split('/').at(-1) : undefined);
  const facts = [role, member, last(resource), objectOf(condition ?? null)['expression'], service, last(name)];
  return facts.filter((fact) => typeof fact === 'string');
}

test('a plan names each deletion, role, member, condition and warning under its step', async () => {
  await fc.assert(
    fc.property(loops, screens, (all, screen) => {
      const steps = partsOf(all).map(({ fields, trouble }) =>
        planStep({ ...fields, diagnostics: trouble === null ? [] : [diagnostic('RECORD_MISMATCH', trouble)] }),
      );
      const plan = planOf([PROJECT, ...steps]);
      for (const text of textsOf(planView(plan, PLAIN), screen)) {
        for (const step of planDocument(plan).steps.slice(1)) {
          const own = linesOf(step.step, text);
          for (const fact of [...factsOf(step), ...step.diagnostics.map(({ detail }) => detail)])
            expect(own).toContain(fact);
          expect(own.trimStart()[0]).toBe(step.change === 'create' ? '+' : '-');
        }
      }
    }),
    SEEDED,
  );
});

test('an apply names each failure, deletion, condition and public grant, and counts the rest', async () => {
  await fc.assert(
    fc.property(loops, screens, (all, screen) => {
      const sent = partsOf(all).filter(({ fields }) => fields.change !== 'none');
      const steps = sent.map(({ fields, trouble }): AppliedStep => {
        if (trouble === null) return appliedStep(fields.change === 'delete' ? 'deleted' : 'changed', fields);
        return appliedStep('failed', { ...fields, diagnostics: [diagnostic('UNAVAILABLE', trouble)] });
      });
      const report = reportOf(steps);
      const printed = applyDocument(report).steps;
      for (const text of textsOf(applyView(report, PLAIN), screen)) {
        for (const step of printed) {
          const own = linesOf(step.step, text);
          if (step.outcome === 'failed') {
            expect(own).toContain(`! ${step.address} failed`);
            expect(oneLine(text)).toContain(step.diagnostics[0]?.detail);
            continue;
          }
          // Beside a failure, many steps that went well are only counted.
          if (step.outcome === 'changed' && text.includes('done as planned')) continue;
          const alike = printed.filter((one) => one.step === step.step && one.outcome === step.outcome).length;
          expect(own).toMatch(alike === 1 ? step.address : new RegExp(`${step.step} \\w+ ${alike} `));
          const isEssential = (fact: string) => fact === 'allUsers' || EXPRESSIONS.includes(fact);
          const facts = factsOf(step).filter((fact) => (step.outcome === 'deleted' && alike > 1) || isEssential(fact));
          for (const fact of facts) expect(own).toContain(fact);
        }
      }
    }),
    SEEDED,
  );
});

/** The cells that one line of a table has. */
function cellsIn(line: string) {
  const [words = '', when = ''] = line.split(/(?:^| )when /);
  const spelt = words.replace(/\d topics of (\S+): (\w+), (\w+)/, '$1/topics/$2, $1/topics/$3').split(/[,;]? /);
  const among = (known: readonly string[]) => spelt.filter((word) => known.includes(word));
  const conditions = EXPRESSIONS.filter((expression) => when.includes(expression));
  return { roles: among(ROLES), members: among(MEMBERS), places: among(PLACES), conditions };
}

/** Reads a table as a person does: each row has what the heading says, and the one line of members above it. */
function grantsIn([heading = '', ...lines]: readonly string[]): readonly string[] {
  const shared = cellsIn(heading);
  let members: string[] = [];
  const rows = lines.flatMap((line) => {
    const row = cellsIn(line);
    if (line.trim() !== row.members.join(', ')) return [{ ...row, members: [...members, ...row.members] }];
    members = row.members;
    return [];
  });
  return rows.flatMap((row) => {
    const all = (key: keyof typeof row) => [...shared[key], ...row[key]];
    const when = all('conditions').join();
    return all('roles').flatMap((role) =>
      all('members').flatMap((member) => all('places').map((place) => `${role} ${member} ${place} ${when}`)),
    );
  });
}

test('a table of grants reads back as exactly the grants of the JSON', async () => {
  await fc.assert(
    fc.property(grants, (all) => {
      fc.pre(all.length > 1);
      const parts = all.map((desired) => ({ action: GRANT, desired }));
      const steps = partsOf([{ parts, change: CHANGES.carried, odd: [] }]).map(({ fields }) => planStep(fields));
      const plan = planOf([PROJECT, ...steps]);
      const [text = ''] = textsOf(planView(plan, PLAIN), { width: 1000 });
      const [heading = '', ...rows] = /^ {4}- loop0 .*(\n {8}.*)*/m.exec(text)?.[0].split('\n') ?? [];
      // A table of one row stands on its heading's line.
      const lines =
        rows.length > 0 ? [heading, ...rows] : [heading.replace(/: (?!limit|in,|out,)/, '\n')].join().split('\n');
      const expected = planDocument(plan)
        .steps.slice(1)
        .map((step) => {
          const { role, member, resource, condition } = objectOf(JSON.parse(JSON.stringify(step.desired)));
          return `${role} ${member} ${resource} ${objectOf(condition ?? null)['expression'] ?? ''}`;
        });
      expect(grantsIn(lines).toSorted(), text).toEqual(expected.toSorted());
    }),
    SEEDED,
  );
});
