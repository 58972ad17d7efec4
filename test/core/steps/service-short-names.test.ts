import { expect, it } from 'vitest';
import { allServicesAt, baseUrlOf, CLOUD_ENDPOINTS, NO_URLS } from '../../../src/core/steps/service-short-names.ts';

const LOCAL = 'http://127.0.0.1:1';
const ONLY_CRM = { ...NO_URLS, crm: `${LOCAL}/v3` };

it.each([
  [CLOUD_ENDPOINTS, 'pubsub.googleapis.com', 'https://pubsub.googleapis.com'],
  [CLOUD_ENDPOINTS, 'other.example/.googleapis.com', null],
  [allServicesAt(LOCAL), 'pubsub.googleapis.com', LOCAL],
  [ONLY_CRM, 'cloudresourcemanager.googleapis.com', LOCAL],
  [ONLY_CRM, 'pubsub.googleapis.com', null],
  [{ ...ONLY_CRM, 'pubsub.googleapis.com': LOCAL }, 'pubsub.googleapis.com', LOCAL],
])('%j sends %s to %s', (urls, service, base) => {
  expect(baseUrlOf(urls, service)).toBe(base);
});
