import { expect, test } from 'vitest';
import { Journal, type JournalPorts, type JournalRequest } from '../../src/apply/journal.ts';
import { diagnostic } from '../../src/core/diagnostics.ts';
import type { ProviderFact } from '../../src/core/log/facts.ts';
import type { RowBody } from '../../src/eventlog/event-log.ts';

test('the fact of a half-made resource is logged before the failure that closes its intent', async () => {
  const rows: RowBody[] = [];
  const append = async (_context: unknown, choose: () => readonly RowBody[]) => void rows.push(...choose());
  const ports = { log: { append }, clock: { now: () => 1 }, randomHex: () => '00', emit: () => {} };
  const journal = new Journal(ports as unknown as JournalPorts, { settings: {} } as JournalRequest);
  const result = { kind: 'failed', why: diagnostic('FAILED_STATE', 'It does not start.') } as const;
  await journal.conclude([{ sequence: 1, result, facts: [{ urn: 'box' } as ProviderFact] }]);
  expect(rows.map(({ type }) => type)).toEqual(['provider.fact', 'provider.outcome']);
});
