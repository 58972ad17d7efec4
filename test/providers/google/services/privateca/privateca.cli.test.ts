import { expect, it } from 'vitest';
import { expectExit } from '../../../../support/cloud/google.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { ensureNamed } from '../support/one-step.ts';

const REGION = `${PROJECT}/locations/europe-west1`;

it('enables a new certificate authority, and disables it before its delete', async () => {
  const cloud = await openProject();
  const [kind, name] = ['privateca.caPools.certificateAuthorities', `${REGION}/caPools/p/certificateAuthorities/a`];
  await applySteps(cloud, ensureNamed(kind, name, { type: 'SELF_SIGNED', state: 'ENABLED' }, { protect: false }));
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.writes.map((write) => write.replace(/ .*\//, ' '))).toEqual([
    'POST certificateAuthorities',
    'POST a:enable',
    'POST a:disable',
    'DELETE a',
  ]);
});
