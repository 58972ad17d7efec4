import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Cloud, expectExit, stepAt } from '../../../support/cloud/google.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../support/cloud/realistic.ts';

/** The fixture without its app. The database keeps the module's defaults, unless `db` says otherwise. */
function declareDatabase(cloud: Cloud, fixture: string, db = {}): void {
  const playbook = parse(fixture);
  const workflow = playbook.workflow
    .filter(({ step }: { step: string }) => step !== 'app')
    .map((one: { step: string; with?: object }) =>
      one.step === 'db' ? { ...one, with: { ...one.with, ...db } } : one,
    );
  const defaults = { ...playbook.defaults, prune: false, poll: { interval_ms: 60_000 } };
  cloud.writeText('playbook.yaml', yamlText({ ...playbook, outputs: undefined, defaults, workflow }));
}

it('gives a remedy that works for a failed create of a protected database', async () => {
  const cloud = await openRealisticCloud({ knobs: { diskQuotaGb: 1000 } });
  cloud.useFixture('small-service');
  const fixture = cloud.readText('playbook.yaml');
  declareDatabase(cloud, fixture);
  const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'The create fails.' } } as const;
  cloud.emulator.addFault({ method: 'POST', path: '/instances$', times: 1, action });
  expectExit(await cloud.converge(), 7);

  const failed = stepAt((await cloud.plan()).plan, 'db/instance');
  expect(failed).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'FAILED_STATE' }] });
  const hint = failed.diagnostics[0]?.hint ?? '';
  expect(hint).toContain('Give the resource another name');

  declareDatabase(cloud, fixture, { name: 'main-2' });
  await cloud.applied();
  const forget = [...(/`infra (forget [^`]+)`/.exec(hint)?.[1]?.split(' ') ?? []), '--format', 'json'];
  expectExit(await cloud.run([...forget, '--confirm', JSON.parse((await cloud.run(forget)).stdout).digest]), 0);
  const clean = await cloud.plan('--detailed-exitcode');
  expectExit(clean, 0);
  expect(clean.plan.undeclared.map(({ step }) => step)).not.toContain('db/instance');
});

it('names a way out when an edit meets a failed database that takes no update', async () => {
  const cloud = await openRealisticCloud({ knobs: { diskQuotaGb: 1000 } });
  cloud.useFixture('small-service');
  const fixture = cloud.readText('playbook.yaml');
  declareDatabase(cloud, fixture);
  const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'The create fails.' } } as const;
  cloud.emulator.addFault({ method: 'POST', path: '/instances$', times: 1, action });
  expectExit(await cloud.converge(), 7);

  declareDatabase(cloud, fixture, { tier: 'db-custom-2-7680' });
  const { outcome, diagnostics } = stepAt((await cloud.converge()).report, 'db/instance');
  expect(outcome).toBe('failed');
  expect(diagnostics.find(({ code }) => code === 'FAILED_STATE')?.hint).toContain('declare the live values');
});
