import { playbook, steps } from '../../support.ts';

export const TOOL =
  'tool: { kind: provider, action: google.cloudresourcemanager.projects.ensure, input: { project_id: p } }';

export function step(name: string, more = '', tool = TOOL): string {
  const keys = [`step: ${name}`, more, tool].filter((part) => part !== '');
  return `  - ${keys.join('\n    ')}\n`;
}

export async function order(workflow: string): Promise<Record<string, string>> {
  return Object.fromEntries(
    (await steps(playbook(workflow))).map((item) => [
      item.address,
      item.skip === null ? item.dependsOn.join(' ') : item.skip.kind,
    ]),
  );
}
