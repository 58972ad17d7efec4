import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import { EU_ONLY, ensure, findings, openEmptyShop, policy } from '../support/scenes/policies.ts';
import { withBucket } from './support/bucket.ts';

it("reads Google's spelling, with a BOM and CRLF, from subfolders", async () => {
  const cloud = await openEmptyShop();
  const text = stringify({
    name: 'organizations/1/customConstraints/custom.noSsh',
    resource_types: ['compute.googleapis.com/Firewall', 'nothing.googleapis.com/Thing'],
    condition:
      "resource.direction == 'INGRESS' &&\n'0.0.0.0/0' in resource.sourceRanges &&\nresource.name == 'acme-ssh' && !has(resource.direction)",
    action_type: 'DENY',
    method_types: ['CREATE'],
    display_name: 'No SSH',
  });
  cloud.writeText('rules/deep/ssh.yml', `\ufeff---\n${text}---\n# no more\n`.replaceAll('\n', '\r\n'));
  cloud.write({
    steps: [ensure('ssh', 'compute.firewalls', { network: 'default', allowed: [{ IPProtocol: 'tcp' }] })],
  });
  const { plan, code } = await cloud.plan('--untrusted', '--policy', 'rules');
  expect([code, findings(plan)]).toEqual([5, ['ssh VIOLATED noSsh']]);
  expect(plan.diagnostics).toContainEqual(expect.objectContaining({ code: 'POLICY_UNUSED', severity: 'warning' }));
});

it.each([
  [policy('a', '*', 'resource.name =='), 'not valid CEL'],
  [policy('a', 'google.storage.bucket', 'true'), 'did you mean "google.storage.buckets"'],
  [policy('a', 'google.nothing.*', 'true'), 'there is no kind'],
  [policy('a', 'google.sqladmin.*', 'has(resource.setings)'), 'no field "setings"'],
  [policy('a', 'yandex.vpc.subnet', "resource.zone == ''"), 'no field "zone"'],
  [policy('a', '*', 'true', { actionType: 'deny' }), 'actionType'],
  [policy('a', '*', 'true', { severty: 'warning' }), 'did you mean "severity"'],
  [policy('a', '*', 'true', { action_type: 'ALLOW' }), 'both of its names'],
  [policy('a', '*', `${'('.repeat(40)}true${')'.repeat(40)}`), 'nest more than'],
  [policy('a', '*', `${'true || '.repeat(2000)}true`), 'condition'],
  [`${EU_ONLY}# ${'x'.repeat(1024 * 1024)}`, 'larger than 1 MiB'],
  [policy('a', '*', `${'1 + '.repeat(2000)}1 == 0`), 'too deep'],
  ['# nothing\n', 'has no policy'],
  [policy('a', 'google.storage.buckets', "resource.versioning.enabled == 'false'"), 'is never "false"'],
  [policy('a', 'google.compute.disks', "resource.sizeGb in ['10', '20']"), 'is never "10"'],
  [policy('a', 'google.storage.buckets', 'resource.labels.tier == 1'), 'is never 1'],
  [policy('a', '*', "step.location == 'US'"), 'never "US".*did you mean "us"'],
  [policy('a', '*', "step.location.startsWith('EU')"), 'never starts with "EU"'],
  [policy('a', 'storage.googleapis.com/Bucket', "step.change in ['update', 'CREATE']"), 'never "CREATE".*create'],
  [policy('a', '*', "step.kind != 'google.storage.bucket'"), 'did you mean "google.storage.buckets"'],
  [policy('a', '*', "step.kind == 'storage.googleapis.com/Bucket'"), 'did you mean "google.storage.buckets"'],
  [policy('a', '*', "step.kind.startsWith('google.sql.')"), 'never starts with "google.sql."'],
  [policy('a', '*', "'data_loss' in step.dangers"), 'never "data_loss".*data-loss'],
  [policy('a', '*', "step.dangers.exists(d, d.endsWith('_loss'))"), 'never ends with "_loss"'],
])('refuses the invalid policy %#', async (text, message) => {
  const cloud = await withBucket([text]);
  expect(await cloud.run(['plan', 'playbook.yaml', '--untrusted'])).toMatchObject({
    code: 3,
    stderr: expect.stringMatching(new RegExp(`POLICY_INVALID.*${message}`, 's')),
  });
});

it('takes every value that a step can have', async () => {
  const conditions = [
    "step.kind.startsWith('google.storage.') && step.kind.endsWith('.buckets') && step.kind != 'yandex.vpc.subnet'",
    "step.location in ['', 'us'] && step.location.upperAscii() == 'US'",
    "!(step.change in ['replace', 'adopt', 'none']) && !step.dangers.exists(d, d.contains('loss'))",
  ];
  const cloud = await withBucket([policy('right', '*', conditions.join(' && '))]);
  expect(findings((await cloud.plan('--offline')).plan)).toEqual(['logs VIOLATED right']);
});

it('reads constraints as Google answers them, and warns that one on tags is not judged', async () => {
  const tags = policy('tagged', 'storage.googleapis.com/Bucket', "!resource.hasDirectTagKey('1/owner')", {
    methodTypes: ['GOVERN_TAGS'],
  });
  const cloud = await withBucket([`${EU_ONLY}etag: CJ3x-rEGEPDy\nupdateTime: '2026-01-31T12:00:00.123456Z'\n`, tags]);
  const { plan } = await cloud.plan('--offline');
  expect(findings(plan)).toEqual(['logs VIOLATED eu-only']);
  expect(plan.diagnostics).toContainEqual(
    expect.objectContaining({ code: 'POLICY_UNUSED', detail: expect.stringMatching(/^tagged: .*GOVERN_TAGS/) }),
  );
});
