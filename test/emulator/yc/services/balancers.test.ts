import { expect, test } from 'vitest';
import { openFake } from './support.ts';

const CREATE = 'load-balancer network-load-balancer create --name web';

test('a listener gets TCP, its own port and a new address, unless it names a reserved one', async () => {
  const { done, refusal } = await openFake();
  expect(await refusal(`${CREATE} --listener name=http,port=80,external-address=203.0.113.9`)).toContain('not found');
  expect((await done(`${CREATE} --listener name=http,port=80`)).listeners).toMatchObject([
    { protocol: 'TCP', target_port: '80', address: expect.any(String) },
  ]);
});

test("a health check's interval is longer than its timeout", async () => {
  const { done, refusal } = await openFake();
  const { id } = await done('load-balancer target-group create --name web');
  const create = `${CREATE} --target-group target-group-id=${id},healthcheck-name=up,healthcheck-tcp-port=80`;
  expect(await refusal(`${create},healthcheck-timeout=2s`)).toContain('longer than its timeout');
  expect((await done(create)).attached_target_groups).toMatchObject([
    { health_checks: [{ interval: '2s', timeout: '1s' }] },
  ]);
});
