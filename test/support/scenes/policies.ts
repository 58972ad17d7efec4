import { type Cloud, ORG, openCloudInside } from '../cloud/google.ts';
import { google, type Step, yamlText } from '../cloud/playbooks.ts';

export const PROJECT = 'acme-shop';

export async function openEmptyShop(): Promise<Cloud> {
  return await openCloudInside({ seed: { projects: [{ projectId: PROJECT, parent: ORG }] } });
}

export function policy(name: string, types: string, condition: string, more: object = {}): string {
  return yamlText({
    name,
    resourceTypes: types.split(' '),
    condition,
    actionType: 'DENY',
    description: `About ${name}.`,
    ...more,
  });
}

/** Writes the policies into one file, which infra.yaml names. */
export function setPolicies(cloud: Pick<Cloud, 'writeText'>, policies: readonly string[], config: object = {}): void {
  cloud.writeText('policies/all.yaml', policies.join('---\n'));
  cloud.writeText('infra.yaml', yamlText({ policies: ['policies/*.yaml'], ...config }));
}

export function ensure(step: string, kind: string, input: object, tool: Record<string, unknown> = {}): Step {
  const name = `acme-${step}`;
  const named =
    kind === 'sqladmin.instances' ? { name: `projects/${PROJECT}/instances/${name}` } : { project: PROJECT, name };
  return google(step, `${kind}.ensure`, { ...named, ...input }, tool);
}

export const bucket = (step: string, input: object = {}, tool: Record<string, unknown> = {}) =>
  ensure(step, 'storage.buckets', { location: 'US', ...input }, { protect: false, ...tool });

export const EU_ONLY = policy('eu-only', 'google.storage.buckets', "!resource.location.upperAscii().startsWith('EU')");

interface Shown {
  readonly address: string;
  readonly diagnostics: readonly { readonly code: string; readonly severity: string; readonly detail: string }[];
}

/** `address code policy` for each finding, with a warning's code in lower case. */
export function findings({ steps }: { readonly steps: readonly Shown[] }): readonly string[] {
  return steps
    .flatMap(({ address, diagnostics }) =>
      diagnostics
        .filter(({ code }) => code.startsWith('POLICY_'))
        .map(({ code, severity, detail }) => {
          const verdict = code.slice('POLICY_'.length);
          return `${address} ${severity === 'error' ? verdict : verdict.toLowerCase()} ${/^[\w-]+/.exec(detail)?.[0]}`;
        }),
    )
    .sort();
}
