import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { EmulatorKnobs } from '../../../../src/emulator/google/options.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';
import { ROOT } from '../../../support/program/cli-process.ts';
import { applyInOneRun, SLOW } from '../../../support/scenes/realistic.ts';

/** The first is wrong on purpose, the second has a test file of its own, and the others are not for Google. */
const LEFT_OUT = ['twelve-mistakes', 'landing-zone', 'yandex-folders', 'yandex-gateway', 'yandex-service'];
const FIXTURES = readdirSync(join(ROOT, 'fixtures/playbooks')).filter((name) => !LEFT_OUT.includes(name));
/** Its ten projects need a raised billing quota. All others fit a new account. */
const KNOBS: Readonly<Record<string, EmulatorKnobs>> = { 'org-foundation': { billingProjectCap: 10 } };

it.each(FIXTURES)('applies %s in one run', SLOW, async (name) => {
  const cloud = await openRealisticCloud({ holdsPolls: true, knobs: KNOBS[name] ?? {} });
  cloud.useFixture(name);
  await applyInOneRun(cloud);
  expect(cloud.writes).not.toEqual([]);
});

it("applies the README's service in one run when a grant takes seven minutes", SLOW, async () => {
  const cloud = await openRealisticCloud({ knobs: { grantSeconds: 420 } });
  cloud.useFixture('small-service');
  await applyInOneRun(cloud);
  expect(cloud.requests).toContain('PATCH /v2/projects/acme-shop/locations/europe-west1/services/app');
});
