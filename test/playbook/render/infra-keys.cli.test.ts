import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a misspelt key of `infra` gets the right one', async () => {
  const cwd = temporaryFolder();
  const playbook = { apiVersion: 'infra/v1', metadata: { name: 'p' }, outputs: { place: '{{ infra.regoin }}' } };
  writeFileSync(join(cwd, 'p.json'), JSON.stringify(playbook));
  expect((await infraInside(['validate', 'p.json'], { cwd })).stderr).toContain('did you mean "region"?');
});
