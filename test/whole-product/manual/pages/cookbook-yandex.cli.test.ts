import { followPage } from '../support/reader.ts';
import { recipe } from '../support/steps.ts';

followPage('docs/cookbook/yandex.md', {
  'Cookbook: Yandex Cloud': (reader) => reader.write('playbook.yaml', recipe('Create a backup bucket')),
});
