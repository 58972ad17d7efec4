import { ORG } from '../cloud/google.ts';
import { openStacks, type Stacks } from '../cloud/stacks.ts';

export const ORGANISATION = `stacks:
  org: { playbooks: [org.yaml] }
  dev: { playbooks: [app.yaml], workload: [envs/dev.yaml], needs: [org] }
  prod: { playbooks: [app.yaml], workload: [envs/prod.yaml], needs: [org] }
  "pr-*": { playbooks: [app.yaml], workload: [envs/dev.yaml], ephemeral: true }
`;

export const FOLDER = {
  step: 'folder',
  action: 'google.cloudresourcemanager.folders.ensure',
  protect: false,
  input: { display_name: 'teams', parent: ORG },
};

export const OUTPUTS = { outputs: { folder: '{{ steps.folder.resource.name }}', team: 'payments' } };

export const topic = (step: string, name = step, input: object = {}, keys: object = {}) => ({
  step,
  action: 'google.pubsub.topics.ensure',
  input: { name: `projects/{{ workload.project }}/topics/${name}`, ...input },
  ...keys,
});

export const PROJECT = {
  step: 'project',
  action: 'google.cloudresourcemanager.projects.ensure',
  protect: false,
  input: { project_id: '{{ workload.project }}-team', parent: '{{ needs.org.outputs.folder }}' },
};

/** A stack with a folder, and the stacks dev and prod, which need it and share `app`. */
export async function openOrganisation(app: readonly object[] = [PROJECT, topic('events')]): Promise<Stacks> {
  const stacks = await openStacks();
  stacks.cloud.writeText('infra.yaml', ORGANISATION);
  stacks.writeWorkflow([FOLDER], OUTPUTS, 'org.yaml');
  stacks.writeWorkflow(app);
  return stacks;
}

interface Listed {
  readonly steps: readonly { readonly address: string; readonly change: string; readonly outcome?: string }[];
}

/** By address, the outcome or else the change of each step that has something to do. */
export function changes({ steps }: Listed): Record<string, string> {
  const all = steps.map(({ address, change, outcome = change }) => [address, outcome] as const);
  return Object.fromEntries(all.filter(([, change]) => !['none', 'noop', 'skipped'].includes(change)));
}

/** The log's facts, without the keys that differ from run to run. */
export function factsOf({ cloud }: Stacks) {
  const rows = cloud.readText('.infra/eventlog.jsonl').trimEnd().split('\n');
  const facts = rows
    .map((row) => JSON.parse(row))
    .flatMap((row) => (row.type === 'provider.fact' ? row.provider_fact : []));
  return facts
    .map(({ execution_id: _id, digest: _digest, creation_mark: _mark, resource_id: _resource, ...fact }) => fact)
    .sort((a, b) => `${a.stack} ${a.urn}`.localeCompare(`${b.stack} ${b.urn}`));
}

export function refuse({ cloud }: Stacks, method: string, path: string): void {
  const body = { error: { code: 400, message: 'The test refuses this.' } };
  cloud.emulator.addFault({ method, path, action: { kind: 'respond', status: 400, body } });
}

export const stackAndName = ({ stack, urn }: { stack: string; urn: string }) => `${stack} ${urn.replace(/.*[/:]/, '')}`;
