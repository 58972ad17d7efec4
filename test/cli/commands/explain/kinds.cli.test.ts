import { expect, it } from 'vitest';
import { openCloudInside } from '../../../support/cloud/google.ts';

it.each([
  ['google', 0, /^ {2}pubsub$/m],
  ['google.cloudkms', 0, /google\.cloudkms\.keyRings\.cryptoKeys$/m],
  ['google.storage.buckets', 0, /Names: b\/\{bucket\}.*location +string +immutable.*labels +map of string/s],
  ['google.sqladmin.instances.ensure', 0, /rootPassword +string +write-only, secret/],
  ['storage.buckets.lifecycle.rule.condition', 0, /condition\.age +integer/],
  ['google.compute.routes --api-version beta --format json', 0, /"version": \[\s+"beta"/],
  ['google.cloudresourcemanager.projects', 0, /project_id +string +required, immutable.*labels +map/s],
  ['google.iam.bindings', 0, /condition +object.*members +list of string/s],
  ['google.iam.bindings.ensure.condition', 0, /expression +string +required/],
  ['google.iam.bindings.condition.titel', 3, /did you mean "title"/],
  ['google.run.services', 0, /This kind is known in depth.*No kind was run against the live cloud/s],
  ['google.cloudresourcemanager.folders', 0, /This kind is known in depth.*live cloud/s],
  ['google.tpu.nodes', 0, /This kind is generic: it rests on general rules.*live cloud/s],
  ['google.redis', 0, /Known in depth: google.redis.instances\n.*The other kinds rest on general rules.*live cloud/s],
  ['google.tpu', 0, /All its kinds rest on general rules/],
  ['google.bigquery.datasets.tables.clustering', 0, /fields +list of string +ordered/],
  ['google.container.clusters', 0, /releaseChannel +object +Google's default depends on other fields$/m],
  ['google.storage.buckets', 0, /Limits \(methods that no step can ask for\):\s+lockRetentionPolicy/],
  ['google.storage.buckets', 0, /^Results, set by Google:\n[^:]*selfLink/m],
  [
    'google.sqladmin.instances',
    0,
    /^Inputs:\n {2}project .*\n {2}region .*the key region\n {2}databaseVersion .*\(\d+ values\).*\n {2}settings /m,
  ],
  ['google.sqladmin.instances.databases', 0, /^Short inputs: project \+ instance \+ name$/m],
  ['google.run.services', 0, /^Keys.*: project, region as location, labels$/m],
  ['google.run.services', 0, /^ {4}project: acme-web\n {4}region: europe-west1\n {4}input:\n {6}name: site$/m],
  ['google.serviceusage.services', 0, /project_id .*default: the key project/],
  ['google.compute.subnetworks', 0, /^Fields that take a short name: network$/m],
  ['google.compute.instances.networkInterfaces', 0, /\.subnetwork .*takes a short name of subnetworks/],
  ['google.sqladmin.instances.settings', 0, /settings\.edition .*\n {2}settings\.tier /],
  ['google.sqladmin.instances.databaseVersion', 0, /^Values:\n[^:]*POSTGRES_16/m],
  ['google.sqladmin.instances', 0, /^Documentation: https:\/\/cloud\.google\.com\/sql\/docs$/m],
  ['google.cloudresourcemanager.projects', 0, /^Documentation: https:/m],
  ['google.sqladmin.instances', 0, /^Inputs:.*^Options:.*^Immutable fields:.*^Limits .*^Example/ms],
  ['google.run.services', 0, /^Options: allowMissing, etag, forceNewRevision, showDeleted$/m],
  ['google.run.services --api-version v1', 0, /^Options:[^:]*dryRun/m],
  ['yandex.postgresql.cluster', 0, /^Inputs:\n(.* required.*\n){6} {2}security_group_dependency .*\n {2}description /m],
  ['google.storage.buckets.objects', 0, /bucket +string\n {2}content .*file +string +the path.*Example, to paste/s],
  ['google.dns.managedZones', 0, /^Version: v1$.*visibility +enum +immutable, public \| private/ms],
  ['google.run.services', 0, /^ {2}client .*Google picks a default, moved by each deployment$/m],
  [
    'google.run.services.ingress',
    0,
    /ingress +enum .*Google's default: INGRESS_TRAFFIC_ALL \(from infra's own rules\)$/m,
  ],
  ['google.pubsub.subscriptions.ackDeadlineSeconds', 0, /Google's default: 10 \(documented\), 10 to 600/],
  ['google.storage.buckets.softDeletePolicy', 0, /Seconds .*Google's default: 604800 \(recorded\)/],
  ['google.container.clusters.nodePools.management', 0, /autoRepair .*default without management: true \(recorded\)/],
  [
    'google.compute.networks.mtu --format json',
    0,
    /"Google's default: 1460".*"default": \{\s+"value": 1460,\s+"source": "document"\s+\}/s,
  ],
  ['google.run.services.template', 0, /Concurrency .*Google's default depends on other fields/],
  ['google.pubsub.subscriptions', 0, /expirationPolicy +object +Google's default: \{"ttl":"2678400s"\}/],
  ['google.sqladmin.instances.settings', 0, /dataDiskSizeGb .*moved by storageAutoResize/],
  ['google.storage.bukets', 3, /did you mean "google.storage.buckets"/],
  ['google.storage.buckets.lifecyle', 3, /did you mean "lifecycle"/],
])('explains %s', async (subject, exit, expected) => {
  const { code, stdout, stderr } = await (await openCloudInside()).run(['explain', ...subject.split(' ')]);
  expect(stdout + stderr).toMatch(expected);
  expect(code).toBe(exit);
});

it.each([
  ['google.sqladmin.instances', ['region', 'settings.collation'], ['settings', 'settings.tier']],
  ['google.bigquery.datasets.tables', ['schema.fields.type'], ['schema.fields.fields.type']],
  ['google.compute.instanceTemplates', ['properties'], ['name', 'id', 'properties.machineType']],
  ['google.cloudresourcemanager.projects', ['project_id'], ['parent', 'labels', 'undelete']],
  ['yandex.compute.instance', ['zone_id', 'subnet_dependency', 'subnet_id'], ['cores', 'name', 'allow_restart']],
])('lists the immutable fields of %s', async (kind, immutable, others) => {
  const { stdout } = await (await openCloudInside()).run(['explain', kind, '--format', 'json']);
  const listed: string[] = JSON.parse(stdout).immutable_fields;
  expect([...immutable, ...others].filter((path) => listed.includes(path))).toEqual(immutable);
});

it('keeps results and whole enums among the fields of the JSON', async () => {
  const { stdout } = await (await openCloudInside()).run(['explain', 'google.sqladmin.instances', '--format', 'json']);
  expect(JSON.parse(stdout).fields).toEqual(
    expect.arrayContaining([
      { name: 'selfLink', type: 'text', traits: ['set by Google'] },
      {
        name: 'databaseVersion',
        type: 'enum',
        traits: [
          'some changes are fixed',
          "a change can't be undone",
          'a change restarts it in some cases',
          expect.stringContaining('POSTGRES_16'),
          "moved by MySQL's minor upgrades",
        ],
      },
    ]),
  );
});

it.each([
  ['google.storage.buckets', true],
  ['google.cloudresourcemanager.projects', true],
  ['google.cloudidentity.groups.ensure', true],
  ['google.pubsub.topics', false],
  ['google.iam.bindings', false],
  ['yandex.compute.disk', true],
  ['yandex.vpc.network', false],
])('says whether %s is protected by default', async (kind, isProtected) => {
  const { stdout } = await (await openCloudInside()).run(['explain', kind]);
  expect(stdout).toContain(`Traits: ${isProtected ? '' : 'not '}protected by default`);
});

it.each([
  ['google.compute.instances', 'protected by default if a delete takes a disk along'],
  ['yandex.compute.instance', 'protected by default if a delete takes a disk along'],
  ['google.bigquery.datasets.tables', 'A view or an external table stores no rows, and has no default protection.'],
])('says when the protection of %s depends on its fields', async (kind, words) => {
  const { stdout } = await (await openCloudInside()).run(['explain', kind]);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(words);
});

it.each([
  ['google.iam.bindings', /take no `condition`/],
  ['google.storage.hmacKeys', /resource\.accessId/],
  ['google.iap.iapSettings', /set it to null\. Google's API has no create/],
  ['google.dataform.teamFolders', /can't list this kind/],
  ['yandex.serverless.container', /delete their group\. To let the container pull/],
])('prints the notes of %s as prose', async (kind, note) => {
  const { stdout } = await (await openCloudInside()).run(['explain', kind]);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(note);
});
