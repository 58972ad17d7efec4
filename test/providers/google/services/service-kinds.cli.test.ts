import { it } from 'vitest';
import { expectLifecycle } from '../../../support/kind-lifecycle.ts';

it('the kinds that services need are created with their project under a guard, and destroyed with it', async () => {
  await expectLifecycle('service-kinds');
});
