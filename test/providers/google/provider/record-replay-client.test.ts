import { expect, test } from 'vitest';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { tapedClient } from '../../../../src/providers/google/provider/record-replay-client.ts';
import type { ApiCall, GoogleClient } from '../../../../src/providers/google/transport/client.ts';
import type { Tape, TapedRead } from '../../../../src/providers/record-replay.ts';
import { ok, READ, refusal, scripted } from '../support/scripted.ts';

async function taped(call: ApiCall, client: GoogleClient | null = scripted([ok()]).client) {
  const reads: TapedRead<object>[] = [];
  const tape: Tape = {
    isReplay: client === null,
    exchange: (read) => {
      reads.push(read);
      return read.ask();
    },
  };
  await tapedClient(tape, client).call(call);
  return reads[0];
}

test('a call is known by its address, query and body, and not by how it is sent', async () => {
  const { repeatability: _, ...request } = { ...READ, query: { view: 'FULL' }, body: { a: 1 } };
  expect((await taped({ ...READ, ...request, budgetMs: 5 }))?.request).toEqual(request);
});

test('a replay that asks the cloud is a bug', async () => {
  await expect(taped(READ, null)).rejects.toThrow('a replay asked the cloud');
});

test("a kind's secret fields are hidden in the resource, in a list and in a wrapper", async () => {
  const read = await taped({ ...READ, service: 'sqladmin.googleapis.com', path: 'v1/projects/p/instances/main/users' });
  const bodies = (password: string) => {
    const user = { name: 'app', password };
    return [user, { items: [user] }, { user }];
  };
  expect(bodies('hunter2').map((body) => read?.hide(body, () => false))).toEqual(bodies(REDACTED));
});

test('a damaged response does not fit the shape', async () => {
  const read = await taped(READ);
  const responses = [ok(), refusal(404), { kind: 'ok' }, { kind: 'refused', failure: {} }];
  expect(responses.map((one) => read?.shape.safeParse(one).success)).toEqual([true, true, false, false]);
});
