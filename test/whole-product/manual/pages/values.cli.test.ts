import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';

followPage('docs/reference/values.md', {
  Filters: (reader) => reader.after('Templates'),
  'Repeated and optional list elements': async (reader) => {
    await reader.rest();
    const plan = await reader.type('infra plan shop.yaml');
    expect(plan).toMatch(/MODE.*LOG_LEVEL/s);
    expect(plan).not.toContain('PROXY');
  },
  'Optional keys': async (reader) => {
    await reader.rest();
    expect(await reader.type('infra plan shop.yaml')).not.toContain('messageRetentionDuration');
  },
  'Text files': async (reader) => {
    await reader.after('Templates');
    reader.write('startup.sh', reader.take());
    reader.removeStep('worker');
  },
  'An account or group as a member': async (reader) => {
    await reader.rest();
    await reader.apply();
  },
});
