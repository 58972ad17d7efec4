import { expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { backend, proxy, refuse, shop, TOPIC, topic, URI } from '../../support/scenes/late-values.ts';

it.concurrent("the digest covers an expression's text and its variables", async () => {
  const cloud = await shop();
  const digestOf = async (filter: string, scheme: string) => {
    cloud.write({ workload: { scheme }, steps: [backend(), proxy(`{{ ${URI} | ${filter} }}`)] });
    return (await cloud.plan()).plan.digest;
  };
  const replace = "replace('https', workload.scheme)";
  const digests = [
    await digestOf('upper', 'a'),
    await digestOf('lower', 'a'),
    await digestOf(replace, 'a'),
    await digestOf(replace, 'b'),
  ];
  expect(new Set(digests).size).toBe(4);
  expect(await digestOf('upper', 'b')).toBe(digests[0]);
  const { failure } = await cloud.fail(['apply', 'playbook.yaml', '--confirm', digests[1] ?? '']);
  expect([codesOf(failure.diagnostics), cloud.writes]).toEqual([['DIGEST_STALE'], []]);
});

it.concurrent('the digest covers a result that the plan knows, inside an expression that waits for another', async () => {
  const known = google('known', 'pubsub.topics.describe', { name: TOPIC });
  const cloud = await shop(known, backend(), proxy(`{{ (steps.known.resource.labels.v ~ ${URI}) | upper }}`));
  await cloud.outOfBand('PUT', `/v1/${TOPIC}`, { labels: { v: 'a' } }, 'pubsub');
  const { digest } = (await cloud.plan()).plan;
  await cloud.outOfBand('PATCH', `/v1/${TOPIC}`, { topic: { labels: { v: 'b' } }, updateMask: 'labels' }, 'pubsub');
  expect((await cloud.plan()).plan.digest).not.toBe(digest);
});

it.concurrent('an interrupted apply resumes under its digest, unless the expression was edited', async () => {
  const steps = (filter: string) => [
    backend(),
    topic({ labels: { a: `{{ ${URI} | ${filter} }}`, b: `{{ ${URI}[:5] }}` } }),
  ];
  const cloud = await shop(...steps('length'));
  const { digest } = (await cloud.plan()).plan;
  refuse(cloud, 'PUT', `/v1/${TOPIC}`);
  expect(stepAt((await cloud.apply(digest)).report, 'topic').outcome).toBe('failed');
  cloud.emulator.clearFaults();
  cloud.write({ steps: steps('first') });
  const { failure } = await cloud.fail(['apply', 'playbook.yaml', '--confirm', digest ?? '']);
  expect(codesOf(failure.diagnostics)).toEqual(['DIGEST_STALE']);
  cloud.write({ steps: steps('length') });
  expectExit(await cloud.apply(digest), 0);
});
