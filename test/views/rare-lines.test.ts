// Lines that `npm run compare` does not reach.
import { expect, test } from 'vitest';
import { ofField } from '../../src/core/changes/field-dangers.ts';
import { hintText, mention, sentence } from '../../src/core/command-hints.ts';
import { UNFILTERED } from '../../src/core/secrets/report-filter.ts';
import { shownEntry } from '../../src/verbs/drift/shown-entry.ts';
import { renderText } from '../../src/views/human/render.ts';
import { driftDangerLines } from '../../src/views/model/dangers.ts';
import { resourceNames } from '../../src/views/model/resource-names.ts';
import { planView } from '../../src/views/model/verbs/plan.ts';
import { PLAIN, planOf, planStep } from './support/plans.ts';
import { driftEntry, driftReport } from './support/reports.ts';

const KEEPER = 'google:pubsub:topics:projects/acme-shop/topics/jobs';
const known = { step: 'jobs', described: planStep(), isFromLog: false };
const names = resourceNames({ of: (urn) => (urn === KEEPER ? known : undefined), operandOf: (urn) => urn }, false);

test.each([
  ['settings.ipConfiguration', 'settings.ipConfiguration:'],
  ['sourceRanges', 'sourceRanges: no details, because the resource has sensitive values'],
])('the short danger of a sensitive resource at %s', (path, text) => {
  const found = driftEntry({ dangers: [{ kind: 'public-access', path, ...ofField(path, 'gains hunter2') }] });
  expect(driftDangerLines(driftReport([shownEntry(found, UNFILTERED, ['password'])]), 0, names)).toMatchObject([
    { text },
  ]);
});

test("a plan's folded hold names its keeper", () => {
  const text = sentence`needed by ${mention(KEEPER)}`;
  const steps = ['a', 'b'].map((address) =>
    planStep({ address, change: 'delete', held: hintText(text), hold: { reason: 'retained', text } }),
  );
  const options = { ...PLAIN, names };
  expect(renderText(planView(planOf(steps), options), options)).toMatch(/2 steps: held: needed by .*\(step jobs\)/);
});
