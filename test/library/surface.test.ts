// Whatever the package exports is promised. A name may be added here, but never changed or removed.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import * as entry from '../../src/library/entry.ts';
import { METHOD_FLAGS } from '../../src/library/flags.ts';
import { INSTANCE_FLAGS, optionsOfFlags } from '../../src/library/instance/options.ts';
import { builtCli } from '../support/safety/built-cli.ts';

const TYPES = readFileSync(join(dirname(await builtCli()), 'library.d.ts'), 'utf8');
const words = (text: string) => text.trim().split(/\s+/);

it('exports two values, and an instance has nine methods', async () => {
  expect(Object.keys(entry).sort()).toEqual(['InfraError', 'openInfra']);
  expect(Object.keys(await entry.openInfra())).toEqual(
    words('plan apply adopt destroy drift orphans output why validate show history close'),
  );
});

it('declares these names, and imports no inner type', () => {
  expect(TYPES.match(/(?<=^export (?:declare )?(?:function|class|interface|type) )\w+/gm)).toEqual(
    words(`openInfra Infra InfraError Playbook
      OpenOptions PlanOptions ApplyOptions AdoptOptions DestroyOptions DriftOptions OrphansOptions OutputOptions WhyOptions
      ValidateOptions ShowOptions HistoryOptions
      Diagnostic Fact Plan PlannedStep ApplyReport AppliedStep DriftEntry Orphan Access ShownResource PastRun
      DriftReport OrphansReport OutputReport WhyReport ValidateReport ShowReport HistoryReport
      Difference InfraEvent TypedPlaybook TypedStep`),
  );
  expect(TYPES).not.toMatch(/^import |import\(/m);
});

const EVERYWHERE = `set workload eventlog readEventlog skipInvalid stack config timeout emulator parallelism
  allowEndpoint impersonate yc allowPath`;
const SELECTING = `${EVERYWHERE} target step exclude offline guardOrg`;
const PLANNING = `${SELECTING} reconcile failFast lockTimeout actor rollback noRollback allowSelfLockout
  allowUsedServices takeOver includeFound preflight`;

it.each([
  ['open', `${EVERYWHERE} actor lockTimeout offline guardOrg`],
  ['plan', `${PLANNING} prune noPrune replace save noSave share untrusted record replay`],
  ['apply', `${PLANNING} confirm prune noPrune replace maxAge`],
  ['adopt', `${PLANNING} confirm save noSave`],
  ['destroy', `${PLANNING} confirm save noSave`],
  ['drift', `${SELECTING} credential endpoint`],
  ['orphans', `${SELECTING} credential endpoint grants leaveOut planDestroy includeFound`],
  ['output', EVERYWHERE],
  ['validate', 'stack all set workload policy untrusted'],
  ['show', 'stack credential endpoint eventlog emulator'],
  ['history', 'stack since until limit eventlog emulator'],
  ['why', 'stack grants credential endpoint eventlog emulator'],
] as const)('%s keeps its options', (name, promised) => {
  const flags = name === 'open' ? INSTANCE_FLAGS : METHOD_FLAGS[name];
  expect(optionsOfFlags(flags).map((option) => option.name)).toEqual(expect.arrayContaining(words(promised)));
});
