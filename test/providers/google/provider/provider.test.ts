import { describe, expect, it } from 'vitest';
import { cloudOf } from '../support/cloud.ts';
import { BLIND } from '../support/organization.ts';

describe('the status of the provider', () => {
  it('is checked with the cheapest call', async () => {
    const cloud = await cloudOf();
    expect(await cloud.provider.checkAuthentication()).toMatchObject({
      available: true,
      authenticated: true,
      errorCode: null,
    });
  });

  it('reports a rejected identity', async () => {
    const cloud = await cloudOf({ tokens: BLIND }, 'unknown-token');
    expect(await cloud.provider.checkAuthentication()).toMatchObject({
      available: true,
      authenticated: false,
      errorCode: 'AUTHENTICATION',
    });
  });

  it('reports an unreachable service', async () => {
    const cloud = await cloudOf({ faults: [{ action: { kind: 'reset' } }] });
    expect(await cloud.provider.checkAvailability()).toMatchObject({ available: false, authenticated: null });
  });
});
