import { expect, it } from 'vitest';
import { checkSetup } from '../../../../src/providers/google/preflight/setup.ts';
import { withTexts } from '../../../support/with-texts.ts';
import { connect } from './support/connection.ts';

const PROJECT = 'projects/acme-web';

it("doctor's setup names the role of a missing permission, and the quota project's disabled APIs", async () => {
  const me = { name: 'user:me@acme.example', permissions: '*', lacks: ['serviceusage.services.enable'] } as const;
  const { client } = await connect({ tokens: { 'the-token': me } });
  expect(withTexts(await checkSetup(client, { quotaProject: 'acme-web' }, PROJECT))).toMatchObject({
    disabled: { hint: 'gcloud services enable cloudbilling.googleapis.com --project=acme-web' },
    permissions: {
      unanswered: null,
      missing: { hint: expect.stringContaining('roles/serviceusage.serviceUsageAdmin') },
    },
  });
});
