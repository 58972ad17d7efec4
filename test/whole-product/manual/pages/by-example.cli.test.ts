import { FILES } from '../../../support/scenes/by-example.ts';
import { followPage } from '../support/reader.ts';

// ../by-example.cli.test.ts applies each playbook, and the rows of the table.
followPage('docs/by-example.md', {
  'A module': (reader) => reader.write('shop.yaml', FILES.get('shop.yaml') ?? ''),
});
