import { expect } from 'vitest';
import { type Cloud, expectExit, openCloudInside } from '../../../../../support/cloud/google.ts';
import { adopt } from '../../../../../support/scenes/watching.ts';
import { PROJECT, type Project } from './project.ts';

const DENIED = { kind: 'respond', status: 403, body: { error: { code: 403, message: 'No.' } } } as const;

export async function openOn(project: Project, hasSearch = true): Promise<Cloud> {
  const cloud = await openCloudInside({ knobs: { strictResources: true } });
  cloud.writeText('.config/infra/config.yaml', 'credentials: { me: { type: bearer, token_env: INFRA_TEST_TOKEN } }');
  await become(cloud, project, hasSearch);
  return cloud;
}

/** Replaces all that the cloud has. */
export async function become(cloud: Cloud, project: Project, hasSearch = true): Promise<void> {
  await cloud.outOfBand('POST', '/_emulator/reset');
  await cloud.outOfBand('POST', '/_emulator/seed', project.seed);
  if (!hasSearch) cloud.emulator.addFault({ path: 'searchAllResources', action: DENIED });
}

export function discover(cloud: Cloud, line: string) {
  return cloud.report(`${line} --from ${PROJECT} --credential me --endpoint ${cloud.emulator.url}`);
}

/** Writes playbook.yaml. */
export async function importWith(cloud: Cloud, flags = '') {
  const imported = await discover(cloud, `import --stack shop ${flags}`.trim());
  expect(imported.code, JSON.stringify(imported.diagnostics)).toBe(0);
  cloud.writeText('playbook.yaml', imported.playbook);
  return imported;
}

/** Imports and adopts. `claimed` has the resources by the keys of `Project.resources`. */
export async function firstRun(cloud: Cloud, flags = '--kind all') {
  const imported = await importWith(cloud, flags);
  const review = await cloud.run(['adopt', 'playbook.yaml']);
  expectExit(review, 0);
  const { steps } = await adopt(cloud);
  const claimed: string[] = steps.map(({ urn }: { urn: string }) => urn.replace(/^google:(\w+):[\w.]+:/, '//$1/'));
  return { cloud, imported, claimed, review: review.stdout };
}

/** One line for each finding of `drift --grants` and of `orphans` with these flags. */
export async function findings(cloud: Cloud, flags = '--unmanaged'): Promise<readonly string[]> {
  const { resources, grants } = await cloud.report('drift playbook.yaml --grants');
  const orphans = await cloud.report(`orphans playbook.yaml ${flags}`);
  type Entry = Record<string, string>;
  return [
    ...resources.flatMap(({ urn, drift, fields }: Entry) => (drift === 'in_sync' ? [] : `${urn} ${drift} ${fields}`)),
    ...new Set([...grants, ...orphans.grants].map(({ resource, member }: Entry) => `${resource} ${member}`)),
    ...orphans.unmanaged.map(({ name }: Entry) => `${name} unmanaged`),
  ];
}
