import { describe, expect, it } from 'vitest';
import { hintText } from '../../../src/core/command-hints.ts';
import { diagnostic } from '../../../src/core/diagnostics.ts';
import { detailTexts } from '../../../src/views/model/details.ts';
import { failureView } from '../../../src/views/model/failure.ts';
import { verbatimView } from '../../../src/views/model/verbatim.ts';
import { applyView } from '../../../src/views/model/verbs/apply.ts';
import { driftView } from '../../../src/views/model/verbs/drift.ts';
import { historyView } from '../../../src/views/model/verbs/log.ts';
import { orphansView } from '../../../src/views/model/verbs/orphans.ts';
import { lineText, type View } from '../../../src/views/model/view.ts';
import { escapeText } from '../../../src/views/text.ts';
import { hostilePlan, hostileReport, whyUnprintable } from '../support/hostile.ts';
import { readPage } from '../support/parsed.ts';
import { fullView, MARKUP_NAMES, namedPlan, pageOf, writtenOut } from '../support/pictures.ts';
import { appliedStep, PLAIN, planOf, planStep, reportOf } from '../support/plans.ts';
import { driftEntry, driftReport, orphanEntry, orphansReport } from '../support/reports.ts';

const VIEWS: Readonly<Record<string, (name: string) => View>> = {
  plan: (name) => fullView(hostilePlan(name)),
  drawing: (name) => fullView(namedPlan(name)),
  apply: (name) => applyView(hostileReport(name), PLAIN),
  drift: (name) => {
    const diff = { [name]: { desired: name, actual: 1 } };
    const resources = [driftEntry({ urn: name, drift: 'modified', diff, why: name }), driftEntry({ ignored: name })];
    return driftView(driftReport(resources, { stack: name }), PLAIN);
  },
  orphans: (name) => {
    const grants = [
      {
        urn: '',
        stack: 'prod',
        holder: null,
        isPublic: false,
        resource: name,
        role: name,
        member: name,
        condition: null,
      },
    ];
    const removal = { file: name, command: 'infra plan x', steps: 1, kept: [{ urn: name, why: name }] };
    return orphansView(orphansReport({ orphans: [orphanEntry({ urn: name })], grants }), removal);
  },
  unmanaged: (name) => {
    const used_by = Array.from({ length: 4 }, () => ({ urn: null, stack: name, address: name }));
    const resources = [{ urn: name, name, kind: name, summary: name, labels: { [name]: name }, used_by }];
    return orphansView(orphansReport({ unmanaged: { resources, managed: 0, leftOut: [], notSearched: [] } }), null);
  },
  log: (name) => {
    const item = { kind: 'intent', urn: name, address: name, operation: name } as const;
    return historyView(null, [{ sequence: 1, recordedAt: name, actor: name, item, json: null }], []);
  },
  failure: (name) => {
    const differences = [{ address: name, field: name, then: name, now: name }];
    return failureView('apply', [diagnostic('DIGEST_STALE', name, { hint: name, address: name })], differences);
  },
  text: (name) => verbatimView(name),
};

function textsOf({ title, summary, dangers, sections, diagnostics, closing }: View): readonly string[] {
  const entries = sections.flatMap((section) => [...section.entries]);
  const problems = [...diagnostics, ...entries.flatMap((entry) => entry.diagnostics)];
  return [
    ...[title, summary, ...sections.map(({ note }) => note)].map((text) => text ?? ''),
    ...dangers.flatMap(({ name, text }) => [name, text]),
    ...entries.flatMap(({ name, details, remarks, orphan }) => [
      name === 'result' ? '' : name,
      // The table has an unmanaged resource's line in parts.
      ...(orphan?.users ? [...orphan.about, orphan.users.text, ...orphan.users.all] : details).flatMap(detailTexts),
      ...remarks.map(hintText),
    ]),
    ...entries.map((entry) => ('subject' in entry ? String(entry.subject) : entry.text)),
    ...problems.flatMap(({ code, detail, hint }) => [code, detail, hint ?? ''].map(hintText)).map(escapeText),
    ...closing.map(lineText),
  ];
}

describe.each(Object.entries(VIEWS))('the page of %s', (_, viewOf) => {
  // A diff's colours depend on its words.
  const tagsOf = (shape: readonly string[]) => new Set(shape.filter((tag) => !/^(del|ins)$/.test(tag)));
  const harmless = tagsOf(readPage(pageOf(viewOf('plain'))).shape);

  it('has all that the view has, as text, whatever the names are', () => {
    for (const name of MARKUP_NAMES) {
      const view = viewOf(name);
      const html = pageOf(view);
      const { text, shape } = readPage(html);
      expect([...new Set(textsOf(view))].filter((part) => !text.includes(part))).toEqual([]);
      expect([...tagsOf(shape)].filter((tag) => !harmless.has(tag))).toEqual([]);
      expect(shape.filter((tag) => /^(script|style)/.test(tag))).toEqual(['style', 'script']);
      expect(whyUnprintable(html)).toBeNull();
    }
  });
});

it('puts one broad grant before two hundred narrow ones, and folds those', () => {
  const grant = (role: string, at: number) =>
    planStep({
      address: `grants[${role}][${at}]`,
      action: 'google.iam.bindings.ensure',
      desired: { resource: `projects/p${at}`, role, member: 'group:a@example.com' },
    });
  const viewers = Array.from({ length: 200 }, (_, at) => grant('roles/viewer', at));
  const { text } = readPage(pageOf(fullView(planOf([...viewers, grant('roles/browser', 0), grant('roles/owner', 0)]))));
  const order = [...text.matchAll(/(?:gains|200 ×) roles\/\w+/g)].slice(0, 3).flat();
  expect(order).toEqual(['gains roles/owner', 'gains roles/browser', '200 × roles/viewer']);
  expect(text).toContain('200 × roles/viewer for group:a@example.com on 200 resources');
});

it('does not fold the deletion of a database into those of machines', () => {
  const deletion = (api: string, at: number) =>
    planStep({
      address: `${api}${at}`,
      action: `google.${api}.instances.delete`,
      urn: `google:${api}:instances:${at}`,
      change: 'delete',
      present: true,
      losesData: true,
    });
  const machines = Array.from({ length: 9 }, (_, at) => deletion('compute', at));
  const { text } = readPage(pageOf(fullView(planOf([...machines, deletion('sqladmin', 0)]))));
  expect(text).toMatch(/sqladmin0.*9 Compute Engine instances/s);
});

it('says that it found no danger only where something changes', () => {
  const textOf = (step: Parameters<typeof planStep>[0]) => readPage(pageOf(fullView(planOf([planStep(step)])))).text;
  expect(textOf({})).toContain('No dangers found');
  for (const change of ['none', 'unknown', 'blocked', 'delete'] as const)
    expect(textOf({ change, present: true })).not.toContain('No dangers found');
});

it('starts with unchanged steps hidden, but never one with a warning or one that was not started', () => {
  const isQuiet = (view: View) => readPage(pageOf(view)).shape.some((tag) => tag.includes('data-quiet'));
  const warned = [diagnostic('FLAG_UNUSED', '')];
  expect(isQuiet(fullView(planOf([planStep({ change: 'none' })])))).toBe(true);
  expect(isQuiet(fullView(planOf([planStep({ change: 'none', diagnostics: warned })])))).toBe(false);
  expect(isQuiet(fullView(planOf([planStep({ change: 'none', record: 'own' })])))).toBe(false);
  expect(isQuiet(applyView(reportOf([appliedStep('skipped')]), PLAIN))).toBe(false);
});

it.each([
  [10, 'kind', 10],
  [300, 'API', 30],
])('draws 1,000 written-out steps of %i kinds by %s', (kinds, shared, boxes) => {
  const html = pageOf(fullView(planOf(writtenOut(1000, kinds))));
  expect(html.match(/class="node /g)).toHaveLength(boxes);
  expect(html).toContain(`Resources of one ${shared} share a box.`);
  expect(html.match(/<details class="row /g)).toHaveLength(1000);
});

it("a page colours the label of a step's remark like a field", () => {
  const preflight = { answer: 'yes', missing: [], role: null } as const;
  const step = planStep({ change: 'create', present: 'unknown', packedNames: ['a.js'], preflight });
  const page = pageOf(fullView(planOf([step])));
  for (const label of ['in the archive', 'not visible to this identity', 'preflight'])
    expect(page).toContain(`<span class="field">${label}: </span>`);
});

it('warns above the table of orphans that Terraform may own them', () => {
  const resources = [{ urn: 'google:pubsub:topics:projects/p/topics/old', name: 'old', kind: 'pubsub.topics' }];
  const unmanaged = { resources, managed: 0, leftOut: [], notSearched: [] };
  const gaps = [{ reason: 'unidentified_types', count: 1, failed: false, names: ['google_future'] }] as const;
  const { text } = readPage(pageOf(orphansView(orphansReport({ unmanaged, gaps }), null)));
  expect(text).toMatch(/Terraform may own.*topics\/old/s);
});
