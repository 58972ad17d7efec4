import { openAs } from '../../../providers/google/preflight/support/preflight.ts';
import { ACCOUNT, ORG } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { followPage } from '../support/reader.ts';

const SHOP = { projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT, services: ['pubsub.googleapis.com'] };

followPage('docs/reference/preflight.md', {
  'Check permissions with `--preflight`': async (reader) => {
    const cloud = await openAs({ lacks: ['pubsub.topics.create'] }, { projects: [SHOP] });
    cloud.declare(
      [google('orders', 'pubsub.topics.ensure', { name: 'orders' })],
      { project: 'acme-shop' },
      'shop.yaml',
    );
    reader.moveTo(cloud);
  },
});
