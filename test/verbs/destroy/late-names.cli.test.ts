import { expect, test } from 'vitest';
import { google } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

test("destroy finds a resource whose title has a bucket's name in it", async () => {
  const filter = 'resource.type = "gcs_bucket" AND metric.type = "storage.googleapis.com/storage/total_bytes"';
  const conditionThreshold = { filter, comparison: 'COMPARISON_GT', thresholdValue: 1000, duration: '600s' };
  const cloud = await openProjectWith([
    google(
      'bucket',
      'storage.buckets.ensure',
      { project: 'acme-logs', name: 'acme-files', location: 'EU' },
      { protect: false },
    ),
    google('account', 'iam.serviceAccounts.ensure', { project: 'acme-logs', name: 'worker' }),
    google('mail', 'monitoring.notificationChannels.ensure', {
      parent: 'projects/{{ steps.account.resource.projectId }}',
      displayName: 'On call',
      type: 'email',
      labels: { email_address: 'on-call@acme.example' },
    }),
    google('alert', 'monitoring.alertPolicies.ensure', {
      parent: PROJECT,
      displayName: 'The bucket {{ steps.bucket.resource.name }} is large',
      combiner: 'OR',
      notificationChannels: ['{{ steps.mail.resource.name }}'],
      conditions: [{ displayName: 'Large', conditionThreshold }],
    }),
  ]);
  expect((await cloud.confirm('destroy playbook.yaml')).summary).toMatchObject({ deleted: 4 });
});
