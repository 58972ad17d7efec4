// One table of late jobs, each played with and without `--changed-from`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openCompany, playbook, RULES } from '../../../support/ci/company.ts';
import { ended } from '../../../support/ci/pull.ts';
import { edit } from '../../../support/ci/repository.ts';
import { CONFIG, cart, grant, lateJob, type Merges, NEEDING, pay, step, topic } from './support/late-job.ts';

interface Situation extends Merges {
  /** A part of the refusal. Without it, the job applies its plan. */
  readonly said?: string;
  /** What differs under `--changed-from`: the refusal's words, the files to touch, and the comment. */
  readonly selected?: { readonly said?: string; readonly files?: readonly string[]; readonly comment?: RegExp };
}

const [ORDERS, ANN] = [topic('orders', 'v1'), grant('user:ann@acme.example')];
const HOTFIX = { start: cart(ORDERS), change: cart(topic('orders', 'v2')) };
const dropping = (it: string) => ({ start: cart(it), change: cart() });
const reader = (name: string) => step('reader', 'pubsub.subscriptions.ensure', `name: reader, topic: ${name}`);
const BROKEN = { 'pay.yaml': 'workflow: [{' };
const BOTH = ['cart.yaml', 'pay.yaml'];
const MOVED = {
  said: 'the stack prod-pay declares it',
  selected: { files: BOTH, comment: /DIGEST_STALE.*prod-cart.*merge of <code>pay\.yaml.*prod-pay/s },
};
/** The later merge's job applies the stack, so no file is left to touch. */
const OWN_STACK = { said: 'has changed cart.yaml for the stack prod-cart', files: [] };

const withAds = (config: string, need: string) =>
  `${config}  prod-ads: { playbooks: [ads.yaml], needs: { ${need} } }\n`;

function groupDroppingAnn(declared: string): Merges {
  const labels = 'labels: { cloudidentity.googleapis.com/groups.discussion_forum: "" }';
  const input = `parent: customers/C01, groupKey: { id: team@acme.example }, ${labels}`;
  const group = (more = '') => step('it', 'cloudidentity.groups.ensure', input + more);
  const member = (parent: string, who: string) =>
    step(
      'member',
      'cloudidentity.groups.memberships.ensure',
      `parent: "{{ ${parent} }}", preferredMemberKey: { id: ${who}@acme.example }`,
    );
  const outputs = 'outputs: { team: "{{ steps.it.resource.name }}" }\n';
  return {
    start: { 'infra.yaml': NEEDING, ...cart(group(), outputs) },
    byHand: group() + member('steps.it.resource.name', 'ann'),
    change: cart(group(', authoritative: true'), outputs),
    later: {
      'infra.yaml': withAds(NEEDING, 'cart: prod-cart'),
      'ads.yaml': playbook('ads', member('needs.cart.outputs.team', declared)),
    },
  };
}

const TEAM = 'outputs: { team: red }\n';
const GAINING = {
  start: { 'infra.yaml': withAds(CONFIG, 'cart: prod-cart'), ...cart(TEAM), 'ads.yaml': playbook('ads') },
  later: { 'infra.yaml': withAds(NEEDING, 'cart: prod-cart') },
};

const outputsOf = (fixed: string) =>
  `outputs: { live: "{{ steps.orders.resource.labels.release }}", fixed: ${fixed} }\n`;
const reading = (output: string) => ({
  start: { 'infra.yaml': NEEDING, ...cart(ORDERS, outputsOf('v1')) },
  change: pay(topic('copy', `{{ needs.cart.outputs.${output} }}`)),
});
const MIRRORING = {
  start: cart(ORDERS, topic('other', 'v1')),
  change: pay(
    step('seen', 'pubsub.topics.describe', 'name: orders'),
    topic('copy', '{{ steps.seen.resource.labels.release }}'),
  ),
};

const UPLOADING = {
  start: {
    'infra.yaml': CONFIG.replace('[cart.yaml]', '[cart.yaml], needs: { pay: prod-pay }'),
    ...pay(
      step('site', 'storage.buckets.ensure', 'name: acme-site, location: EU'),
      'outputs: { class: "{{ steps.site.resource.storageClass }}" }\n',
    ),
    'hours.txt': 'Closed.',
  },
  change: {
    ...cart(
      step(
        'hours',
        'storage.buckets.objects.ensure',
        'bucket: acme-site, name: hours.txt, file: hours.txt',
        `when: "{{ needs.pay.outputs.class == 'STANDARD' }}", `,
      ),
    ),
    'hours.txt': 'Open.',
  },
};

const SITUATIONS: Record<string, Situation> = {
  'reverts an edit': { ...HOTFIX, later: HOTFIX.start, said: 'changed or removed orders', selected: OWN_STACK },
  'edits another step of the stack': {
    ...HOTFIX,
    later: cart(topic('orders', 'v2'), topic('other', 'v1')),
    selected: OWN_STACK,
  },
  'edits another stack': { ...HOTFIX, later: pay(topic('other', 'v1')) },
  'breaks another stack, and the job deletes nothing': { ...HOTFIX, later: BROKEN },
  'breaks the stack': { ...HOTFIX, later: { 'cart.yaml': 'workflow: [{' }, said: 'does not load', selected: OWN_STACK },

  'declares a pruned resource in another stack': { ...dropping(ORDERS), later: pay(ORDERS), ...MOVED },
  'declares a revoked grant in another stack': { ...dropping(ANN), later: pay(ANN), ...MOVED },
  'declares a revoked grant in a new stack, with an output that is not published yet': {
    ...dropping(ANN),
    later: {
      'infra.yaml': withAds(CONFIG, 'pay: prod-pay'),
      ...pay('outputs: { oncall: "user:ann@acme.example" }\n'),
      'ads.yaml': playbook('ads', grant('{{ needs.pay.outputs.oncall }}')),
    },
    said: 'the stack prod-ads',
    selected: { files: ['cart.yaml', 'ads.yaml'] },
  },
  'declares a resource that the log lacks, and that a delete step names': {
    byHand: ORDERS,
    change: cart(step('it', 'pubsub.topics.delete', 'name: orders, project: acme-shop')),
    later: pay(ORDERS),
    said: 'orders" (step prod-cart:it), but after a later merge the stack prod-pay declares it',
  },
  'declares the member whom an authoritative group drops': {
    ...groupDroppingAnn('ann'),
    said: '(step it), but after a later merge the stack prod-ads declares it',
  },
  'declares another member of that group': groupDroppingAnn('bo'),
  "declares a grant's old role, which replace: true leaves to the prune": {
    start: cart(ANN),
    change: cart(ANN.replace('viewer', 'editor').replace('step: may,', 'step: may, replace: true,')),
    later: pay(ANN),
    ...MOVED,
  },
  'breaks another stack, which may declare a pruned resource': {
    ...dropping(ORDERS),
    later: BROKEN,
    said: 'prod-pay does not load, and may declare it',
  },
  'declares another resource than the pruned one': { ...dropping(ORDERS), later: pay(topic('other', 'v1')) },
  'uses a pruned resource in another stack': {
    ...dropping(ORDERS),
    later: pay(reader('orders')),
    said: 'reader in the stack prod-pay uses it',
    selected: { files: BOTH, comment: /the step <code>reader<\/code> of <code>prod-pay<\/code> now uses/ },
  },
  'uses another resource than the pruned one': { ...dropping(ORDERS), later: pay(reader('prod-cart')) },

  'adds a reader to outputs that the job changes': {
    ...GAINING,
    change: cart(TEAM.replace('red', 'blue')),
    said: 'added to the needs of prod-pay',
    selected: { files: ['cart.yaml'], comment: /outputs of <code>prod-cart.*merge of <code>infra\.yaml.*prod-pay/ },
  },
  'adds a reader to outputs that the job leaves alone': { ...GAINING, change: cart(ORDERS, TEAM) },
  'edits the step behind an output that the job reads': {
    ...reading('live'),
    later: cart(topic('orders', 'v0'), outputsOf('v1')),
    said: 'removed orders in the stack prod-cart',
    selected: { files: ['cart.yaml', 'pay.yaml'] },
  },
  'edits an output that the job reads': {
    ...reading('fixed'),
    later: cart(ORDERS, outputsOf('v0')),
    said: 'removed copy',
  },
  'edits an output that the job does not read': { ...reading('live'), later: cart(ORDERS, outputsOf('v0')) },
  "edits another stack's resource that the job reads": {
    ...MIRRORING,
    later: cart(topic('orders', 'v0'), topic('other', 'v1')),
    said: 'removed orders in the stack prod-cart',
  },
  "edits another stack's resource that the job does not read": {
    ...MIRRORING,
    later: cart(ORDERS, topic('other', 'v0')),
  },

  "changes an upload that a cloud's value has chosen": {
    ...UPLOADING,
    later: { 'hours.txt': 'Closed.' },
    said: 'changed or removed hours',
    selected: {
      said: 'changed hours.txt for the stack prod-cart',
      files: [],
      comment: /has changed <code>hours\.txt.*own job applies <code>prod-cart/s,
    },
  },
  'changes a file beside such an upload': { ...UPLOADING, later: { 'README.md': 'More.' } },
};

describe.each([
  ['a whole environment', false],
  ['--changed-from', true],
])('with %s', (_, isSelecting) => {
  const words = `--env prod ${RULES}${isSelecting ? ' --changed-from .infra-base' : ''}`;

  test.each(Object.entries(SITUATIONS))('a later merge %s', async (_, situation) => {
    const {
      said = situation.said,
      files,
      comment = /DIGEST_STALE.*wrote nothing/s,
    } = (isSelecting && situation.selected) || {};
    const end = await lateJob({ ...situation, words });
    if (said === undefined) {
      expect(end.code, end.output).toBe(0);
      expect(end.writes).not.toEqual([]);
      return;
    }
    expect(end).toMatchObject({ ...ended(5, said), writes: [], ...(files && { files }) });
    expect(end.comment).toMatch(comment);
  });

  test('no later merge outdates a job that writes nothing', async () => {
    const end = await lateJob({ start: cart(ORDERS), change: cart(ORDERS, '# A remark.\n'), later: cart(), words });
    expect(end).toMatchObject({ code: 0, writes: [] });
  });
});

test("a stack's first reader passes its check, and its merge publishes the outputs", async () => {
  const { forge, cwd, pull, plan, apply, comment } = await openCompany({ 'infra.yaml': CONFIG, ...cart(TEAM) });
  edit(cwd, 'infra.yaml', '[pay.yaml]', '[pay.yaml], needs: { cart: prod-cart }');
  edit(cwd, 'pay.yaml', 'release: v1', 'release: "{{ needs.cart.outputs.team }}"');
  expect(await plan()).toMatchObject({ code: 0 });
  expect(comment()).toContain('<code>prod-cart</code>: <code>prod-pay</code> is the first stack that needs it');
  expect(await apply(forge.merge(pull))).toMatchObject({ code: 0 });
  expect(readFileSync(join(cwd, '.infra/eventlog.jsonl'), 'utf8')).toContain('"team":"red"');
});
