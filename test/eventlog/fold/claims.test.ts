import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import { detectStackConflicts } from '../../../src/core/log/fold.ts';
import { combineModels } from '../../../src/eventlog/fold/combine-logs.ts';
import { startMarkedFold } from '../../../src/eventlog/fold/fold-log.ts';
import { conflictsAfter } from '../../core/support/conflicts.ts';
import { casesOf } from '../../support/soak.ts';
import { context, factOf } from '../support/facts.ts';
import { facts } from '../support/histories.ts';
import { openLog, temporaryFolder } from '../support/log.ts';

const conflictsOf = (marks: Parameters<typeof detectStackConflicts>[0] | undefined) =>
  detectStackConflicts(marks ?? new Map());

test('finds conflicts between stacks with or without a checkpoint', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.array(facts, { minLength: 1, maxLength: 6 }), { minLength: 1, maxLength: 3 }),
      async (runs) => {
        const folder = await temporaryFolder();
        const cache = { folder: join(folder, 'cache'), version: '1', minBytes: 1 };
        const log = openLog(join(folder, 'eventlog.jsonl'), { cache });
        for (const run of runs) {
          await log.append(
            context(),
            run.map((fact) => ({ type: 'provider.fact', provider_fact: fact })),
          );
          await log.read('cloud');
        }
        expect(conflictsOf((await log.read('cloud')).marks)).toEqual(conflictsAfter(runs.flat()));
      },
    ),
    { numRuns: casesOf(60) },
  );
});

const claim = (stack: string) => factOf('a', { stack });
const forget = (stack: string) => factOf('a', { stack, verb: 'delete', outcome: 'absent', forgotten: true });
const gone = factOf('a', { verb: 'delete', outcome: 'deleted' });

test.each<[string, readonly (readonly ProviderFact[])[], readonly string[]]>([
  ['claims of two logs are in conflict', [[claim('x')], [claim('y')]], ['x', 'y']],
  ['a claim that the later log ended is not a conflict', [[claim('x')], [forget('x'), claim('y')]], []],
  ['a claim on a deleted resource is not a conflict', [[claim('x')], [gone, claim('y')]], []],
  ['one stack in both is not a conflict', [[claim('x')], [claim('x')]], []],
  ['a conflict inside one of them stays', [[claim('x'), claim('y')], [claim('y')]], ['x', 'y']],
])('of several logs, %s', (_, logs, stacks) => {
  const folded = logs.map((log) => {
    const fold = startMarkedFold();
    for (const fact of log) fold.add(fact, null);
    return fold;
  });
  const { marks } = combineModels(folded);
  expect(conflictsOf(marks)).toEqual(stacks.length === 0 ? [] : [{ urn: factOf('a').urn, stacks }]);
});
