import { followPage } from '../support/reader.ts';

followPage('README.md', {
  'A service in twenty lines': (reader) =>
    reader.write('fixtures/playbooks/small-service/playbook.yaml', reader.take()),
});
