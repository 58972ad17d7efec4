import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';

const UPLOADS = `
- step: files
  action: google.storage.buckets.objects.ensure
  loop: { in: "{{ filesets.code }}", iterator: file }
  input: { bucket: acme-code, name: "{{ iter.file.key }}", file: "{{ iter.file.value }}" }
`;

followPage('docs/reference/limits.md', {
  Limits: async (reader) => {
    reader.write('hello/index.js', '');
    reader.write('hello/node_modules/large/index.js', '');
    await reader.next();
    reader.add(UPLOADS);
    const plan = await reader.type('infra plan shop.yaml --offline');
    expect(plan).toContain('index.js');
    expect(plan).not.toContain('node_modules');
  },
});
