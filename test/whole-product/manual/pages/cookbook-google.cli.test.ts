import { RECIPES } from '../../../support/scenes/recipes.ts';
import { followPage } from '../support/reader.ts';

// ../cookbook.cli.test.ts takes each recipe through its whole life.
followPage('docs/cookbook/google.md', {
  'Cookbook: Google Cloud': (reader) =>
    reader.write('playbook.yaml', RECIPES.find(({ page }) => page === 'google.md')?.text ?? ''),
});
