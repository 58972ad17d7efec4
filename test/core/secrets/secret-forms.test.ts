import { expect, it } from 'vitest';
import { blankSecrets } from '../../../src/core/secrets/secret-forms.ts';

it('blanks a password, and keeps the text around it', () => {
  expect(blankSecrets('psql postgres://app:hunter2@db/shop {{ env.X }}', '*')).toBe(
    'psql postgres://app:*@db/shop {{ env.X }}',
  );
});
