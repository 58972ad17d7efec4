import { expect } from 'vitest';
import { runInfra } from '../program/cli-host.ts';
import { folderWithPlaybook } from '../program/playbook-folder.ts';

const ORG = 'organizations/123456789012';
export const INNER = `google:cloudresourcemanager:folder:${ORG}/outer/inner`;

/** A folder in a folder, by reference: its URN takes an id that only the log or the cloud has. */
export const outerWith = (inner: string) => `apiVersion: infra/v1
metadata: { name: nested }
defaults: { stack: prod, reconcile: enforce, auth: { type: gcp_adc } }
workflow:
  - step: outer
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.folders.ensure, protect: false, input: { parent: ${ORG}, display_name: outer } }
${inner}`;
const NESTED = outerWith(`  - step: inner
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.folders.ensure, protect: false, input: { parent: "{{ steps.outer.resource.name }}", display_name: inner } }
  - step: team
    tool: { kind: provider, provider: google, action: google.cloudresourcemanager.folders.iam.ensure_binding, input: { folder: "{{ steps.inner.resource.name }}", role: roles/browser, member: "group:team@example.com" } }
`);

/** A folder with the nested playbook as `p.yaml`, whose commands run with `--emulator`. */
export function openNested() {
  const cwd = folderWithPlaybook(NESTED);
  const run = (argv: readonly string[]) => runInfra([...argv, '--emulator'], { cwd });
  const jsonOnEmulator = async (argv: readonly string[]) => {
    const { code, stdout } = await run([...argv, '--format', 'json']);
    return { code, document: JSON.parse(stdout) };
  };

  async function applyForHead(): Promise<string> {
    const { document } = await jsonOnEmulator(['plan', 'p.yaml']);
    const done = await jsonOnEmulator(['apply', '--confirm', document.digest]);
    expect(done.code).toBe(0);
    return done.document.head;
  }
  return { cwd, run, jsonOnEmulator, applyForHead };
}
