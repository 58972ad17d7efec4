// ../ci-yandex.cli.test.ts follows the page's steps, and runs the jobs.

import { withoutTerminal } from '../support/pipeline.ts';
import { followPage } from '../support/reader.ts';

followPage('docs/guides/yandex-pipeline.md', {
  'Running from pull requests on Yandex Cloud': async (reader) => {
    withoutTerminal(reader);
    await reader.next();
    // These commands ask GitHub.
    reader.take();
  },
  "The jobs' roles": async (reader) => {
    await reader.after('Running from pull requests on Yandex Cloud');
    reader.playbook = 'bootstrap.yaml';
    reader.edit('pipeline01', 'folder0001', 'envs/prod.yaml');
    reader.edit('pipeline01', 'folder0002', 'envs/dev.yaml');
  },
});
