import { expect } from 'vitest';
import { SYSTEM_CLOCK } from '../../../src/emulator/google/world/clock.ts';
import type { Ended } from '../program/cli-process.ts';
import { type Cloud, expectExit, ORG, openCloudInside } from './google.ts';
import type { Step } from './playbooks.ts';

export const PROJECT = 'projects/acme-logs';
export const FOREIGN_PROJECT = 'projects/their-project';

/** A cloud with one project in our organisation and one in another. */
export function openProject(operationPolls = 1, clock = SYSTEM_CLOCK): Promise<Cloud> {
  const organizations = [
    { id: '123456789012', displayName: 'acme.example' },
    { id: '999', displayName: 'other.example' },
  ];
  const projects = [
    { projectId: 'acme-logs', parent: ORG },
    { projectId: 'their-project', parent: 'organizations/999' },
  ];
  return openCloudInside({ operationPolls, clock, seed: { organizations, projects } });
}

/** Applies the steps, checks that a second plan has no change, and returns the writes. */
export async function applySteps(cloud: Cloud, steps: readonly Step[], defaults = {}) {
  cloud.declare(steps, defaults);
  const planned = await cloud.plan();
  expectExit(planned, 0);
  cloud.resetRequests();
  expectExit(await cloud.apply(planned.plan.digest), 0);
  const writes = cloud.emulator.requests.filter(({ method }) => method !== 'GET');
  const changing = (await cloud.plan()).plan.steps.filter(({ change }) => change !== 'none' && change !== 'read');
  expect(changing.map(({ address, diff }) => ({ address, diff }))).toEqual([]);
  return { plan: planned.plan, writes };
}

/** The cloud of `openProject` after `applySteps`, with the requests forgotten. */
export async function openProjectWith(steps: readonly Step[], defaults = {}): Promise<Cloud> {
  const cloud = await openProject();
  await applySteps(cloud, steps, defaults);
  cloud.resetRequests();
  return cloud;
}

/** Plans the destroy of the playbook, and confirms it. */
export async function destroyAll(cloud: Cloud, ...flags: readonly string[]): Promise<Ended> {
  const destroy = ['destroy', 'playbook.yaml', '--format', 'json', ...flags];
  const planned = await cloud.run(destroy);
  expectExit(planned, 0);
  return cloud.run([...destroy, '--confirm', JSON.parse(planned.stdout).digest]);
}
