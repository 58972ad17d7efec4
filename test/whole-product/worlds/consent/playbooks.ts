import { GOOGLE, YANDEX, yamlOf } from '../repository.ts';
import { deleteStepOf, type Step, topic, yandex } from '../uses.ts';
import { type ConsentWorld, storeOf } from './table.ts';

const FREE = { protect: false };

export interface Urns {
  readonly blue: string;
  readonly parent: string | undefined;
}

/** The playbooks that are applied, one after the other, before the removal. */
export function historyOf(world: ConsentWorld): string[] {
  const blue = blueOf(world);
  const edited = withInput(blue, storeOf(world).edit);
  const versions: Record<ConsentWorld['history'], Step[]> = {
    untouched: [blue],
    'true-removed': [{ ...blue, protect: true }, blue],
    'false-applied': [{ ...blue, ...FREE }],
    'false-removed': [{ ...blue, ...FREE }, blue],
    'replaced-once': [edited, { ...blue, ...FREE, replace: true }, blue],
    guarded: [blue],
    'parent-true': [blue],
  };
  return versions[world.history].map((step) => playbookOf(world, [...parentSteps(world), step]));
}

export function removalOf(world: ConsentWorld, urns: Urns): string {
  const { removal, word } = world;
  const { edit, named } = storeOf(world);
  const own = word === 'own-false' && FREE;
  const blue = { ...blueOf(world), ...own };
  const parents = parentSteps(world);
  const steps: Record<ConsentWorld['removal'], Step[]> = {
    pruned: parents,
    succeeded: [...parents, named('green')],
    destroyed: [...parents, blue],
    replaced: [...parents, { ...withInput(blue, edit), replace: true }],
    deleted: [...parents, { ...deleteStepOf(blue), ...own }],
    'parent-pruned': [],
    'parent-deleted': [...parents.map(deleteStepOf), blue],
  };
  const entries = [
    word === 'entry' && urns.blue,
    word === 'other-entry' && urns.blue.replace('blue', 'blu'),
    removal === 'parent-pruned' && urns.parent,
  ].filter((urn) => typeof urn === 'string');
  return playbookOf(world, steps[removal], word === 'defaults-false' ? FREE : {}, entries);
}

function blueOf(world: ConsentWorld): Step {
  const { named, parent, guard } = storeOf(world);
  return withInput(named('blue'), world.history === 'guarded' && parent === undefined ? guard : {});
}

function parentSteps(world: ConsentWorld): Step[] {
  const { parent, owner, guard } = storeOf(world);
  if (parent === undefined) return [];
  const step = withInput(parent, world.history === 'guarded' ? guard : {});
  return [{ ...step, ...(world.history === 'parent-true' && { protect: true }) }, ...(owner ? [owner] : [])];
}

function withInput(step: Step, input: object | undefined): Step {
  return { ...step, input: { ...step.input, ...input } };
}

/** A playbook needs a step, so it has a filler. */
function playbookOf(world: ConsentWorld, steps: readonly Step[], defaults = {}, unprotect: string[] = []): string {
  const [access, filler] = world.store.startsWith('yandex')
    ? [YANDEX, yandex('filler', 'vpc.gateway')]
    : [GOOGLE, topic('filler')];
  return yamlOf({
    apiVersion: 'infra/v1',
    metadata: { name: 'base' },
    defaults: { stack: 'base', reconcile: 'enforce', ...access, ...defaults },
    ...(unprotect.length > 0 && { unprotect }),
    workflow: [filler, ...(storeOf(world).ground ?? []), ...steps],
  });
}
