import { withoutTerminal } from '../support/pipeline.ts';
import { followPage } from '../support/reader.ts';

const TOP = "A pipeline's roles and security";

followPage('docs/guides/pipeline-roles.md', {
  [TOP]: async (reader) => {
    withoutTerminal(reader);
    await reader.type('infra init --ci github --project acme-ci --repository-id 4711 --source ./../infra.tgz');
    reader.playbook = 'playbook.yaml';
    for (const name of ['dev', 'prod']) reader.edit('acme-ci', `acme-${name}`, `envs/${name}.yaml`);
    await reader.type('infra init --access');
  },
  'When access is missing': (reader) => reader.after(TOP),
  'Remove access': async (reader) => {
    await reader.after(TOP);
    reader.removeStep('site');
  },
});
