import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';
import { describeEdits, swapped } from '../support/verdicts.ts';

describeEdits('run.services', [
  swapped('template.containers[].env', { name: 'A' }, { name: 'B' }, 'same'),
  ['launchStage', 'GA', 'BETA', 'same'],
  ['launchStage', 'BETA', 'GA', 'update'],
  ['template.containers[].resources.limits', { cpu: '1000m', memory: '1Gi' }, { cpu: '1', memory: '1024Mi' }, 'same'],
  ['template.containers[].resources.limits.memory', '1G', '1Gi', 'update'],
]);

describeEdits('run.jobs', [
  ['launchStage', 'GA', 'BETA', 'same'],
  ['template.template.maxRetries', null, 0, 'update'],
]);

it("keeps Cloud Run's own mount as long as its volume, and sends no revision back", async () => {
  const volumes = [{ name: 'cloudsql' }];
  const containers = [{ volumeMounts: [] }];
  const mounted = [{ volumeMounts: [{ name: 'cloudsql', mountPath: '/cloudsql' }] }];
  const live = { template: { revision: 'web-2', volumes, containers: mounted } };
  expect((await merging('run.services', { template: { volumes, containers } }, live)).changes).toEqual({});
  const without = { template: { volumes: [], containers } };
  expect((await merging('run.services', without, live)).sent.map(({ body }) => body)).toEqual([without]);
});

it('sends the declared launch stage with a changed template', async () => {
  const declared = { template: { timeout: '60s' }, launchStage: 'BETA' };
  const { sent } = await merging('run.services', declared, { template: { timeout: '30s' }, launchStage: 'GA' });
  expect(sent).toMatchObject([{ query: { updateMask: 'template,launchStage' }, body: declared }]);
});
