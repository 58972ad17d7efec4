import { expect, it } from 'vitest';
import { undeclaredSection } from '../../../../src/views/model/plan/undeclared.ts';
import { planStep } from '../../support/plans.ts';

it('offers --prune only for the undeclared grants that no authoritative step removes', () => {
  const grant = (user: string) => ({
    urn: `google:iam:binding:projects/acme-web/roles/viewer/user:${user}@acme.example`,
    stack: 'prod',
    resource_type: 'binding',
    step: null,
    playbook: 'org',
    last_desired: {},
    protected: false,
  });
  const [removed, left] = [grant('ann'), grant('bo')];
  const removal = planStep({
    address: removed.urn,
    urn: removed.urn,
    action: 'google.iam.bindings.ensure',
    change: 'delete',
  });
  expect(
    undeclaredSection({ undeclared: [removed, left], steps: [removal] }, { verbose: false, showReads: false }),
  ).toMatchObject({
    entries: [{ text: 'its removal is a step above' }, { text: '' }],
    note: 'The stack still owns those without a step. Plan with --prune to delete them.',
  });
});
