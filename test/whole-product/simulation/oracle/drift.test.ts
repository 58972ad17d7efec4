import type { DriftReport } from '@stateless-infra/infra';
import { expect, test } from 'vitest';
import { judgeDrift } from './drift.ts';
import { Ledger } from './ledger.ts';
import type { Command } from './seen.ts';

const UNREAD = { resources: [{ urn: 'u:a', drift: 'unchecked', ignored: null, unmanaged_fields: [] }] };
const UNREAD_GRANTS = { diagnostics: [{ code: 'GRANTS_UNCHECKED', detail: 'Denied.' }] };

test.each([UNREAD, UNREAD_GRANTS])('a failed read that passes for a limit is a breach: %j', (parts) => {
  const judge = (failed: boolean) => {
    const document = { resources: [], diagnostics: [], not_checked: [{ reason: 'unread', failed }], ...parts };
    judgeDrift(new Ledger(), { document, argv: [], exitCode: 0 } as unknown as Command<DriftReport>);
  };
  expect(() => judge(false)).toThrow('drift is not incomplete');
  expect(() => judge(true)).not.toThrow();
});
