import { expect, test } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { terraform } from '../../../../../src/providers/google/services/cloudfunctions/terraform.ts';

const ARCHIVE = { bucket: 'code', object: 'v1.zip', generation: 7 };
const COPY = { bucket: 'gcf-v2-sources-42', object: 'function-source.zip', generation: '9' };

test.each<[string | null, JsonObject, boolean | null]>([
  ['first', COPY, false],
  ['second', COPY, true],
  [null, COPY, null],
  [null, { ...COPY, generation: '7' }, false],
  [null, ARCHIVE, false],
  [null, { ...ARCHIVE, generation: '8' }, true],
  [null, { ...ARCHIVE, object: 'v2.zip' }, true],
])(
  "a live function with the build %s and the source %j has other code than the state's: %s",
  (build, storageSource, expected) => {
    const stored = { build_config: [{ build: 'first', source: [{ storage_source: [ARCHIVE] }] }] };
    const hasNewCode = terraform.types?.['cloudfunctions2_function']?.deployedCode?.(stored);
    expect(hasNewCode?.({ buildConfig: { build, source: { storageSource } } })).toBe(expected);
  },
);
