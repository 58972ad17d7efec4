// ../release-guide.cli.test.ts follows the stages and the shared service.
import { expect } from 'vitest';
import { expectToWorkAsTyped, followPage } from '../support/reader.ts';

const WEB = `- step: web
  action: google.run.services.ensure
  input:
    name: web
    template:
      containers: [{ image: "europe-docker.pkg.dev/acme-shop/apps/web:1" }]
`;

followPage('docs/guides/releasing.md', {
  'Releases and rollbacks': (reader) => reader.apply(WEB),
  'Deploy code and files from a folder': (reader) => {
    for (const name of ['.git/HEAD', 'functions/hello/.gitignore', 'functions/hello/index.js']) reader.write(name, '');
  },
  'Roll back a deploy': async (reader) => {
    await expectToWorkAsTyped(reader);
    expect(reader.printed).toContain('invokerIamDisabled');
    const service = await reader.type('infra show web --emulator');
    expect(service).toContain('apps/web:1');
    expect(service).not.toContain('invokerIamDisabled: true');
  },
});
