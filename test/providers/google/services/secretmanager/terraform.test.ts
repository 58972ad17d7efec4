import { expect, test } from 'vitest';
import { REDACTED } from '../../../../../src/core/values/redaction-marks.ts';
import { terraform } from '../../../../../src/providers/google/services/secretmanager/terraform.ts';
import { reshaped, stepsOf } from '../support/terraform-types.ts';

const VERSION = 'secret_manager_secret_version';
const secret = 'projects/shop/secrets/key';

test.each([{ secret }, { project: 'shop', secret: 'key' }, { id: `${secret}/versions/3` }])(
  "the step of a version with %j names its secret, and never has the version's data",
  (values) => {
    expect(stepsOf(terraform, VERSION, { ...values, secret_data: 'hunter2' })).toEqual([
      { action: 'secretmanager.secrets.versions.ensure', input: { secret, data: REDACTED } },
    ]);
  },
);

test('a disabled version is left out', () => {
  expect(() => stepsOf(terraform, VERSION, { secret, enabled: false })).toThrow('only an enabled version');
});

test("an older provider's `automatic = true` is the block `auto`", () => {
  expect(reshaped(terraform, 'secret_manager_secret', { automatic: true }, 'replication')).toEqual({ auto: [{}] });
});
