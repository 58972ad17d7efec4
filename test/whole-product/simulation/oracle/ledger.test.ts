import type { PlannedStep } from '@stateless-infra/infra';
import { expect, test } from 'vitest';
import { type Exchange, labelOf, type Thing } from '../world/things.ts';
import { type Applied, Ledger } from './ledger.ts';
import type { Command } from './seen.ts';

const ID = 'projects/acme-main/uptimeCheckConfigs/1';

const check = (displayName: string, timeout = '10s'): Thing => ({
  key: `//monitoring/${ID}`,
  type: 'monitoring.uptimeCheckConfigs',
  name: displayName,
  fields: { displayName, timeout },
  parent: null,
});

/** The names under which the oracle expects prod to own something, after a write has changed its check. */
function ownedAfter(by: Exchange['by'], changed: Thing): readonly string[] {
  const ledger = new Ledger();
  const thing = check('old');
  ledger.applied.set(`prod ${labelOf(thing)}`, { stack: 'prod', thing } as Applied);
  const [before, after] = [new Map([[thing.key, thing]]), new Map([[thing.key, changed]])];
  const write = { request: 'PATCH', isWrite: true, fate: 'answered', answer: '{}', at: 0, inProgress: [] } as const;
  ledger.follow({ ...write, by, before, after }, { stack: 'prod' } as Command);
  return [...ledger.applied.values()].map((one) => one.thing.name);
}

test("only a stack's own rename ends its record under the old name", () => {
  expect(ownedAfter('infra', check('new'))).toEqual([]);
  expect(ownedAfter('infra', check('old', '20s'))).toEqual(['old']);
  expect(ownedAfter('console', check('new'))).toEqual(['old']);
});

test('the id that a delete shows tells its thing, and without an id the title does', () => {
  const isStep = (id: string | null, title: string) => {
    const urn = `google:monitoring:uptimeCheckConfigs:${title}`;
    const step: Partial<PlannedStep> = { urn, change: 'delete', resource_id: id, input: { displayName: title } };
    return new Ledger().isStepOf(check('old'), step as PlannedStep, []);
  };
  expect([isStep(ID, 'old'), isStep(ID, 'new')]).toEqual([true, true]);
  expect([isStep(`${ID}0`, 'old'), isStep(`${ID}0`, 'new')]).toEqual([false, false]);
  expect([isStep(null, 'old'), isStep(null, 'new')]).toEqual([true, false]);
});
