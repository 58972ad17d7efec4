import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;

test("an endpoint refers to its reserved IPv6 address, and to a database's service attachment", async () => {
  const REGION = `${P}/regions/europe-west1`;
  const target = 'projects/tenant-tp/regions/europe-west1/serviceAttachments/a-1';
  const { inputs } = await translate(
    state(
      resource('sql_database_instance.db', { id: 'db', name: 'db', project, psc_service_attachment_link: target }),
      resource('compute_address.ip', { id: `${REGION}/addresses/ip`, address: '2001:db8:1::' }),
      resource('compute_forwarding_rule.x', {
        id: `${REGION}/forwardingRules/x`,
        ip_address: '2001:db8:1::/96',
        target,
      }),
    ),
  );
  expect(inputs['x']).toMatchObject({
    IPAddress: '{{ steps.ip.resource.address }}',
    target: '{{ steps.db.resource.pscServiceAttachmentLink }}',
  });
});
