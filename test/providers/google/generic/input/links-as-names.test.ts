import { expect, it } from 'vitest';
import { declared, stepOf } from '../../support/steps.ts';

const HOST = 'https://www.googleapis.com/compute/v1/';
const ROUTER = 'projects/acme-net/regions/europe-west1/routers/main';

it.each([
  { name: `${HOST}${ROUTER}/nats/out` },
  { name: `//compute.googleapis.com/${ROUTER}/nats/out` },
  { router: HOST + ROUTER, name: 'out' },
  { project: 'acme-net', region: 'europe-west1', router: HOST + ROUTER, name: 'out' },
  { project: 'acme-net', region: 'europe-west1', router: ROUTER, name: 'out' },
])('%j names the resource by its relative name', (input) => {
  const { urn } = declared(stepOf('nat', 'compute.routers.nats.ensure', input));
  expect(urn).toBe(`google:compute:routers.nats:${ROUTER}/nats/out`);
});
