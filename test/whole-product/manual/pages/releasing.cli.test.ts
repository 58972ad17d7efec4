// ../guides.cli.test.ts follows the rollback, and ../release-guide.cli.test.ts the stages and the shared service.
import { followPage } from '../support/reader.ts';

const WEB = `- step: web
  action: google.run.services.ensure
  input:
    name: web
    template:
      containers: [{ image: "europe-docker.pkg.dev/acme-shop/apps/web:1" }]
`;

followPage('docs/guides/releasing.md', {
  'Releases and rollbacks': async (reader) => {
    reader.write('shop.yaml', reader.read().replace('workflow: []\n', `workflow:\n${WEB}`));
    await reader.apply();
  },
  'Deploy code and files from a folder': (reader) => {
    for (const name of ['.git/HEAD', 'functions/hello/.gitignore', 'functions/hello/index.js']) reader.write(name, '');
  },
});
