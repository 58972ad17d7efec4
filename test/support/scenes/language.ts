import { stringify } from 'yaml';
import { type Cloud, expectExit, ORG, openCloudInside } from '../cloud/google.ts';
import { folder, type PlaybookParts } from '../cloud/playbooks.ts';

export const SHARED = folder('shared', { parent: ORG, display_name: 'shared' });

interface Parts extends Partial<PlaybookParts> {
  readonly data?: object;
  readonly files?: Readonly<Record<string, string>>;
}

/** A cloud whose folder has playbook.yaml and the given files. */
export async function openPlaybook({ data, files = {}, steps = [SHARED], ...parts }: Parts): Promise<Cloud> {
  const cloud = await openCloudInside();
  cloud.write({ steps, ...parts });
  if (data !== undefined) cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml') + stringify({ data }));
  for (const [path, text] of Object.entries(files)) cloud.writeText(path, text);
  return cloud;
}

export async function addressesOf(parts: Parts): Promise<readonly string[]> {
  const { plan } = await (await openPlaybook(parts)).plan('--offline');
  return plan.steps.map(({ address }) => address).sort();
}

/** The errors of a plan that exits 3, each on a line: `file:line:column CODE detail hint`. */
export async function errorsIn(cloud: Cloud, ...flags: readonly string[]): Promise<string> {
  const ended = await cloud.fail(['plan', 'playbook.yaml', '--emulator', ...flags]);
  expectExit(ended, 3);
  return ended.failure.diagnostics
    .map(
      ({ source, code, detail, hint }) => `${source?.file}:${source?.line}:${source?.column} ${code} ${detail} ${hint}`,
    )
    .join('\n');
}

export async function errorsOf(parts: Parts, ...flags: readonly string[]): Promise<string> {
  return errorsIn(await openPlaybook(parts), ...flags);
}

export async function evaluate(cloud: Cloud, expression: string, ...flags: readonly string[]): Promise<unknown> {
  const ended = await cloud.run(['console', 'playbook.yaml', expression, ...flags]);
  expectExit(ended, 0);
  return JSON.parse(ended.stdout);
}
