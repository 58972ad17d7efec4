// ../ci.cli.test.ts follows "On the free tier", and ../ci-vendor-key.cli.test.ts "Give a job a secret".

import { withoutTerminal } from '../support/pipeline.ts';
import { followPage } from '../support/reader.ts';
import { expectShown } from '../support/shown.ts';

followPage('docs/guides/gitlab.md', {
  'A pipeline on GitLab': withoutTerminal,
  'If you already have a pipeline': async (reader) => {
    withoutTerminal(reader);
    reader.write('.gitlab-ci.yml', 'test: { script: [make test] }\n');
    expectShown(await reader.type('infra init --ci gitlab --project acme-ci --repository-id 4711'), reader.take());
  },
});
