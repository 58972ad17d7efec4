import { describe, expect, it } from 'vitest';
import { ACCOUNT, apply, applyBatch, type Cloud, cloudOf, justMade, ORG, sent } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';

const enable = (name: string) =>
  stepOf(name, 'serviceusage.services.enable', { project_id: 'acme-prod', service: name });
const disable = (name: string) =>
  stepOf(name, 'serviceusage.services.disable', { project_id: 'acme-prod', service: name });
const seed = (services: readonly string[] = [], billed = true) => ({
  projects: [
    { projectId: 'acme-prod', number: '77', parent: ORG, services, ...(billed ? { billingAccountName: ACCOUNT } : {}) },
  ],
});
const KINDS = (results: readonly { readonly kind: string }[]) => results.map(({ kind }) => kind);
const named = (count: number) => Array.from({ length: count }, (_, index) => `svc${index}.googleapis.com`);
const BATCH = /services:batchEnable$/;
const batches = (cloud: Cloud) =>
  sent(cloud, 'POST', BATCH).map(({ body }) => (body as { serviceIds: readonly string[] }).serviceIds);

describe('enabling services', () => {
  it('uses the single method for one, and a batch for several', async () => {
    const cloud = await cloudOf({ seed: seed(), knobs: { rejectSingleBatchEnable: true } });
    expect(KINDS(await applyBatch(cloud, [enable('dns.googleapis.com')]))).toEqual(['done']);
    expect(sent(cloud, 'POST', /dns\.googleapis\.com:enable$/)).toHaveLength(1);
    expect(KINDS(await applyBatch(cloud, [enable('run.googleapis.com'), enable('logging.googleapis.com')]))).toEqual([
      'done',
      'done',
    ]);
    expect(batches(cloud)).toEqual([['run.googleapis.com', 'logging.googleapis.com']]);
    expect(await apply(cloud, enable('run.googleapis.com'))).toBeNull();
  });

  it('sends batches of twenty, in order', async () => {
    const names = named(43);
    const cloud = await cloudOf({ seed: { ...seed(), knownServices: names } });
    const results = await applyBatch(cloud, names.map(enable));
    expect(new Set(KINDS(results))).toEqual(new Set(['done']));
    expect(batches(cloud).map((batch) => batch.length)).toEqual([20, 20, 3]);
    expect(batches(cloud).flat()).toEqual(names);
  });

  it('drops the service that a refusal names', async () => {
    const cloud = await cloudOf({
      seed: seed([], false),
      knobs: { unknownServices: ['nobody-knows.googleapis.com'] },
    });
    const results = await applyBatch(cloud, [
      enable('logging.googleapis.com'),
      enable('compute.googleapis.com'),
      enable('nobody-knows.googleapis.com'),
    ]);
    expect(results).toMatchObject([
      { kind: 'done' },
      { kind: 'failed', why: { code: 'BILLING_REQUIRED' } },
      { kind: 'failed', why: { code: 'SERVICE_NOT_FOUND' } },
    ]);
  });

  it('bisects the batch when a refusal names none', async () => {
    const names = ['dns.googleapis.com', 'run.googleapis.com', 'logging.googleapis.com'];
    const cloud = await cloudOf({
      seed: seed(),
      faults: [
        {
          path: 'run.googleapis.com:enable|batchEnable',
          action: {
            kind: 'respond',
            status: 400,
            body: { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'something is wrong' } },
          },
        },
      ],
    });
    expect(await applyBatch(cloud, names.map(enable))).toMatchObject(
      [{ kind: 'failed' }, { kind: 'failed' }, { kind: 'done' }].map((item, index) =>
        index === 0
          ? { kind: 'done' }
          : index === 1
            ? { kind: 'failed', why: { address: 'run.googleapis.com' } }
            : item,
      ),
    );
  });

  it('fails without bisecting when permission is denied', async () => {
    const cloud = await cloudOf(
      {
        seed: seed(),
        tokens: {
          reader: { name: 'user:r@example.com', permissions: ['serviceusage.services.list', 'resourcemanager.*'] },
        },
      },
      'reader',
    );
    const results = await applyBatch(cloud, [enable('dns.googleapis.com'), enable('run.googleapis.com')]);
    expect(KINDS(results)).toEqual(['failed', 'failed']);
    expect(sent(cloud, 'POST', /services/)).toHaveLength(1);
  });

  it('succeeds once the list shows them, however late', async () => {
    const cloud = await cloudOf({ seed: seed(), knobs: { serviceLagReads: 2 } });
    expect(KINDS(await applyBatch(cloud, [enable('dns.googleapis.com')]))).toEqual(['done']);
    expect(cloud.sleeps.filter((ms) => ms >= 1_000)).toEqual([1_000, 3_000]);
  });

  it('is uncertain when the list never shows them', async () => {
    const cloud = await cloudOf({ seed: seed(), knobs: { serviceLagReads: 99 } });
    expect(await applyBatch(cloud, [enable('dns.googleapis.com')])).toMatchObject([
      { kind: 'uncertain', why: { address: 'dns.googleapis.com' } },
    ]);
  });

  it("trusts the operation when the list can't be read", async () => {
    const cloud = await cloudOf({
      seed: seed(),
      faults: [
        {
          method: 'GET',
          path: 'services\\?',
          nth: 2,
          times: 99,
          action: {
            kind: 'respond',
            status: 403,
            body: { error: { code: 403, status: 'PERMISSION_DENIED', message: 'no' } },
          },
        },
      ],
    });
    expect(KINDS(await applyBatch(cloud, [enable('dns.googleapis.com')]))).toEqual(['done']);
  });

  it('succeeds despite lost responses', async () => {
    const cloud = await cloudOf({
      seed: seed(),
      operationPolls: 0,
      faults: [{ path: 'batchEnable', action: { kind: 'resetAfter' } }],
    });
    expect(KINDS(await applyBatch(cloud, [enable('dns.googleapis.com'), enable('run.googleapis.com')]))).toEqual([
      'done',
      'done',
    ]);
    const never = await cloudOf({ seed: seed(), faults: [{ path: 'batchEnable', action: { kind: 'reset' } }] });
    expect(KINDS(await applyBatch(never, [enable('dns.googleapis.com'), enable('run.googleapis.com')]))).toEqual([
      'uncertain',
      'uncertain',
    ]);
  });

  it('leaves a slow operation for the next run to resume', async () => {
    const cloud = await cloudOf({ seed: seed(), operationPolls: 4 });
    const steps = [enable('dns.googleapis.com'), enable('run.googleapis.com')];
    const [first] = await applyBatch(cloud, steps, { poll: { maxAttempts: 1, intervalMs: 100, maxWaitSecs: 10 } });
    if (first?.kind !== 'pending') throw new Error(JSON.stringify(first));
    expect(KINDS(await applyBatch(cloud, steps, { pendingOperation: first.operation, repeat: true }))).toEqual([
      'done',
      'done',
    ]);
    expect(sent(cloud, 'POST', BATCH)).toHaveLength(1);
  });

  it('resends when the pending operation had no effect', async () => {
    const cloud = await cloudOf({ seed: seed() });
    expect(
      KINDS(
        await applyBatch(cloud, [enable('dns.googleapis.com')], {
          pendingOperation: 'operations/acf.p2-77-0',
          repeat: true,
        }),
      ),
    ).toEqual(['done']);
  });
});

describe('a refused service', () => {
  const FRESH = justMade(['project', { project_id: 'acme-prod' }]);
  const three = ['servicemanagement', 'sourcerepo', 'dns'].map((name) => enable(`${name}.googleapis.com`));
  const refusal = (status: number, message: string, times: number, ...details: readonly object[]) => ({
    path: 'nable$',
    times,
    action: { kind: 'respond' as const, status, body: { error: { code: status, message, details } } },
  });
  const waits = (cloud: Cloud) => cloud.sleeps.filter((ms) => ms >= 1_000 && ms % 1_000 === 0);

  it.each([400, 403])('does not stop the others from being enabled (HTTP %i)', async (status) => {
    const violations = [{ subject: '?error_code=110002&service=servicemanagement.googleapis.com' }];
    const closed = refusal(status, 'Permission denied to enable service [sourcerepo.googleapis.com]', 1, {
      violations,
    });
    const cloud = await cloudOf({ seed: seed(), faults: [closed] });
    expect(KINDS(await applyBatch(cloud, three))).toEqual(['done', 'failed', 'done']);
    expect(waits(cloud)).toEqual([]);
  });

  it('fails at once in a new project that accepts the others', async () => {
    const cloud = await cloudOf({ seed: seed(), knobs: { unknownServices: ['sourcerepo.googleapis.com'] } });
    expect(KINDS(await applyBatch(cloud, three, FRESH))).toEqual(['done', 'failed', 'done']);
    expect(waits(cloud)).toEqual([]);
  });

  it('costs a new project 15 s if it is the only name', async () => {
    const cloud = await cloudOf({ seed: seed(), knobs: { unknownServices: ['sourcerepo.googleapis.com'] } });
    expect(KINDS(await applyBatch(cloud, [enable('sourcerepo.googleapis.com')], FRESH))).toEqual(['failed']);
    expect(waits(cloud)).toEqual([1_000, 2_000, 4_000, 8_000]);
  });

  it('waits with its batch until a new project is ready', async () => {
    const cloud = await cloudOf({ seed: seed(), faults: [refusal(403, 'The caller does not have permission', 3)] });
    expect(KINDS(await applyBatch(cloud, three, FRESH))).toEqual(['done', 'done', 'done']);
    expect(waits(cloud)).toEqual([1_000, 2_000, 4_000]);
    expect(cloud.progress).toEqual([expect.stringContaining('waiting up to 7 min for the new project acme-prod')]);
  });

  it('leaves an enable open if it repeats an interrupted one whose activation may still run', async () => {
    const busy = refusal(
      400,
      'Another activation or deactivation is in progress for the following service(s): dns',
      99,
    );
    const cloud = await cloudOf({ seed: seed(), faults: [busy] });
    expect(await apply(cloud, enable('dns.googleapis.com'))).toMatchObject({ kind: 'failed' });
    expect(await apply(cloud, enable('dns.googleapis.com'), { repeat: true })).toMatchObject({ kind: 'uncertain' });
  });

  it('waits for billing only after this run linked an account', async () => {
    const compute = enable('compute.googleapis.com');
    const cloud = await cloudOf({
      seed: seed([], false),
      faults: [refusal(400, 'Billing must be enabled for activation', 3)],
    });
    expect(await apply(cloud, compute, FRESH)).toMatchObject({ why: { code: 'BILLING_REQUIRED' } });
    expect(waits(cloud)).toEqual([]);
    await apply(
      cloud,
      stepOf('link', 'cloudbilling.projects.link', { project_id: 'acme-prod', billing_account: ACCOUNT }),
    );
    const linked = { ...justMade(['billing-link', { project_id: 'acme-prod' }]), reportsAtOnce: true };
    expect(await apply(cloud, compute, linked)).toMatchObject({ kind: 'done' });
    expect(waits(cloud)).toEqual([1_000, 2_000]);
  });
});

describe('disabling services', () => {
  it('goes one by one, and leaves their dependants enabled', async () => {
    const cloud = await cloudOf({ seed: seed(['dns.googleapis.com']) });
    expect(await apply(cloud, disable('dns.googleapis.com'))).toMatchObject({ kind: 'done', resource: null });
    expect(sent(cloud, 'POST', /:disable$/)[0]?.body).toEqual({
      disableDependentServices: false,
      checkIfServiceHasUsage: 'CHECK',
    });
    expect(await apply(cloud, disable('dns.googleapis.com'))).toBeNull();
  });

  it('fails while another service depends on one', async () => {
    const cloud = await cloudOf({ seed: seed(['compute.googleapis.com', 'container.googleapis.com']) });
    expect(await apply(cloud, disable('compute.googleapis.com'))).toMatchObject({
      kind: 'failed',
      why: { code: 'SERVICE_HAS_DEPENDENTS' },
    });
  });

  it('disables dependants first when they are in the same batch', async () => {
    const cloud = await cloudOf({ seed: seed(['compute.googleapis.com', 'container.googleapis.com']) });
    expect(
      KINDS(await applyBatch(cloud, [disable('compute.googleapis.com'), disable('container.googleapis.com')])),
    ).toEqual(['done', 'done']);
  });

  it('does nothing when they are already disabled', async () => {
    const cloud = await cloudOf({ seed: seed(['dns.googleapis.com']), knobs: { strictDisable: true } });
    const { operationOf, see, writeAll } = await import('../../support/cloud.ts');
    const { declaration, desired, observation } = await see(cloud, disable('dns.googleapis.com'));
    await apply(cloud, disable('dns.googleapis.com'));
    expect(KINDS(await writeAll(cloud, [operationOf(declaration, desired, observation, 'delete')]))).toEqual(['noop']);
  });
});
