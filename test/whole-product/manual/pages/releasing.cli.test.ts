// ../release-guide.cli.test.ts follows the stages and the shared service.
import { expect } from 'vitest';
import { parse } from 'yaml';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { withoutTerminal } from '../support/pipeline.ts';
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
  'Upload a build from a pipeline': async (reader) => {
    await reader.after('Deploy code and files from a folder');
    const [, inLatest] = parse(reader.take());
    reader.write('functions/hello/index.js', '// built a minute later\n');
    await reader.rest();
    withoutTerminal(reader);
    reader.folder = temporaryFolder();
    await reader.type('infra init --ci github --project acme-ci --repository-id 4711');
    expect(reader.read('.github/workflows/infra.yml')).toContain(`path: ${inLatest['working-directory']}`);
  },
  'Roll back a deploy': async (reader) => {
    await expectToWorkAsTyped(reader);
    expect(reader.printed).toContain('invokerIamDisabled');
    const service = await reader.type('infra show web --emulator');
    expect(service).toContain('apps/web:1');
    expect(service).not.toContain('invokerIamDisabled: true');
  },
});
