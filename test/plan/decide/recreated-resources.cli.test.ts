// A claim is on one incarnation of a resource, also if the resource holds no data or was only found.
import { describe, expect, test } from 'vitest';
import { openStacks, topic } from '../../support/cloud/stacks.ts';
import { deletesOf, make, makeAgain, openWeb, web } from '../support/remade-service.ts';

describe('a service that somebody made again under its name', () => {
  test('is kept as declared, and deleted only after the adopt that the plan prints', async () => {
    const stacks = await openWeb();
    await makeAgain(stacks);
    stacks.writeWorkflow([web('2')]);
    expect(await stacks.confirmFlat('apply --stack dev')).toContain('1 changed');
    expect(await deletesOf(stacks, 'apply --stack dev --replace web --include-found', 5)).toBe(0);
    const [{ change, diagnostics }] = (await stacks.cloud.json('plan --stack dev')).steps;
    expect([change, diagnostics[0].code]).toEqual(['none', 'NAMESAKE']);
    await stacks.confirmFlat(diagnostics[0].hint.replace(/.*infra (?=adopt)/, ''));
    expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  });

  test.each([
    ['made', undefined],
    ['found', make],
  ])('is left under --include-found if the stack %s the first', async (_, before) => {
    const stacks = await openWeb(before);
    await makeAgain(stacks);
    expect(await deletesOf(stacks, 'destroy --stack dev --include-found')).toBe(0);
  });

  test.each(['apply --stack dev --prune', 'destroy --stack dev --prune'])('is left by %s', async (line) => {
    const stacks = await openWeb();
    await makeAgain(stacks);
    stacks.writeWorkflow([topic('jobs')]);
    expect(await deletesOf(stacks, line)).toBe(0);
  });

  test('blocks a delete step', async () => {
    const stacks = await openWeb();
    await makeAgain(stacks);
    stacks.writeWorkflow([{ step: 'web', action: 'google.run.services.delete', input: { name: web().input.name } }]);
    const { steps } = await stacks.cloud.json('plan --stack dev');
    expect(steps).toMatchObject([{ change: 'blocked', diagnostics: [{ code: 'NAMESAKE' }] }]);
    expect((await stacks.runFlat('plan --stack dev')).code).toBe(0);
    await stacks.confirmFlat('apply --stack dev', 5);
  });

  test('is deleted if the fact has no mark, for which no plan records one', async () => {
    const stacks = await openWeb();
    const { digest } = await stacks.cloud.json('plan --stack dev');
    stacks.rewriteFacts(({ creation_mark: _mark, ...fact }) => fact);
    await makeAgain(stacks);
    expect(await stacks.cloud.json('plan --stack dev')).toMatchObject({
      digest,
      steps: [{ record: null, diagnostics: [] }],
    });
    expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  });
});

test("a record in a zone that somebody made again is left by destroy, unless the stack's apply made it there", async () => {
  const stacks = await openStacks();
  const zones = '/dns/v1/projects/acme-dev/managedZones';
  const zone = { name: 'main', dnsName: 'acme.example.', description: 'Shop' };
  const record = (host: string) => ({ name: `${host}.acme.example.`, type: 'A', ttl: 60, rrdatas: ['192.0.2.1'] });
  const recordStep = (host: string) => ({
    step: host,
    action: 'google.dns.managedZones.rrsets.ensure',
    input: { project: 'acme-dev', zone: 'main', ...record(host) },
  });
  const zoneStep = { step: 'zone', action: 'google.dns.managedZones.ensure', input: { project: 'acme-dev', ...zone } };
  stacks.writeWorkflow([zoneStep, recordStep('www')]);
  await stacks.confirmFlat('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', `${zones}/main/rrsets/www.acme.example./A`, undefined, 'dns');
  await stacks.cloud.outOfBand('DELETE', `${zones}/main`, undefined, 'dns');
  await stacks.cloud.outOfBand('POST', zones, zone, 'dns');
  await stacks.cloud.outOfBand('POST', `${zones}/main/rrsets`, record('www'), 'dns');
  stacks.writeWorkflow([zoneStep, recordStep('www'), recordStep('api')]);
  await stacks.confirmFlat('apply --stack dev');
  expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(1);
  expect(stacks.cloud.writes.join()).toContain('api.acme.example');
});

test('a service account that somebody made again is left by destroy', async () => {
  const stacks = await openStacks();
  const name = 'projects/acme-dev/serviceAccounts/worker@acme-dev.iam.gserviceaccount.com';
  stacks.writeWorkflow([{ step: 'worker', action: 'google.iam.serviceAccounts.ensure', input: { name } }]);
  await stacks.confirmFlat('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', `/v1/${name}`, undefined, 'iam');
  await stacks.cloud.outOfBand('POST', '/v1/projects/acme-dev/serviceAccounts', { accountId: 'worker' }, 'iam');
  expect(await deletesOf(stacks, 'destroy --stack dev')).toBe(0);
});

test('a service that the stack found is deleted under --include-found', async () => {
  expect(await deletesOf(await openWeb(make), 'destroy --stack dev --include-found')).toBe(1);
});

test('a delete step that meets a namesake names the forget of each stack that claims the old resource', async () => {
  const stacks = await openWeb();
  stacks.cloud.letStacksShare();
  await stacks.confirmFlat('apply --stack prod');
  await makeAgain(stacks);
  stacks.writeWorkflow([{ step: 'web', action: 'google.run.services.delete', input: { name: web().input.name } }]);
  const [{ hint }] = (await stacks.cloud.json('plan --stack dev')).steps[0].diagnostics;
  for (const [, line] of hint.matchAll(/infra (forget [^,]*)/g)) await stacks.confirmFlat(line);
  expect(await deletesOf(stacks, 'apply --stack dev')).toBe(1);
});
