import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { hintText } from '../../../src/core/command-hints.ts';
import { foldFacts } from '../../../src/core/log/fold.ts';
import { Ownership } from '../../../src/ownership/identity/resource-index.ts';
import { UseGraph } from '../../../src/ownership/uses/use-graph.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { planCleanUp } from '../../../src/verbs/orphans/plan-destroy.ts';
import { ACCOUNT, type Cloud, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { enable, folder, grant, link, project, type Step } from '../../support/cloud/playbooks.ts';

const URN = {
  web: 'google:cloudresourcemanager:project:acme-web',
  deep: 'google:cloudresourcemanager:project:acme-deep',
  team: 'google:cloudresourcemanager:folder:organizations/123456789012/Team',
  dns: 'google:serviceusage:service:acme-web/dns.googleapis.com',
  billing: 'google:cloudbilling:billing-link:acme-web',
};
const MEMBER = { role: 'roles/browser', member: 'group:team@example.com' };
const DNS = { project_id: 'acme-web', service: 'dns.googleapis.com' };
const LINK = { project_id: 'acme-web', billing_account: ACCOUNT };

function factOf(urn: string, desired: object, said: object = {}) {
  const [, service = '', resource_type = ''] = urn.split(':');
  const by = { provider: 'google', service, resource_type, verb: 'ensure', stack: 'prod', outcome: 'changed' } as const;
  return { urn, ...by, desired, execution_id: 5, origin: 'created', ...said };
}

const BY_DEFAULT = factOf(URN.web, { project_id: 'acme-web', parent: ORG }, { resource_id: 'projects/1001' });
const WEB = { ...BY_DEFAULT, protect: false };
const TEAM = { parent: ORG, display_name: 'Team' };

/** A cloud with these playbooks, and a log of these facts. */
async function opened(facts: readonly object[], ...playbooks: readonly (readonly [string, readonly Step[]])[]) {
  const cloud = await openCloudInside({
    seed: {
      projects: [
        {
          projectId: 'acme-web',
          number: '1001',
          parent: ORG,
          services: ['dns.googleapis.com'],
          billingAccountName: ACCOUNT,
        },
      ],
    },
  });
  playbooks.forEach(([stack, steps], index) => {
    cloud.write({ defaults: { stack }, steps }, `${index}.yaml`);
  });
  const rows = facts.map((fact) => `${JSON.stringify({ provider_fact: fact })}\n`);
  cloud.writeText('.infra/eventlog.jsonl', rows.join(''));
  return cloud;
}

/** Returns the deletions and the output of a clean-up of the stack `prod`. */
async function cleanUp(cloud: Cloud, ...files: readonly string[]) {
  const ended = await cloud.run(['orphans', ...files, '--stack', 'prod', '--plan-destroy', 'clean-up.yaml']);
  const isWritten = existsSync(join(cloud.folder, 'clean-up.yaml'));
  const steps = isWritten ? (await cloud.planOf('clean-up.yaml')).plan.steps : [];
  return { ...ended, going: steps.map(({ urn }) => urn) };
}

it.each([
  ['a service', enable('dns', DNS)],
  ['a link', link('billing', LINK)],
  ['a grant', grant('team', { project_id: 'acme-web', ...MEMBER })],
  ['something by the number', enable('dns', { ...DNS, project_id: '1001' })],
])('keeps a project with declared contents, owned or not, of any stack: %s', async (_what, step) => {
  const dns = factOf(URN.dns, DNS, { stack: 'net' });
  for (const facts of [[WEB], [WEB, dns]]) {
    const cloud = await opened(facts, ['prod', [grant('other', { organization: ORG, ...MEMBER })]], ['net', [step]]);
    const { going, stdout } = await cleanUp(cloud, '0.yaml', '1.yaml');
    expect(going).toEqual([]);
    expect(stdout).toMatch(/acme-web: needed by google:[^,]+, which a playbook declares/);
  }
});

it('keeps a folder that contains a declared project or folder', async () => {
  const team = factOf(URN.team, TEAM, { resource_id: 'folders/10', protect: false });
  for (const step of [
    project('deep', { project_id: 'acme-deep', parent: 'folders/10' }),
    folder('inner', { parent: 'folders/10', display_name: 'Inner' }),
  ]) {
    const cloud = await opened([team], ['prod', [step]]);
    expect((await cleanUp(cloud, '0.yaml')).going).toEqual([]);
  }
});

it('keeps a folder that may contain a resource left out of the clean-up', async () => {
  const other: Step = grant('other', { organization: ORG, ...MEMBER });
  const known = { resource_id: 'folders/10' };
  for (const [said, desired] of [
    [{}, { parent: 'folders/10' }],
    [known, { parent: 'folders/by-display-name/Team' }],
    [known, { parent: `${ORG}/Team` }],
    [known, { state: 'ACTIVE' }],
  ] as const) {
    const facts = [factOf(URN.team, TEAM, { ...said, protect: false }), factOf(URN.deep, desired)];
    const cloud = await opened(facts, ['prod', [other]]);
    const { going, stdout } = await cleanUp(cloud, '0.yaml');
    expect(going).toEqual([]);
    expect(stdout).toMatch(/Team: needed by google:[^,]+acme-deep, which is kept \(protected\)/);
  }
  for (const parent of [ORG, 'folders/11', 'folders/by-display-name/Elsewhere']) {
    const facts = [factOf(URN.team, TEAM, { ...known, protect: false }), factOf(URN.deep, { parent })];
    const cloud = await opened(facts, ['prod', [other]]);
    expect((await cleanUp(cloud, '0.yaml')).going).toEqual([URN.team]);
  }
});

it('a resource with an invalid name is left out, except at an endpoint that allows any name', async () => {
  const inner = `${URN.team}/A/F!`;
  const facts = [
    factOf(URN.team, TEAM, { resource_id: 'folders/10', protect: false }),
    factOf(inner, { parent: 'folders/12', display_name: 'F!' }, { protect: false }),
  ];
  const model = foldFacts(facts as never);
  const catalogues = new Map([['google', googleCatalogue]]);
  const removal = (isFree: boolean) =>
    planCleanUp({
      isEditedQueue: () => false,
      excluded: [],
      keepers: [],
      graph: new UseGraph({ ownership: new Ownership(catalogues, model), stackRows: [] }),
      live: new Map(),
      read: async () => null,
      logGap: null,
      catalogues,
      ownership: new Ownership(catalogues, model),
      orphans: [...model.owned.values()],
      declared: [],
      includeFound: false,
      endpointOf: () => (isFree ? { crm: 'http://127.0.0.1:1/v3', billing: null, serviceusage: null } : null),
    });
  expect((await removal(false)).steps).toEqual([]);
  expect((await removal(false)).kept.map(({ urn, why }) => ({ urn, why: hintText(why) }))).toEqual([
    { urn: inner, why: expect.stringContaining('display name') },
    { urn: URN.team, why: expect.stringContaining('and may lie in it') },
  ]);
  expect((await removal(true)).steps.map(({ owned }) => owned.urn).sort()).toEqual([URN.team, inner]);
});

it("deletes a declared project's undeclared contents, unless a fact protects them or the project", async () => {
  const [dns, billing] = [factOf(URN.dns, DNS), factOf(URN.billing, LINK)];
  const declared = project('web', { project_id: 'acme-web', parent: ORG });
  const other = grant('other', { organization: ORG, ...MEMBER });
  for (const [web, steps, going] of [
    [BY_DEFAULT, [declared], [URN.billing]],
    [{ ...WEB, protect: true }, [declared], []],
    [BY_DEFAULT, [other], []],
  ] as const) {
    const cloud = await opened([web, dns, billing], ['prod', steps]);
    expect([...(await cleanUp(cloud, '0.yaml')).going].sort()).toEqual(going);
  }
  const cloud = await opened([BY_DEFAULT, { ...dns, protect: true }, billing], ['prod', [declared]]);
  expect((await cleanUp(cloud, '0.yaml')).going).toEqual([URN.billing]);
});

it('destroy keeps the service and billing link of a project protected by default, declared or not', async () => {
  const steps = [project('web', { project_id: 'acme-web', parent: ORG }), enable('dns', DNS), link('billing', LINK)];
  for (const some of [steps, steps.slice(1)]) {
    const cloud = await opened([BY_DEFAULT, factOf(URN.dns, DNS), factOf(URN.billing, LINK)], ['prod', some]);
    const ended = await cloud.run(['destroy', '0.yaml', '--format', 'json', '--detailed-exitcode']);
    expectExit(ended, 2);
    // Without its project, the service stays enabled, and only its claim ends.
    expect(JSON.parse(ended.stdout).summary).toMatchObject({ delete: 0, held: some === steps ? 3 : 1 });
  }
});

it('keeps a project that contains an excluded resource', async () => {
  const dns = factOf(URN.dns, DNS);
  const cloud = await opened([WEB, dns], ['prod', [grant('other', { organization: ORG, ...MEMBER })]]);
  const all = await cleanUp(cloud, '0.yaml');
  expect(all.going).toEqual(expect.arrayContaining([URN.web, URN.dns]));
  const file = 'less.yaml';
  const less = await cloud.run(['orphans', '0.yaml', '--stack', 'prod', '--exclude', URN.dns, '--plan-destroy', file]);
  expectExit(less, 2);
  expect(less.stdout).toContain(`needed by ${URN.dns}, which --exclude leaves alone`);
  expect(existsSync(join(cloud.folder, file))).toBe(false);
});
