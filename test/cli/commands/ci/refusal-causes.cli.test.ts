// An apply job whose plan or files are no longer the reviewed ones: when it passes, and what its comment says.
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openCompany, playbook } from '../../../support/ci/company.ts';
import { edit, planAndApply } from '../../../support/ci/repository.ts';

const CONFIG = `exclusive: true
environments: { prod: { stacks: ["prod-*"] } }
stacks:
  prod-cart: { playbooks: [cart.yaml], needs: { pay: prod-pay } }
  prod-pay: { playbooks: [pay.yaml] }
`;
const TARBALL = 'vendor/infra.tgz';
const LATEST = ' --latest .infra-latest';
const EXTRA = '  - { step: extra, action: google.pubsub.topics.ensure, input: { name: extra } }\n';

type Company = Awaited<ReturnType<typeof openCompany>>;

/** A reviewed and merged `change`, whose job waits. */
async function waiting(change: (company: Company) => unknown, files = {}) {
  const company = await openCompany({ 'infra.yaml': CONFIG, [TARBALL]: 'one', ...files });
  const { forge, cloud, cwd, pull, plan, apply, checkOut } = company;
  // The review comes after the first apply, and before any later one.
  forge.now = () => new Date().toISOString();
  change(company);
  expect(await plan()).toMatchObject({ code: 0 });
  const merge = forge.merge(pull);
  checkOut('.infra-latest');
  const byHand = (topic: string, release: string) =>
    fetch(`${cloud.url}/v1/projects/acme-shop/topics/${topic}`, {
      method: 'PATCH',
      headers: { authorization: 'Bearer fake' },
      body: JSON.stringify({ topic: { labels: { release } }, updateMask: 'labels' }),
    });
  const otherRun = async (stacks = '--all') => {
    await planAndApply(stacks, { cwd, env: { INFRA_ALLOW_ENDPOINT: cloud.url, INFRA_TOKEN: 'fake' } });
    rmSync(join(cwd, '.infra/plans'), { recursive: true });
  };
  const run = async (flags = LATEST) => {
    cloud.resetRequests();
    const end = await apply(merge, flags);
    const comment = pull.comments.findLast(({ body }) => body.startsWith('<!-- infra apply'))?.body ?? '';
    expect(comment).not.toMatch(/approve|log names/i);
    return { ...end, comment: comment.replace(/<\/?code>/g, ''), writes: company.writes() };
  };
  return { ...company, merge, byHand, otherRun, run };
}

const releaseCart = ({ release }: Company) => release('cart.yaml');
/** The steps of prod-cart depend on an output that only the apply of prod-pay gives. */
function deferCart({ write }: Pick<Company, 'write'>, folder = '.') {
  const state = `outputs: { state: "{{ steps.extra.resource.state | default('none') }}" }\n`;
  write(`${folder}/pay.yaml`, playbook('pay', EXTRA + state));
  write(
    `${folder}/cart.yaml`,
    playbook('cart').replace('topic,', `topic, when: "{{ needs.pay.outputs.state != 'x' }}",`),
  );
}
const refused = (said: RegExp) => ({ code: 5, writes: [], comment: expect.stringMatching(said) });

describe('a later edit of the pipeline', () => {
  test("voids no job of a stack's edit", async () => {
    const job = await waiting(releaseCart);
    job.write(`.infra-latest/${TARBALL}`, 'two');
    expect(await job.run()).toMatchObject({ code: 0, writes: [expect.anything()] });
  });

  test('voids a job whose own merge has edited the pipeline', async () => {
    const job = await waiting(({ write, release }) => [write(TARBALL, 'two'), release('cart.yaml')]);
    job.write(`.infra-latest/${TARBALL}`, 'one');
    expect(await job.run()).toMatchObject(refused(/changed vendor\/infra\.tgz.*own job applies prod-pay, prod-cart/s));
  });
});

describe('a plan that is not the reviewed one', () => {
  /** Another run, of another digest, has applied the merge's files. */
  async function overtaken(files = {}) {
    const job = await waiting(releaseCart, files);
    await job.otherRun();
    return job;
  }

  test('passes if nothing is left to do', async () => {
    const end = await (await overtaken()).run();
    expect(end).toMatchObject({ code: 0, writes: [], comment: '' });
    expect(end.output).toContain('nothing is left to do');
  });

  test('with nothing left to do also passes without --latest or after a later edit, but not with --confirm', async () => {
    const job = await overtaken();
    const digest = /[0-9a-f]{64}/.exec(job.comment())?.[0];
    const flags = `--env prod --prune --changed-from .infra-rules${LATEST}`;
    expect((await job.ci(`apply --name prod --confirm ${digest} -- ${flags}`, job.merge)).code).toBe(5);
    expect(await job.run('')).toMatchObject({ code: 0, writes: [] });
    edit(job.cwd, '.infra-latest/cart.yaml', 'v2', 'v1');
    expect(await job.run()).toMatchObject({ code: 0, writes: [] });
  });

  test('is refused if it only has a protection to record', async () => {
    const protect = ({ cwd }: Company) => edit(cwd, 'cart.yaml', 'step: topic,', 'step: topic, protect: true,');
    const job = await waiting(protect);
    for (const folder of ['.', '.infra-latest']) edit(job.cwd, `${folder}/cart.yaml`, 'release: v1', 'release: v2');
    await job.byHand('prod-cart', 'v2');
    expect(await job.run()).toMatchObject(refused(/not applied: record prod-cart.topic.*- cart\.yaml$/s));
  });

  test("is refused if it only has a step's new name to record", async () => {
    const job = await overtaken();
    for (const folder of ['.', '.infra-latest']) edit(job.cwd, `${folder}/cart.yaml`, 'step: topic', 'step: events');
    expect(await job.run()).toMatchObject(refused(/no longer the reviewed one/));
  });

  test('is refused if it only has an output to publish', async () => {
    const job = await waiting(({ release }) => release('pay.yaml'));
    await job.otherRun('--stack prod-pay');
    for (const folder of ['.', '.infra-latest'])
      appendFileSync(join(job.cwd, folder, 'pay.yaml'), 'outputs: { a: b }\n');
    expect(await job.run()).toMatchObject(refused(/no longer the reviewed one/));
  });

  test('is refused if it holds a step', async () => {
    const job = await overtaken();
    const held = EXTRA.replace('extra,', 'extra, dry_run: true,');
    for (const folder of ['.', '.infra-latest']) appendFileSync(join(job.cwd, folder, 'cart.yaml'), held);
    expect(await job.run()).toMatchObject(refused(/not applied: held prod-cart.extra/));
  });

  test('is refused if it holds a step that needs no change', async () => {
    const job = await overtaken();
    for (const folder of ['.', '.infra-latest'])
      edit(job.cwd, `${folder}/cart.yaml`, 'topic,', 'topic, dry_run: true,');
    expect(await job.run()).toMatchObject(refused(/no longer the reviewed one/));
  });

  test('is refused if a step is blocked', async () => {
    const job = await overtaken();
    const taken = EXTRA.replace('name: extra', 'name: prod-pay');
    for (const folder of ['.', '.infra-latest']) appendFileSync(join(job.cwd, folder, 'cart.yaml'), taken);
    expect(await job.run()).toMatchObject(refused(/not applied: blocked prod-cart.extra/));
  });

  test('is refused if a stack is deferred', async () => {
    const job = await overtaken();
    for (const folder of ['.', '.infra-latest']) deferCart(job, folder);
    expect(await job.run()).toMatchObject(refused(/no longer the reviewed one.*- cart\.yaml/s));
  });

  test('is refused if a read step fails', async () => {
    const seen = '  - { step: seen, action: google.pubsub.topics.describe, input: { name: prod-pay } }\n';
    const job = await overtaken({ 'cart.yaml': playbook('cart', seen) });
    const body = { error: { code: 403, message: 'Denied.' } };
    job.cloud.addFault({ method: 'GET', path: 'topics/prod-pay', action: { kind: 'respond', status: 403, body } });
    expect(await job.run()).toMatchObject({ code: 4, comment: expect.stringContaining('PERMISSION_DENIED') });
  });

  test('is refused if a step is not read', async () => {
    const job = await overtaken();
    const body = { error: { code: 403, message: 'Denied.' } };
    job.cloud.addFault({ method: 'GET', path: 'topics/prod-cart', action: { kind: 'respond', status: 403, body } });
    const end = await job.run();
    expect([end.code === 0, end.comment]).toEqual([false, expect.stringContaining('PERMISSION_DENIED')]);
  });
});

describe('the comment names', () => {
  test('a change outside infra, without its value', async () => {
    const job = await waiting(releaseCart);
    await job.byHand('prod-cart', 'hunter2');
    const end = await job.run();
    expect(end).toMatchObject(refused(/changed prod-cart.topic in the cloud, outside infra.*- cart\.yaml$/s));
    expect(end.comment).not.toMatch(/hunter2|Another run/);
  });

  test("a later merge of a needed stack, which does not cover the reader's own edit", async () => {
    const job = await waiting(releaseCart, {
      'pay.yaml': playbook('pay', 'outputs: { team: red }\n'),
      'cart.yaml': playbook('cart').replace('release: v1', 'release: v1, team: "{{ needs.pay.outputs.team }}"'),
    });
    for (const folder of ['.', '.infra-latest'])
      job.write(`${folder}/pay.yaml`, playbook('pay', `${EXTRA}outputs: { team: blue }\n`));
    await job.otherRun('--stack prod-pay');
    job.write('pay.yaml', playbook('pay', 'outputs: { team: red }\n'));
    expect(await job.run()).toMatchObject(refused(/changed pay\.yaml.*applied prod-pay, whose.*- cart\.yaml$/s));
  });

  test('a run that has only published an output', async () => {
    const job = await waiting(({ cwd }) => edit(cwd, 'pay.yaml', 'red', 'blue'), {
      'pay.yaml': playbook('pay', 'outputs: { team: red }\n'),
      'cart.yaml': playbook('cart').replace('release: v1', 'release: v1, team: "{{ needs.pay.outputs.team }}"'),
    });
    await job.otherRun('--stack prod-pay');
    expect(await job.run()).toMatchObject(refused(/Another run has published outputs of prod-pay.*update prod-cart/s));
  });

  test('no stranger for a grant that another run has lost in a replacement', async () => {
    const grant = `  - step: grant
    action: google.iam.bindings.ensure
    input: { resource: //pubsub.googleapis.com/projects/acme-shop/topics/prod-pay, role: roles/pubsub.subscriber, member: "group:cart@acme.example" }\n`;
    const job = await waiting(releaseCart, { 'cart.yaml': playbook('cart', grant) });
    await job.otherRun('--stack prod-pay --replace topic --take-over prod-cart');
    const end = await job.run();
    expect(end).toMatchObject(refused(/another run has applied prod-pay.*create prod-cart.grant/s));
    expect(end.comment).not.toContain('outside infra');
  });

  test('the likely cause, if the log shows none', async () => {
    const job = await waiting(releaseCart);
    for (const folder of ['.', '.infra-latest']) appendFileSync(join(job.cwd, folder, 'cart.yaml'), EXTRA);
    expect(await job.run()).toMatchObject(refused(/Usually another merge.*create prod-cart.extra/s));
  });

  test('a stack that a later merge has removed, which no job applies', async () => {
    const job = await waiting(releaseCart);
    edit(job.cwd, '.infra-latest/infra.yaml', /^ {2}prod-cart.*\n/m, '');
    const end = await job.run();
    expect(end).toMatchObject(refused(/changed infra\.yaml, and removed prod-cart.*resources stay/s));
    expect(end.comment).not.toContain('own job applies');
  });

  test('a stack that does not load at the tip', async () => {
    const job = await waiting(releaseCart);
    rmSync(join(job.cwd, '.infra-latest/cart.yaml'));
    expect(await job.run()).toMatchObject(refused(/prod-cart fails to load.*Repair that/s));
  });

  test('why no plan counts as reviewed', async () => {
    const job = await waiting(releaseCart);
    job.pull.comments.pop();
    expect(await job.run()).toMatchObject(refused(/has no live plan of prod.*- cart\.yaml$/s));
  });
});

describe('a job that leaves a part of its plan undone says', () => {
  const pending = (said: RegExp) => ({ code: 2, comment: expect.stringMatching(said) });

  test('which step is held, and why', async () => {
    const held = EXTRA.replace('extra,', 'extra, dry_run: true,');
    const job = await waiting(({ cwd }) => appendFileSync(join(cwd, 'cart.yaml'), held));
    expect(await job.run()).toMatchObject(
      pending(/a step is held.*prod-cart.extra is held, and not applied: dry&#95;run.*- cart\.yaml$/s),
    );
  });

  test('which stack is deferred', async () => {
    const job = await waiting(deferCart);
    expect(await job.run()).toMatchObject(
      pending(
        /a stack is deferred.*left out prod-cart, for want of outputs.*rest of the plan is applied.*- cart\.yaml$/s,
      ),
    );
  });
});
