// An approval covers its plan, and what other runs have left of it: orders of merges in the usual pipeline.
import { expect, test } from 'vitest';
import { playbook } from '../../../support/ci/company.ts';
import { planAndApply, succeed } from '../../../support/ci/repository.ts';
import {
  add,
  type Branch,
  drop,
  type Edit,
  openTeam as openWith,
  put,
  swap,
  type TeamOptions,
} from '../../../support/ci/team.ts';

const openTeam = (cart = '', options: TeamOptions = {}) =>
  openWith({ 'cart.yaml': playbook('cart', cart), 'pay.yaml': playbook('pay') }, options);

const step = (name: string, action: string, input: string, more = '') =>
  `  - { step: ${name}, ${more}action: google.${action}${action.endsWith('describe') ? '' : '.ensure'}, input: { ${input} } }\n`;
const topic = (name: string, more = '') => step(name, 'pubsub.topics', `name: ${name}${more}`);
const grant = (who: string, role = 'roles/pubsub.viewer', more = '') =>
  step(who, 'iam.bindings', `resource: projects/acme-shop, role: "${role}", member: "user:${who}@acme.example"${more}`);
const service = (name: string, env = '') =>
  step(
    name,
    'run.services',
    `name: projects/acme-shop/locations/europe-west1/services/${name}, template: { containers: [{ image: shop/app${env && `, env: [${env}]`} }] }`,
  );
const secret = (name: string) => step(name, 'secretmanager.secrets', `name: ${name}, replication: { automatic: {} }`);
const version = (name: string, of: string, input: string, more = '') =>
  step(name, 'secretmanager.secrets.versions', `secret: ${of}, ${input}`, more);
const DATABASE = step(
  'db',
  'sqladmin.instances',
  'name: db, region: europe-west1, databaseVersion: POSTGRES_16, settings: { edition: ENTERPRISE, tier: db-custom-1-3840 }',
);
const user = (password: string, more = '') =>
  step('user', 'sqladmin.instances.users', `instance: db, name: app, password: "{{ ${password} }}"`, more);
const ROLE = step(
  'role',
  'iam.roles',
  'name: projects/acme-shop/roles/helper, includedPermissions: [pubsub.topics.get]',
);
const WIDE = 'pubsub.topics.get, resourcemanager.projects.setIamPolicy';
const GRANT_OF_ROLE = grant('bo', 'projects/acme-shop/roles/helper');
const API =
  '  - { step: api, action: google.serviceusage.services.enable, input: { service_name: logging.googleapis.com } }\n';
const VAULT = step('vault', 'pubsub.topics', 'name: vault', 'protect: true, ');
const HOTFIX = swap('pay.yaml', 'release: v1', 'release: v2');
const RELEASE = swap('cart.yaml', 'release: v1', 'release: v2');
const URL_OF_API = '{ name: API, value: "{{ steps.api.resource.uri }}" }';
const subscription = (filter: string) =>
  step(
    'worker',
    'pubsub.subscriptions',
    `name: worker, topic: cart, filter: "attributes.kind = \\"${filter}\\""`,
    'replace: true, ',
  );

const DENIED = { kind: 'respond', status: 403, body: { error: { code: 403, message: 'No.' } } } as const;

type Team = Awaited<ReturnType<typeof openTeam>>;
type End = Awaited<ReturnType<Team['apply']>>;
const after =
  (start: string, older: Edit, newer = HOTFIX) =>
  async () => {
    const { merging, passing, apply } = await openTeam(start);
    const [first, second] = [await merging(older), await merging(newer)];
    await passing(first);
    return apply(second);
  };
/** The second is reviewed with the first, which is reverted before the second is merged. */
const halved = (start: string, first: Edit, revert: Edit, second: Edit) => async () => {
  const { merging, open, merge, apply } = await openTeam(start);
  await merging(first);
  const branch = await open(second);
  await merging(revert);
  return apply(merge(branch));
};
const overtaken = (start: string, own: Edit, other: Edit) => async () => {
  const { merging, open, merge, apply, passing } = await openTeam(start);
  const branch = await open(own);
  await passing(await merging(other));
  return apply(merge(branch));
};

const relabel = (byHand: Team['byHand'], release: string) =>
  byHand('PATCH', 'pubsub', 'v1/projects/acme-shop/topics/cart', {
    topic: { labels: { release } },
    updateMask: 'labels',
  });

const APPLIED: Record<string, () => Promise<End>> = {
  'an older merge updates': after('', RELEASE),
  'an older merge leaves nothing to do': after('', RELEASE, put('README.md', 'More.')),
  'an older merge prunes': after(topic('old'), drop('cart.yaml', topic('old'))),
  'an older merge grants and revokes': after(grant('ann'), swap('cart.yaml', grant('ann'), grant('bo'))),
  'an older merge replaces': after(subscription('a'), swap('cart.yaml', subscription('a'), subscription('b'))),
  'an older merge publishes': after('outputs: { team: red }\n', swap('cart.yaml', 'red', 'blue')),
  'an older merge withdraws an output': after('outputs: { team: red, size: 1 }\n', swap('cart.yaml', ', size: 1', '')),
  'an older merge creates a chain': after('', add('cart.yaml', service('api') + service('web', URL_OF_API))),
  'an older merge creates a chain of two stacks': after('outputs: { team: red }\n', (files) =>
    add(
      'pay.yaml',
      service('web', URL_OF_API.replace('steps.api.resource', 'needs.cart.outputs')),
    )(swap('cart.yaml', 'outputs: {', `${service('api')}outputs: { uri: "{{ steps.api.resource.uri }}",`)(files)),
  ),
  'an older merge rotates a password': after(
    DATABASE +
      secret('vault') +
      version('word', 'vault', 'generate: { length: 32 }', 'revision: 1, ') +
      user('steps.word.value'),
    swap('cart.yaml', 'revision: 1', 'revision: 2'),
  ),
  'an older merge leaves an API enabled': after(API, drop('cart.yaml', API)),
  'an older merge moves a step to another stack': after(topic('moved'), (files) =>
    add('pay.yaml', topic('moved'))(drop('cart.yaml', topic('moved'))(files)),
  ),
  'an older merge leaves a prune held': after(VAULT, (files) => RELEASE(drop('cart.yaml', VAULT)(files))),
  'somebody takes back by hand the drift that the review repairs': async () => {
    const { merging, apply, byHand } = await openTeam();
    await relabel(byHand, 'by-hand');
    const branch = await merging(HOTFIX);
    await relabel(byHand, 'v1');
    const end = await apply(branch);
    expect(end.writes).toEqual([expect.stringContaining('topics/pay')]);
    return end;
  },
  'a person has applied everything, and the job has no --latest': async () => {
    const { merging, apply, machine } = await openTeam();
    const branch = await merging(HOTFIX);
    await planAndApply('--all', machine());
    return apply(branch, '', '');
  },
  'an older merge edits the same step': async () => {
    const { merging, apply } = await openTeam();
    const [first, second] = [
      await merging(RELEASE),
      await merging(swap('cart.yaml', 'release: v2', 'release: v2, team: red')),
    ];
    expect(await apply(first)).toMatchObject({ code: 5, writes: [] });
    return apply(second);
  },
  'an older merge takes a role from a stranger': async () => {
    const { merging, passing, apply, byHand } = await openTeam(grant('ann'));
    const call = (verb: string, body: object) =>
      byHand('POST', 'cloudresourcemanager', `v3/projects/acme-shop:${verb}`, body);
    const policy = (await call('getIamPolicy', {})) as { bindings: { role: string; members: string[] }[] };
    policy.bindings.find(({ role }) => role.includes('pubsub'))?.members.push('user:cy@acme.example');
    await call('setIamPolicy', { policy });
    const first = await merging(swap('cart.yaml', grant('ann'), grant('ann', undefined, ', authoritative: roles')));
    const second = await merging(HOTFIX);
    expect(second.pull.comments[0]?.body).toContain('cy@');
    await passing(first);
    return apply(second);
  },
  'a merge of other files follows the review': overtaken('', HOTFIX, put('README.md', 'More.')),
  'the queue follows an older merge': async () => {
    const { merging, open, passing, queue } = await openTeam();
    const first = await merging(RELEASE);
    const branch = await open(HOTFIX);
    await passing(first);
    return queue(branch);
  },
  'the rest of a plan fails half-way, and resumes': async () => {
    const { merging, passing, apply, cloud } = await openTeam(subscription('a'));
    const first = await merging(HOTFIX);
    const second = await merging(
      swap('cart.yaml', subscription('a'), subscription('b') + service('api') + service('web', URL_OF_API)),
    );
    await passing(first);
    cloud.addFault({ method: 'PUT', path: 'worker', action: DENIED });
    cloud.addFault({ method: 'POST', path: 'serviceId=web', action: DENIED });
    const failed = await apply(second);
    expect(failed.writes).toContainEqual(expect.stringMatching(/^DELETE .*worker/));
    expect(failed.output).toContain('To go on with the remaining steps, run the job again.');
    cloud.clearFaults();
    return apply(second);
  },
};

const SHARED_WORD = version('word', 'vault', 'data: "{{ env.DB_PASSWORD }}"', 'revision: 1, ');
const SOURCE = step('source', 'secretmanager.secrets.versions.describe', 'secret: sandbox, name: latest');
const generated = (name: string) => secret(name) + version(`${name}_1`, name, 'generate: { length: 32 }');
const LOOKUP = step('lookup', 'pubsub.topics.describe', 'name: one', 'depends_on: [topic], ');

const REFUSED: Record<string, () => Promise<End>> = {
  'a prune without its successor': halved(
    topic('old'),
    add('cart.yaml', topic('new')),
    drop('cart.yaml', topic('new')),
    drop('cart.yaml', topic('old')),
  ),
  'a prune without the move of its traffic': halved(
    topic('old') + topic('new') + service('web', '{ name: TOPIC, value: old }'),
    swap('cart.yaml', 'value: old', 'value: new'),
    swap('cart.yaml', 'value: new', 'value: old'),
    drop('cart.yaml', topic('old')),
  ),
  'a revocation without the move to a secret whose name looks like a password': halved(
    grant('ann') +
      service('web', '{ name: KEY, valueSource: { secretKeyRef: { secret: auth0-secret, version: "1" } } }'),
    swap('cart.yaml', 'auth0-secret', 'auth0-secret-v2'),
    swap('cart.yaml', 'auth0-secret-v2', 'auth0-secret'),
    drop('cart.yaml', grant('ann')),
  ),
  'a prune without the edit of a password that is written out': halved(
    topic('old') + service('web', '{ name: DB_PASSWORD, value: first-made-up }'),
    swap('cart.yaml', 'first-made-up', 'other-made-up'),
    swap('cart.yaml', 'other-made-up', 'first-made-up'),
    drop('cart.yaml', topic('old')),
  ),
  'a prune without the move of its traffic, which a lookup has taken back': async () => {
    const lookup = step('lookup', 'pubsub.topics.describe', 'name: cart');
    const web = service('web', '{ name: TOPIC, value: "{{ steps.lookup.resource.labels.release }}" }');
    const { merging, passing, apply, byHand } = await openTeam('', { words: '--stack pay' });
    await passing(await merging(add('pay.yaml', lookup + web + topic('old'))));
    await relabel(byHand, 'v2');
    const branch = await merging(drop('pay.yaml', topic('old')));
    await relabel(byHand, 'v1');
    const end = await apply(branch);
    expect(end.output).toContain('The reviewed change of web is neither planned nor done.');
    return end;
  },
  'half of a rotation': halved(
    DATABASE + secret('vault') + SHARED_WORD + user('env.DB_PASSWORD', 'revision: 1, '),
    swap('cart.yaml', 'word, revision: 1', 'word, revision: 2'),
    swap('cart.yaml', 'word, revision: 2', 'word, revision: 1'),
    swap('cart.yaml', 'user, revision: 1', 'user, revision: 2'),
  ),
  'a grant without its revocation': halved(
    grant('ann'),
    drop('cart.yaml', grant('ann')),
    add('cart.yaml', grant('ann')),
    add('cart.yaml', grant('bo')),
  ),
  'a revocation without its grant': halved(
    grant('ann'),
    add('cart.yaml', grant('bo')),
    drop('cart.yaml', grant('bo')),
    drop('cart.yaml', grant('ann')),
  ),
  'a grant without the narrowing of its role': halved(
    ROLE.replace('pubsub.topics.get', WIDE),
    swap('cart.yaml', WIDE, 'pubsub.topics.get'),
    swap('cart.yaml', 'pubsub.topics.get', WIDE),
    add('cart.yaml', GRANT_OF_ROLE),
  ),
  'a grant of a role that was widened': overtaken(
    ROLE,
    add('cart.yaml', GRANT_OF_ROLE),
    swap('cart.yaml', 'pubsub.topics.get', WIDE),
  ),
  "a grant of another stack's role that was widened": overtaken(
    ROLE,
    add('pay.yaml', GRANT_OF_ROLE),
    swap('cart.yaml', 'pubsub.topics.get', WIDE),
  ),
  'a grant on a topic that has gained a feed': overtaken(
    topic('shared'),
    add(
      'cart.yaml',
      step(
        'bo',
        'iam.bindings',
        'resource: //pubsub.googleapis.com/projects/acme-shop/topics/shared, role: roles/pubsub.subscriber, member: "user:bo@acme.example"',
      ),
    ),
    add(
      'cart.yaml',
      step(
        'dead',
        'pubsub.subscriptions',
        'name: dead, topic: cart, deadLetterPolicy: { deadLetterTopic: projects/acme-shop/topics/shared }',
      ),
    ),
  ),
  'a copy of another secret': overtaken(
    generated('sandbox') + generated('live') + secret('partner') + SOURCE,
    add('cart.yaml', version('copy', 'partner', 'data: "{{ steps.source.value }}"')),
    swap('cart.yaml', SOURCE, SOURCE.replace('sandbox', 'live')),
  ),
  'a late read of another resource': overtaken(
    topic('one', ', labels: { team: red }') + topic('two', ', labels: { team: blue }') + LOOKUP,
    (files) =>
      add('cart.yaml', topic('copy', ', labels: { team: "{{ steps.lookup.resource.labels.team }}" }'))(RELEASE(files)),
    swap('cart.yaml', LOOKUP, LOOKUP.replace('name: one', 'name: two')),
  ),
  'another value of an output': overtaken(
    'outputs: { team: red }\n',
    add('pay.yaml', topic('copy', ', labels: { team: "{{ needs.cart.outputs.team }}" }')),
    swap('cart.yaml', 'red', 'blue'),
  ),
  'another value of an unknown input': halved(
    '',
    add('cart.yaml', service('api')),
    swap('cart.yaml', 'services/api', 'services/other'),
    add('cart.yaml', service('web', URL_OF_API)),
  ),
  'an older merge creates what this one uses': after(
    '',
    add('cart.yaml', service('api')),
    add('cart.yaml', service('web', URL_OF_API)),
  ),
  'another merge is applied after the review': overtaken('', HOTFIX, RELEASE),
  'a prune without the upload that ends its use': async () => {
    const { merging, open, merge, apply, passing } = await openTeam(topic('old'));
    const text = (name: string) => put('app.txt', name);
    const site = step('site', 'storage.buckets', 'name: acme-site, location: EU');
    const upload = step('app', 'storage.buckets.objects', 'bucket: acme-site, name: app.txt, file: app.txt');
    await passing(await merging(add('cart.yaml', site + upload), text('old')));
    await merging(text('new'));
    const branch = await open(drop('cart.yaml', topic('old')));
    await merging(text('old'));
    return apply(merge(branch));
  },
  'a second replacement': async () => {
    const { merging, passing, apply } = await openTeam(subscription('a'), {
      words: '--env prod --replace cart:worker',
    });
    const [first, second] = [await merging(RELEASE), await merging(HOTFIX)];
    await passing(first);
    return apply(second);
  },
  'a grant that was made, and taken back by hand': async () => {
    const { merging, passing, apply, byHand } = await openTeam();
    const [first, second] = [await merging(RELEASE, add('cart.yaml', grant('bo'))), await merging(HOTFIX)];
    await passing(first);
    const call = (verb: string, body: object) =>
      byHand('POST', 'cloudresourcemanager', `v3/projects/acme-shop:${verb}`, body);
    const policy = (await call('getIamPolicy', {})) as { bindings: { role: string }[] };
    await call('setIamPolicy', {
      policy: { ...policy, bindings: policy.bindings.filter(({ role }) => !role.includes('pubsub')) },
    });
    return apply(second);
  },
  'an update that was made, and rolled back by hand': async () => {
    const { merging, passing, apply, byHand } = await openTeam();
    const [first, second] = [await merging(RELEASE, add('cart.yaml', topic('more'))), await merging(HOTFIX)];
    const before = (await byHand('GET', 'pubsub', 'v1/projects/acme-shop/topics/cart')) as object;
    await passing(first);
    await byHand('PATCH', 'pubsub', 'v1/projects/acme-shop/topics/cart', { topic: before, updateMask: 'labels' });
    return apply(second);
  },
  'the revert of a merge that was applied after the review': async () => {
    const { merging, open, merge, passing, apply } = await openTeam();
    const first = await merging(RELEASE);
    const revert = await open(swap('cart.yaml', 'release: v2', 'release: v1'));
    await passing(first);
    return apply(merge(revert));
  },
  'a literal digest': async () => {
    const { merging, passing, apply } = await openTeam();
    const [first, second] = [await merging(RELEASE), await merging(HOTFIX)];
    await passing(first);
    return apply(second, ` --confirm ${/[0-9a-f]{64}(?=`\.$)/.exec(second.pull.comments[0]?.body ?? '')}`);
  },
  "another comment's marks": async () => {
    const { open, merge, apply } = await openTeam();
    const [harmless, other] = [await open(HOTFIX), await open(HOTFIX, add('cart.yaml', grant('bo')))];
    const [comment, marks] = [harmless.pull.comments[0] ?? expect.unreachable(), /<!-- infra marks: .*/];
    comment.body = comment.body.replace(marks, marks.exec(other.pull.comments[0]?.body ?? '')?.[0] ?? '');
    return apply(merge({ ...harmless, edit: other.edit }));
  },
  "nothing to write, but a step's name that the review did not show": async () => {
    const { merging, open, merge, passing, apply } = await openTeam();
    const [first, branch] = [await merging(RELEASE), await open(put('README.md', 'More.'))];
    await passing(first);
    await merging(swap('pay.yaml', 'step: topic', 'step: events'));
    return apply(merge(branch));
  },
  'a rest without --latest': async () => {
    const { merging, passing, apply } = await openTeam();
    const [first, second] = [await merging(RELEASE), await merging(HOTFIX)];
    await passing(first);
    const end = await apply(second, '', '');
    expect(end.output).toContain('only a job with --latest applies such a rest');
    return end;
  },
  'another infra.yaml': async () => {
    const { merging, open, merge, passing, apply } = await openTeam();
    const [first, branch] = [await merging(RELEASE), await open(HOTFIX)];
    await passing(first);
    await merging(swap('infra.yaml', 'stacks:\n', 'exclusive: true\nstacks:\n'));
    const end = await apply(merge(branch));
    expect(branch.pull.comments[1]?.body).toContain('are not the reviewed ones');
    return end;
  },
  'a reviewed prune whose resource was forgotten': async () => {
    const { merging, apply, machine } = await openTeam(topic('old'));
    const branch = await merging(drop('cart.yaml', topic('old')), HOTFIX);
    const [line, options] = ['forget google:pubsub:topics:projects/acme-shop/topics/old --stack cart', machine()];
    const { digest } = JSON.parse(await succeed(`${line} --format json`, options));
    await succeed(`${line} --confirm ${digest}`, options);
    const end = await apply(branch);
    expect(branch.pull.comments[1]?.body).toMatch(/reviewed change of <code>\S*topics\/old<\/code> is neither/);
    return end;
  },
  'nothing to write, but a reviewed write is held': async () => {
    const { merging, open, merge, apply } = await openTeam();
    const branch = await open(RELEASE);
    await merging(swap('cart.yaml', 'step: topic,', 'step: topic, dry_run: true,'));
    const end = await apply(merge(branch));
    expect(end.output).toContain('The reviewed change of cart:topic is neither planned nor done.');
    return end;
  },
  'a delete that was made, and whose resource is back': async () => {
    const { merging, passing, apply, machine } = await openTeam(topic('old'));
    const before = machine();
    const [first, second] = [await merging(drop('cart.yaml', topic('old'))), await merging(HOTFIX)];
    await passing(first);
    await planAndApply('--all', before);
    return apply(second);
  },
  ...Object.fromEntries(
    Object.entries({
      'a job with the same digest': ({ passing }, first) => passing(first),
      'a job with the same digest that then failed': async ({ apply, cloud }, first) => {
        cloud.addFault({ method: 'PUT', path: 'topics/more', times: 1, action: DENIED });
        expect((await apply(first)).code).not.toBe(0);
      },
      'a person': ({ machine }) => planAndApply('--all', machine()),
    } satisfies Record<string, (team: Team, first: Branch) => Promise<unknown>>).map(([who, write]) => [
      `the reviewed digest, whose write was made by ${who} and undone by hand`,
      async () => {
        const team = await openTeam();
        const first = await team.merging(add('cart.yaml', topic('new') + topic('more')));
        const second = await team.merging(put('README.md', 'More.'));
        await write(team, first);
        await team.byHand('DELETE', 'pubsub', 'v1/projects/acme-shop/topics/new');
        const end = await team.apply(second);
        expect(second.pull.comments[1]?.body).toContain('another run has written <code>cart:new</code>');
        return end;
      },
    ]),
  ),
};

test.each(Object.entries(APPLIED))('the job goes on: %s', async (_, play) => {
  const { code, output } = await play();
  expect(code, output).toBe(0);
});

test.each(Object.entries(REFUSED))('the job writes nothing: %s', async (_, play) => {
  expect(await play()).toMatchObject({ code: 5, writes: [], output: expect.stringContaining('DIGEST_STALE') });
});
