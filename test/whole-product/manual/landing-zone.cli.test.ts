// Follows docs/guides/landing-zone.md: it makes the edits, runs the commands and reads their output.
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { copyFixture, fixture } from '../../support/cloud/fixtures.ts';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { applyInOneRun, SLOW } from '../../support/scenes/realistic.ts';
import { sectionsOf, wholePage } from './support/reader.ts';

const NAME = 'landing-zone';
const PAGE = 'docs/guides/landing-zone.md';
const STACKS = Object.keys(parse(fixture(NAME, 'infra.yaml')).stacks);
const DATA = 'data/projects.yaml';

/** Follows one section, or the whole page. `leftOut` are words of the commands that are not typed. */
async function follow(cloud: Cloud, heading: string | undefined, leftOut: readonly string[]): Promise<void> {
  const reader = wholePage('docs/guides/landing-zone.md');
  if (heading !== undefined) reader.blocks = sectionsOf(PAGE).get(heading) ?? [];
  // The YAML quotes files that the folder has already.
  reader.blocks = reader.blocks.filter(({ language }) => language !== 'yaml');
  expect(reader.blocks).not.toEqual([]);
  reader.moveTo(cloud, async (words) => {
    const ended = await cloud.run(words.filter((word) => !leftOut.includes(word)));
    // Only a deletion warns.
    const warnings = (ended.stdout + ended.stderr).match(/warning\[(?!STOPS_WORKLOADS|CONTENTS_GO).*/g);
    expect(warnings, words.join(' ')).toBeNull();
    return ended;
  });
  for (const { text } of [...reader.blocks]) {
    reader.playbook = text.includes('defaults:') ? 'infra.yaml' : DATA;
    await reader.next();
  }
}

async function expectCleanPlans(cloud: Cloud): Promise<void> {
  for (const selection of ['--all', ...STACKS.map((stack) => `--stack=${stack}`)])
    expectExit(await cloud.run(['plan', selection, '--detailed-exitcode']), 0);
}

/** A project's place in one environment, as Google has it. */
function placeOf(cloud: Cloud, id: string, env: string) {
  const { name, parent } = cloud.projectOf(id);
  const resource = (end: string) => Object.entries(cloud.state.resources).find(([key]) => key.endsWith(end))?.[1];
  const perimeter = resource(`/servicePerimeters/${env}`) as { status: { resources?: string[] } };
  return {
    isInFolder: parent === cloud.folderNamed(env).name,
    isInPerimeter: perimeter.status.resources?.includes(name),
    hasIngressRule: JSON.stringify(perimeter).includes(`"title":"${id}"`),
    isAttached: JSON.stringify(resource(`//compute/projects/acme-net-${env}`)).includes(id),
  };
}

const INSIDE = { isInFolder: true, isInPerimeter: true, hasIngressRule: true, isAttached: true };
const OUTSIDE = { isInPerimeter: false, hasIngressRule: false, isAttached: false };

it('quotes the files as they are', () => {
  const unindented = (text: string) => text.replace(/^ +/gm, '');
  const files = unindented(fixture(NAME, 'infra.yaml') + fixture(NAME, 'teams.yaml'));
  const quotes = wholePage(PAGE).blocks.filter(({ language }) => language === 'yaml');
  expect(quotes).not.toEqual([]);
  for (const { text } of quotes) expect(files).toContain(unindented(text));
});

it('works as typed', SLOW, async () => {
  const cloud = await openCloudInside();
  copyFixture(NAME, cloud.folder);
  await follow(cloud, undefined, []);
});

it('retires a team, and reports a failed step, in 50 lines each', SLOW, async () => {
  const cloud = await openRealisticCloud();
  cloud.useFixture(NAME);
  const planAndApplyText = async (...flags: string[]) => {
    const planned = await cloud.run(['plan', ...flags]);
    const digest = /^Digest: (\w{64})/m.exec(planned.stdout)?.[1] ?? '';
    return { plan: planned.stdout, report: (await cloud.run(['apply', '--confirm', digest])).stdout };
  };
  const teams = cloud.readText(DATA);
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'No.' } };
  const action = { kind: 'respond', status: 400, body } as const;
  cloud.emulator.addFault({ method: 'POST', path: '/v3/folders$', nth: 1, action });
  const { report: first } = await planAndApplyText('--all');
  expect(first.split('\n').length, first).toBeLessThanOrEqual(50);
  expect(first).toMatch(/^ {2}\+ \d+ steps {2,}done as planned \(-v lists them\)$/m);
  expect(first).toMatch(/Not published, because their steps did not succeed: .*org:folders/s);
  for (const role of ['compute.xpnAdmin', 'resourcemanager.folderAdmin', 'orgpolicy.policyAdmin'])
    expect(first).toContain(`roles/${role}`);

  await planAndApplyText('--all');
  await cloud.outOfBand('POST', '/_emulator/knobs', { billingProjectCap: 10 });
  cloud.writeText(DATA, `${teams}  search: { team: search, budget: 100, services: [bigquery], protect: false }\n`);
  cloud.emulator.addFault({ method: 'POST', path: '/v3/projects$', nth: 1, action });
  const { report } = await planAndApplyText('--all');
  expect(report.match(/error\[/g)).toHaveLength(1);
  expect(report.split('\n').length).toBeLessThanOrEqual(50);

  // Only `-v` has the values of a danger.
  const { digest } = await cloud.json('plan --all');
  const { stdout: added } = await cloud.run(['apply', '--confirm', digest, '-v']);
  expect(added).toMatch(/\[projects\/\d+\s+\(acme-search-prod\)\]/);
  cloud.writeText(DATA, teams);
  const { stdout: ofAll } = await cloud.run(['plan', '--all', '--prune']);
  expect(ofAll.split('\n').length, ofAll).toBeLessThanOrEqual(50);
  expect(ofAll).toContain('  audit, net-dev, net-prod, org, security, teams-dev: 0 to create');
  expect((await cloud.run(['plan', '--all', '--prune', '-v'])).stdout).toMatch(/net-dev:host {2}.*\n {2}audit: 0/s);
  const { plan } = await planAndApplyText('--stack', 'teams-prod', '--prune');
  expect(plan).toContain('- projects[search]: delete 5 resources, and 6 go with their container');
  expect(plan).toContain('delete project acme-search-prod');
  expect(plan.replace(/\s+/g, ' ')).toContain(
    'search@acme.example loses roles/browser, roles/logging.viewer, roles/monitoring.viewer on projects/acme-search-prod',
  );
  expect(plan.split('\n').length).toBeLessThanOrEqual(50);
});

it('is built, extended and taken down on the realistic emulator', SLOW, async () => {
  const cloud = await openRealisticCloud({ holdsPolls: true });
  const section = (heading: string) => follow(cloud, heading, ['--emulator']);
  cloud.useFixture(NAME);

  await section('A landing zone');
  await expectCleanPlans(cloud);
  for (const env of ['dev', 'prod']) expect(placeOf(cloud, `acme-shop-${env}`, env)).toEqual(INSIDE);
  expect(placeOf(cloud, 'acme-shop-dev', 'prod')).toMatchObject(OUTSIDE);

  await cloud.outOfBand('POST', '/_emulator/knobs', { billingProjectCap: 10 });
  await section("Add a team's project");
  expect(placeOf(cloud, 'acme-search-dev', 'dev')).toEqual(INSIDE);
  expect(cloud.membersOf('projects/acme-search-dev', 'roles/viewer')).toEqual(['group:search@acme.example']);
  await expectCleanPlans(cloud);

  // A second project of one team, this time with all stacks in the plan.
  cloud.writeText(DATA, `${cloud.readText(DATA)}  cart: { team: shop, budget: 100 }\n`);
  await applyInOneRun(cloud, '--all');
  expect(placeOf(cloud, 'acme-cart-prod', 'prod')).toEqual(INSIDE);

  await section('Retire a project');
  expect(cloud.projectOf('acme-search-dev').state).toBe('DELETE_REQUESTED');
  expect(placeOf(cloud, 'acme-search-dev', 'dev')).toMatchObject(OUTSIDE);
  expect(placeOf(cloud, 'acme-shop-dev', 'dev')).toEqual(INSIDE);
  await expectCleanPlans(cloud);
  expectExit(await cloud.run(['drift', '--all', '--strict']), 0);

  await section('Take it all down');
  expect((await cloud.json('log', 'owned')).owned).toEqual([]);
  const { folders, projects, resources } = cloud.state;
  const states = [...Object.values(folders), ...Object.values(projects)].map(({ state }) => state);
  expect(states).toEqual(Array(3 + 7).fill('DELETE_REQUESTED'));
  expect(Object.keys(resources).filter((key) => !/\/projects\//.test(key))).toEqual([]);
  expect(cloud.policyOf(ORG)?.bindings ?? []).toEqual([]);
  expect(cloud.policyOf(ORG)?.auditConfigs ?? []).toEqual([]);
});
