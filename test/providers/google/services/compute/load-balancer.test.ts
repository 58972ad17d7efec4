import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';

it('compares the rate of a log that is on, or that the step turns on', async () => {
  const { changes } = await merging('compute.backendServices', { logConfig: { enable: true, sampleRate: 0.5 } }, {});
  expect(Object.keys(changes)).toEqual(['logConfig.enable', 'logConfig.sampleRate']);
});
