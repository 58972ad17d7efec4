import { expect, it, vi } from 'vitest';
import { expectExit, ORG, openCloud } from '../support/cloud/google.ts';
import { expectSettled, keyInSecret, liveKeys, storedKey } from '../support/cloud/keys.ts';
import { applySteps } from '../support/cloud/resources.ts';

it.each([
  ['POST', '/keys', 'hangAfter', 'a new plan'],
  ['POST', ':addVersion', 'hang', 'its digest'],
  ['POST', ':addVersion', 'hangAfter', 'its digest'],
  ['DELETE', '/keys/', 'hang', 'its digest'],
  ['DELETE', '/keys/', 'hangAfter', 'its digest'],
] as const)(
  'keeps the stored key when a rotation is killed at %s %s (%s), and ends it under %s',
  async (method, path, kind, under) => {
    const cloud = await openCloud({ seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
    const { inside } = cloud;
    await applySteps(inside, storedKey(1));
    cloud.declare(storedKey(2));
    const { plan } = await inside.plan();
    cloud.resetRequests();
    cloud.emulator.addFault({ method, path, nth: 1, action: { kind } });
    const running = cloud.start(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
    const hasArrived = () => cloud.writes.some((write) => write.startsWith(method) && write.includes(path));
    await vi.waitUntil(hasArrived, { timeout: 30_000 });
    running.child.kill('SIGKILL');
    await running.ended;
    const { stderr } = await inside.run(['apply', 'playbook.yaml', '--confirm', plan.digest ?? '']);
    expectExit(await inside.run(['unlock', /infra unlock (\w+)/.exec(stderr)?.[1] ?? '']), 0);

    expect(liveKeys(cloud)).toContain(keyInSecret(cloud));
    expectExit(await (under === 'its digest' ? inside.apply(plan.digest) : inside.converge()), 0);
    await expectSettled(inside);
  },
);
