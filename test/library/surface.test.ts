// Whatever the package exports is promised. A name may be added here, but never changed or removed.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import * as entry from '../../src/library/entry.ts';
import { METHOD_FLAGS } from '../../src/library/flags.ts';
import { INSTANCE_FLAGS, optionsOfFlags } from '../../src/library/instance/options.ts';
import { builtCli } from '../support/program/built-cli.ts';

const TYPES = readFileSync(join(dirname(await builtCli()), 'library.d.ts'), 'utf8');
const words = (text: string) => text.trim().split(/\s+/);

it('exports these values, and an instance has these methods', async () => {
  expect(Object.keys(entry).sort()).toEqual([
    'InfraError',
    'extractFactsFromEventlog',
    'extractFactsFromTierRecords',
    'foldTierRecords',
    'openInfra',
  ]);
  expect(Object.keys(await entry.openInfra())).toEqual(
    words('plan apply adopt destroy drift orphans output why validate show history close'),
  );
});

it('declares these names, and imports no inner type', () => {
  expect(TYPES.match(/(?<=^export (?:declare )?(?:function|class|interface|type) )\w+/gm)).toEqual(
    words(`openInfra Infra InfraError extractFactsFromTierRecords extractFactsFromEventlog foldTierRecords Playbook
      OpenOptions PlanOptions ApplyOptions AdoptOptions DestroyOptions DriftOptions OrphansOptions OutputOptions WhyOptions
      ValidateOptions ShowOptions HistoryOptions
      Diagnostic Fact Plan PlannedStep ApplyReport AppliedStep DriftEntry Orphan Access ShownResource PastRun
      DriftReport OrphansReport OutputReport WhyReport ValidateReport ShowReport HistoryReport
      Difference InfraEvent TypedPlaybook TypedStep`),
  );
  expect(TYPES).not.toMatch(/^import |import\(/m);
});

it("folds a row of NoETL's tier as a program has parsed it, and keeps a 64-bit id exact", () => {
  const fact = `{"urn":"google:cloudresourcemanager:project:a","provider":"google","service":"cloudresourcemanager",
    "resource_type":"project","verb":"ensure","stack":"prod","desired":{"project_id":"a"},
    "execution_id":1152921504606846977,"outcome":"changed"}`;
  const records = [{ global_sequence: 1, payload: `{"context":{"result":{"provider_fact":${fact}}}}` }, null];
  expect(entry.extractFactsFromTierRecords(records)).toMatchObject([{ execution_id: '1152921504606846977' }]);
  expect([...entry.foldTierRecords(records).owned.values()]).toMatchObject([
    { stack: 'prod', lastDesired: { project_id: 'a' } },
  ]);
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
