import { expect, test } from 'vitest';
import { ORG } from '../../support/cloud/google.ts';
import { folder } from '../../support/cloud/playbooks.ts';
import { errorsOf } from '../../support/scenes/language.ts';

test('a hidden environment variable says how to expose it', async () => {
  expect(await errorsOf({ steps: [folder('f', { parent: ORG, display_name: '{{ env.TEAM }}' })] })).toContain(
    'expose_env',
  );
});
