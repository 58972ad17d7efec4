// On both clouds, no way of deleting takes a resource from its user in silence, and nothing is held once the user goes.
import { describe, expect, test } from 'vitest';
import type { AnyCloud } from '../support/cloud/any-cloud.ts';
import { Cloud } from '../support/cloud/google.ts';
import { type Step, yamlText } from '../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../support/cloud/resources.ts';
import { FOLDER, openYcCloudInside } from '../support/cloud/yandex.ts';
import { type Ids, type Link, PAIRS, type Pair, type Place } from './support/pairs.ts';

/** Of the used resource: it stays, or it goes with a warning that names its user, or without one. */
type Fate = 'stays' | 'warns' | 'unseen';
type Way = 'prune' | 'destroy' | 'replace';

interface Reported {
  readonly address: string;
  readonly urn: string | null;
  readonly change: string;
  readonly held?: unknown;
  readonly resource?: Readonly<Record<string, string>>;
  readonly diagnostics: readonly { readonly code: string; readonly detail: string }[];
}

const YANDEX = {
  provider: 'yandex',
  reconcile: 'enforce',
  auth: { type: 'yc_profile' },
  settings: { folder_id: FOLDER },
  identity: { project: 'acme', owner: 'platform' },
};

/** Each stack has a playbook of its name. Returns the stack's flag. */
function writeStack(cloud: AnyCloud, stack: string, steps: readonly Step[], outputs?: object): string {
  const defaults = cloud instanceof Cloud ? { ...cloud.defaults, poll: { interval_ms: 1 } } : YANDEX;
  // A playbook needs a step.
  const bystander =
    cloud instanceof Cloud
      ? { action: 'google.pubsub.topics.ensure', input: { name: `${PROJECT}/topics/of-${stack}` } }
      : { action: 'yandex.vpc.gateway.ensure', input: { name: stack } };
  const workflow = [...steps, { step: 'bystander', ...bystander }];
  const playbook = { apiVersion: 'infra/v1', metadata: { name: stack }, defaults, workflow, outputs };
  cloud.writeText(`${stack}.yaml`, yamlText(playbook));
  return `--stack ${stack}`;
}

async function apply(cloud: AnyCloud, flags: string): Promise<readonly Reported[]> {
  return (await cloud.confirm(`apply ${flags}`)).steps;
}

/** Applies the pair. The stack `owner` has `used`, and the stack `other` has the user if it is in another. */
async function openPair(pair: Pair, link: Link, place: Place) {
  const cloud = pair.cloud === 'google' ? await openProject() : await openYcCloudInside();
  const needs = link === 'declared' && place === 'two stacks' ? ['owner'] : [];
  const stackOf = (name: string) => [name, { playbooks: [`${name}.yaml`], needs: name === 'other' ? needs : [] }];
  cloud.writeText('infra.yaml', yamlText({ stacks: Object.fromEntries(['ground', 'owner', 'other'].map(stackOf)) }));
  for (const stack of ['owner', 'other']) writeStack(cloud, stack, []);
  const groundStack = writeStack(cloud, 'ground', pair.ground ?? []);
  const ground = pair.ground === undefined ? [] : await apply(cloud, groundStack);
  const ids: Ids = Object.fromEntries(ground.map(({ address, resource }) => [address, resource?.['id'] ?? '']));

  const used = { ...pair.used(ids), protect: false };
  const result = `{{ steps.used.resource.${pair.result ?? 'id'} }}`;
  const applied = await apply(
    cloud,
    writeStack(cloud, 'owner', [used], needs.length > 0 ? { value: result } : undefined),
  );
  const made = applied.find(({ address }) => address === 'used');
  const literal = made?.resource?.[pair.result ?? 'id'] ?? '';
  if (link === 'live') await pair.byHand?.(cloud, literal, ids);
  const value = { declared: needs.length > 0 ? '{{ needs.owner.outputs.value }}' : result, literal, live: undefined };
  const user = (protect: boolean, written = value[link]) => ({ ...pair.user(written, ids), protect });
  const withUser = (step: Step) =>
    place === 'one stack' ? writeStack(cloud, 'owner', [used, step]) : writeStack(cloud, 'other', [step]);
  await apply(cloud, withUser(user(true)));
  return { cloud, urn: made?.urn, used, user, withUser, literal };
}

async function fateOf(cloud: AnyCloud, line: string, urn: unknown): Promise<Fate> {
  const plan = await cloud.json(line);
  const step = plan.steps?.find((one: Reported) => one.urn === urn);
  expect(step, JSON.stringify(plan.diagnostics)).toBeDefined();
  const { change, held, diagnostics }: Reported = step;
  if (held || !['delete', 'replace'].includes(change)) return 'stays';
  return diagnostics.some(({ code, detail }) => code === 'IN_USE' && detail.includes('user')) ? 'warns' : 'unseen';
}

/** The promises of docs/reference/deletion.md. */
function allowed({ cloud }: Pair, link: Link, place: Place, way: Way): readonly Fate[] {
  const isRead = place === 'one stack' && way !== 'destroy';
  // Yandex's lists show the live values of all resources. On Google, only a step of the run is read.
  if (cloud === 'google' && link === 'live' && !isRead) return ['stays', 'unseen'];
  const isOnlyMentioned = cloud === 'google' || link !== 'live';
  return way === 'replace' && isOnlyMentioned ? ['stays', 'warns'] : ['stays'];
}

describe.each(Object.entries(PAIRS))('%s', (_, pair) => {
  const { places = ['one stack', 'two stacks'] } = pair;
  test.each(pair.links.flatMap((link) => places.map((place) => [link, place] as const)))(
    'with a %s link in %s',
    async (link, place) => {
      const { cloud, urn, used, user, withUser, literal } = await openPair(pair, link, place);
      const check = async (way: Way, line: string) =>
        expect(allowed(pair, link, place, way), way).toContain(await fateOf(cloud, `${line} --stack owner`, urn));
      await check('replace', 'plan --replace used');
      await check('destroy', link === 'declared' && place === 'one stack' ? 'destroy' : 'destroy --target used');
      // No step can read the result of one that is gone.
      writeStack(cloud, 'owner', place === 'one stack' ? [user(true, link === 'live' ? undefined : literal)] : []);
      await check('prune', 'plan --prune');

      writeStack(cloud, 'owner', [used], link === 'declared' ? { value: literal } : undefined);
      await apply(cloud, withUser(user(false)));
      if (place === 'two stacks') await cloud.confirm('destroy --stack other --include-found');
      writeStack(cloud, 'owner', []);
      const plan = await cloud.json('plan --stack owner --prune --include-found');
      expect(plan.steps.filter(({ change, held }: Reported) => !['delete', 'none'].includes(change) || held)).toEqual(
        [],
      );
      expect(plan.steps).toContainEqual(expect.objectContaining({ urn, change: 'delete' }));
      // Google takes a month to delete a key.
      if (pair.result !== 'name') await apply(cloud, '--stack owner --prune --include-found');
    },
  );
});
