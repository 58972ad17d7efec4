// ../cookbook.cli.test.ts takes each recipe through its whole life.
import { RECIPES } from '../../../support/scenes/recipes.ts';
import { followPage } from '../support/reader.ts';

followPage('docs/cookbook/yandex.md', {
  'Cookbook: Yandex Cloud': (reader) =>
    reader.write('playbook.yaml', RECIPES.find(({ task }) => task?.startsWith('Create a backup bucket'))?.text ?? ''),
});
