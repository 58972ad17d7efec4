import { expect, test } from 'vitest';
import { NAMES } from '../../../../src/providers/google/describe/completion.ts';

test("a service's kinds are offered only once the service is typed", () => {
  for (const offered of [NAMES.kindsAfter, NAMES.listableKinds]) {
    expect(offered('span')).toContain('spanner.');
    expect(offered('span')).not.toContain('spanner.instanceConfigs');
    expect(offered('spanner.')).toContain('spanner.instanceConfigs');
  }
});

test('a written kind is offered without its prefix and verb, and a project can be listed', () => {
  expect(NAMES.kindsAfter('')).toContain('cloudresourcemanager.folders');
  expect(NAMES.listableKinds('')).toContain('project');
});
