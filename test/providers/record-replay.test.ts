import { expect, test } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import type { OpenedProvider, ProviderRequest } from '../../src/providers/lifecycle-provider.ts';
import { openTaped, type Tape } from '../../src/providers/record-replay.ts';
import { AUTH } from '../support/in-memory/playbooks.ts';

const REQUEST = { provider: 'google', auth: { ...AUTH, credential: 'prod' } } as ProviderRequest;
const OPEN = { kind: 'open', provider: {} } as OpenedProvider;
const UNUSABLE: OpenedProvider = { kind: 'unusable', why: diagnostic('AUTH_REQUIRED', '') };

test("a recording has the credential's name and whether it worked, and not the provider", async () => {
  const recorded: object[] = [];
  const tape: Tape = {
    isReplay: false,
    async exchange({ request, ask }) {
      const answer = await ask();
      recorded.push(request, answer);
      return answer;
    },
  };
  expect(await openTaped(tape, REQUEST, async () => OPEN)).toBe(OPEN);
  expect(recorded).toEqual([{ service: 'sign-in', provider: 'google', type: 'mem', name: 'prod' }, { kind: 'open' }]);
});

test('a replay fails to sign in only where the recording did', async () => {
  const failed: Tape = { isReplay: true, exchange: async () => UNUSABLE as never };
  const silent: Tape = { isReplay: true, exchange: async (read) => read.unanswered(diagnostic('NOT_RECORDED', '')) };
  expect(await openTaped(failed, REQUEST, async () => OPEN)).toBe(UNUSABLE);
  expect(await openTaped(silent, REQUEST, async () => OPEN)).toBe(OPEN);
});
