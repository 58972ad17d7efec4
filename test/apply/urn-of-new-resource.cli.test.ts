import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../support/program/cli-playbooks.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test('after an apply, a grant on a new folder has its URN', async () => {
  const cwd = temporaryFolder();
  const grant = `  - step: grant
    tool: { kind: provider, action: google.cloudresourcemanager.folders.iam.ensure_binding, input: { folder: "{{ steps.shared.resource.name }}", role: roles/browser, member: "user:a@acme.example" } }`;
  writeFileSync(join(cwd, 'p.yaml'), FOLDER_PLAYBOOK + grant);
  const jsonOnEmulator = async (...argv: string[]) =>
    JSON.parse((await runInfra([...argv, '--emulator', '--format', 'json'], { cwd })).stdout);
  const applied = await jsonOnEmulator('apply', '--confirm', (await jsonOnEmulator('plan', 'p.yaml')).digest);
  expect(applied.steps[1].urn).toMatch(/^google:iam:binding:folders\/\d+/);
  expect((await jsonOnEmulator('plan', 'p.yaml')).steps[1].urn).toBe(applied.steps[1].urn);
});
