import { expect, test } from 'vitest';
import { declareServices, EVERYTHING, only, openYcWithKnobs } from '../support/yandex-services/steps.ts';

test('the note on rollback speaks of failed writes only', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, only(EVERYTHING, 'net'));
  expect((await cloud.plan()).stdout).toContain('If a write of stack shop fails');
});
