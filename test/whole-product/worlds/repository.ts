import { PROJECT_ID } from '../simulation/kinds/google-kind.ts';
import { FOLDER_ID } from '../simulation/kinds/yandex.ts';
import { has, isInOwnStack, isUnedited, isYandex, keepsOldStep, type SmallWorld, seesResults, useOf } from './table.ts';
import { type Colour, deleteStepOf, GRANT, ROLE, type Step, topic, USER, yandex } from './uses.ts';

/** The step whose failure starts a rollback. */
export const BREAKER = 'breaker';

export const GOOGLE = { auth: { type: 'bearer', token_env: 'INFRA_SIMULATED_TOKEN' } };
export const YANDEX = {
  auth: { type: 'yc_profile' },
  settings: { folder_id: FOLDER_ID },
  identity: { project: 'acme', owner: 'team' },
};
const NEVER_READY = { timeout: '5m', until: '{{ resource.name == "ready" }}' };
const NOBODY: Step = {
  step: 'nobody',
  action: GRANT,
  input: { project_id: PROJECT_ID, members: { [ROLE]: [] } },
};

/**
 * The team's files. The stack `base` has the old resource in base.yaml, and the user is there or in app.yaml.
 * The stack `ground` has what both stand on.
 */
export class Repository {
  old: 'declared' | 'dropped' | 'delete step' = 'declared';
  /** The resource that the user's step names. Null: there is no such step. */
  target: Colour | null = null;
  protect: boolean | undefined;
  isUnready = false;
  hasBreaker = false;
  /** The results, as a person copies them from the console. */
  readonly copied: Record<Colour, string> = { blue: 'blue', green: 'green' };
  /** The user takes its value by a template. */
  readonly isWired: boolean;
  /** The new resource takes the old one's place in base.yaml. Otherwise `ground` has it from the start. */
  readonly #renames: boolean;
  readonly #world: SmallWorld;

  constructor(world: SmallWorld) {
    this.#world = world;
    this.isWired = seesResults(world) && (keepsOldStep(world) || !isUnedited(world));
    this.#renames = this.isWired && !keepsOldStep(world);
    this.protect = world.step === 'protected' ? true : undefined;
  }

  groundSteps(): Step[] {
    return [...(useOf(this.#world).ground ?? []), ...(this.#renames ? [] : this.#greenSteps())];
  }

  texts(): Record<string, string> {
    const { place } = this.#world;
    const isTogether = place === 'same-playbook';
    const result = this.#resultOf(this.old === 'declared' ? 'blue' : 'green');
    const outputs = place === 'needing-stack' && result !== null ? { outputs: { used: result } } : {};
    return {
      'infra.yaml': yamlOf({ exclusive: false, stacks: this.#stacks() }),
      'elsewhere.yaml': yamlOf({
        exclusive: false,
        stacks: { ground: { playbooks: ['ground.yaml'] }, app: { playbooks: ['app.yaml'] } },
      }),
      'ground.yaml': this.#playbook('ground', this.groundSteps()),
      'base.yaml': this.#playbook('base', [...this.#baseSteps(), ...(isTogether ? this.#userSteps() : [])], outputs),
      'app.yaml': this.#playbook('app', isTogether ? [] : this.#userSteps()),
    };
  }

  /** A playbook needs a step, so each has a filler that concerns no other resource. */
  #playbook(name: string, steps: readonly Step[], rest: object = {}): string {
    const [access, filler] = isYandex(this.#world)
      ? [YANDEX, yandex(`${name}-filler`, 'vpc.gateway')]
      : [GOOGLE, topic(`${name}_filler`, 'projects/tenant-fillers')];
    const defaults = { reconcile: 'enforce', ...access };
    return yamlOf({ apiVersion: 'infra/v1', metadata: { name }, defaults, workflow: [filler, ...steps], ...rest });
  }

  #stacks(): object {
    const { place } = this.#world;
    const base = { playbooks: place === 'other-playbook' ? ['base.yaml', 'app.yaml'] : ['base.yaml'] };
    if (isInOwnStack(this.#world) || place === 'unlisted-stack') return { base };
    return { base, app: { playbooks: ['app.yaml'], ...(place === 'needing-stack' && { needs: ['base'] }) } };
  }

  #greenSteps(): Step[] {
    const { beside, used } = useOf(this.#world);
    if (has(this.#world, 'bound') || has(this.#world, 'successor')) return [];
    return [...(beside?.('green') ?? []), ...used('green')];
  }

  #baseSteps(): Step[] {
    const { beside, used } = useOf(this.#world);
    const old = { declared: used('blue'), dropped: [], 'delete step': used('blue').map(deleteStepOf) }[this.old];
    const green = this.#renames && this.old !== 'declared' ? this.#greenSteps() : [];
    const steps = [...(beside?.('blue') ?? []), ...old, ...green];
    if (this.#world.way === 'authoritative') return withAuthority(steps);
    return this.hasBreaker ? [...steps, this.#breaker(steps)] : steps;
  }

  #breaker(earlier: readonly Step[]): Step {
    const awaitsUser = this.#world.place === 'same-playbook' && !this.isUnready;
    const depends_on = [...earlier.map(({ step }) => step), ...(awaitsUser ? [USER] : [])];
    return { ...yandex(BREAKER, 'vpc.network'), depends_on };
  }

  #userSteps(): Step[] {
    const { target, protect } = this;
    if (target === null || (target === 'blue' && has(this.#world, 'successor'))) return [];
    const step = useOf(this.#world).user(this.#valueOf(target));
    return [{ ...step, ...(protect !== undefined && { protect }), ...(this.isUnready && NEVER_READY) }];
  }

  #valueOf(colour: Colour): string {
    if (colour === 'blue' && has(this.#world, 'by hand')) return '';
    const result = this.#resultOf(colour);
    if (result === null) return this.copied[colour];
    return this.#world.place === 'needing-stack' ? '{{ needs.base.outputs.used }}' : result;
  }

  /** The template of the result in base.yaml, if the user takes it from there. */
  #resultOf(colour: Colour): string | null {
    const { result } = useOf(this.#world);
    const isTaken = colour === 'blue' ? this.isWired : this.#renames;
    return isTaken && result !== undefined ? `{{ steps.${colour}.resource.${result} }}` : null;
  }
}

function withAuthority(steps: readonly Step[]): Step[] {
  const isGrant = ({ action }: Step) => action === GRANT;
  return (steps.some(isGrant) ? steps : [...steps, NOBODY]).map((step) =>
    isGrant(step) ? { ...step, input: { ...step.input, authoritative: 'roles' } } : step,
  );
}

/** One line for each key and each step. */
export function yamlOf(document: object): string {
  const written = (value: unknown) =>
    Array.isArray(value) ? value.map((one) => `\n  - ${JSON.stringify(one)}`).join('') : ` ${JSON.stringify(value)}`;
  return Object.entries(document)
    .map(([key, value]) => `${key}:${written(value)}\n`)
    .join('');
}
