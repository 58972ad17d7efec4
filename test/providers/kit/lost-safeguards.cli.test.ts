import { expect, test } from 'vitest';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { openShop, SHOP } from '../../support/scenes/watching.ts';

const kindsOf = (type: string, before: object, after: object) =>
  googleCatalogue.dangersOf(type, { name: 'x', ...before }, { name: 'x', ...after }).map(({ kind }) => kind);

test.each([
  [{ includeChildren: true }, { includeChildren: false }, true],
  [{ includeChildren: true }, {}, true],
  [{}, { includeChildren: true }, false],
  [{}, { filter: 'severity>=ERROR' }, true],
  [{ filter: 'a:b' }, { filter: 'a:b AND c:d' }, true],
  [{ filter: 'a:b' }, { filter: 'c:d' }, true],
  [{ filter: 'a:b' }, { filter: 'a:b OR c:d e:f' }, true],
  [{ filter: 'a:b' }, { filter: 'a:b OR c = "d e"' }, false],
  [{ filter: 'a:b AND c:d' }, { filter: 'a:b' }, false],
  [{ filter: 'a:b' }, { filter: ' a:b\n' }, false],
  [{ filter: 'a:b' }, {}, false],
])('a sink that goes from %j to %j gets narrower: %s', (before, after, isNarrower) => {
  expect(kindsOf('logging.sinks', before, after)).toEqual(isNarrower ? ['protection-off'] : []);
});

const old = { action: 'DELETE', condition: { olderThan: '86400s' } };
const newest = (keepCount: number) => ({ action: 'KEEP', mostRecentVersions: { keepCount } });
const tagged = (...tagPrefixes: string[]) => ({ action: 'KEEP', condition: { tagState: 'TAGGED', tagPrefixes } });

test.each([
  [{ old, keep: newest(5) }, { old }, true],
  [{ old, keep: newest(5) }, { old, keep: null }, true],
  [{ old, keep: newest(5) }, { old, keep: newest(2) }, true],
  [{ old, keep: newest(5) }, { old, renamed: newest(9) }, false],
  [{ old, keep: tagged('v', 'release') }, { old, keep: tagged('v') }, true],
  [{ old, keep: tagged('v') }, { old, keep: tagged('v', 'release') }, false],
  [{ old, keep: newest(5) }, {}, false],
])('a cleanup that goes from %j to %j keeps less: %s', (before, after, keepsLess) => {
  const kinds = kindsOf('artifactregistry.repositories', { cleanupPolicies: before }, { cleanupPolicies: after });
  expect(kinds).toEqual(keepsLess ? ['data-expiry'] : []);
});

test('lifting a stated or a default protection is a danger, once', async () => {
  const steps = (ofTopic: boolean, ofOthers: object) => [
    google('a', 'pubsub.topics.ensure', { name: `${SHOP}/topics/stated` }, { protect: ofTopic }),
    google('b', 'storage.buckets.ensure', { name: 'acme-files', project: 'acme-shop' }, { ...ofOthers }),
    google('c', 'pubsub.topics.ensure', { name: `${SHOP}/topics/plain` }, { ...ofOthers }),
  ];
  const cloud = await openShop(steps(true, {}));
  const dangers = async () =>
    (await cloud.report('plan playbook.yaml')).steps.map((step: { dangers: [] }) => step.dangers);
  const lifted = steps(false, { protect: false });
  cloud.write({ steps: lifted, defaults: { stack: 'prod' } });
  expect(await dangers()).toEqual([['protection-off'], ['protection-off'], []]);
  expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('protect: false lets infra delete it');
  await applySteps(cloud, lifted);
  expect(await dangers()).toEqual([[], [], []]);
});
