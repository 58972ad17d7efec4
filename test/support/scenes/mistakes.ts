// Small playbooks with mistakes, and what `validate` says of them.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Diagnostic } from '@stateless-infra/infra';
import { yamlText } from '../cloud/playbooks.ts';
import { infraInside } from '../program/cli-host.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const DEFAULTS = {
  stack: 'shop',
  project: 'acme-shop',
  region: 'europe-west1',
  settings: { folder_id: 'b1gexamplefolder0001' },
  identity: { project: 'shop', owner: 'ops' },
};

export function ensuring(kind: string, input: object, keys: object = {}) {
  return { step: 'it', action: `${kind}.ensure`, input, ...keys };
}

/** `module` has the steps of `./module.yaml`, and the other keys are the playbook's. */
export async function errorsOf(
  workflow: readonly object[],
  { module, ...root }: Readonly<Record<string, unknown>> = {},
): Promise<readonly Diagnostic[]> {
  const cwd = temporaryFolder();
  const write = (name: string, keys: object) =>
    writeFileSync(join(cwd, `${name}.yaml`), yamlText({ apiVersion: 'infra/v1', metadata: { name }, ...keys }));
  write('playbook', { defaults: DEFAULTS, workflow, ...root });
  if (module !== undefined) write('module', { workflow: module });
  const { stdout } = await infraInside(['validate', 'playbook.yaml', '--format', 'json'], { cwd, env: {} });
  return JSON.parse(stdout).diagnostics.filter(({ severity }: Diagnostic) => severity === 'error');
}

/** The detail and the hint of each error. */
export async function said(...playbook: Parameters<typeof errorsOf>): Promise<readonly string[]> {
  return (await errorsOf(...playbook)).map(({ detail, hint }) => `${detail} ${hint ?? ''}`);
}
