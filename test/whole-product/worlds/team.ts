import type { Resource } from '../judge/resource.ts';
import { LOCATION } from '../simulation/kinds/google-kind.ts';
import { valueAt } from '../simulation/values.ts';
import type { Trouble } from '../simulation/world/scheduler.ts';
import { BREAKER, Repository } from './repository.ts';
import {
  createsUser,
  destroysUser,
  has,
  isInOwnStack,
  isLeftOut,
  isUnedited,
  isYandex,
  keepsOldStep,
  type SmallWorld,
  sharesRun,
  useOf,
} from './table.ts';
import { type Command, diagnosticsOf, type Terminal } from './terminal.ts';
import { type Colour, RUN_API, USER } from './uses.ts';

const BASE = ['--stack', 'base'];
const BASE_ALONE = ['base.yaml', ...BASE];
/** Another repository's configuration, with the same log. */
const ELSEWHERE = ['--config', 'elsewhere.yaml'];
const ROLLBACK = ['recover', ...BASE_ALONE, '--rollback'];
const CLEAN_UP = 'clean-up.yaml';
/** After this time, Google knows a new API, account or grant everywhere. */
export const SETTLING_MS = 600_000;

/** Savepoints, by the files and commands that led to them. Many worlds start alike. */
export type SetUps = Map<string, ReturnType<Terminal['savepoint']>>;

/** What the people of one world edit and type. */
export class Team {
  readonly #world: SmallWorld;
  readonly #terminal: Terminal;
  readonly #repository: Repository;
  readonly #setUps: SetUps;
  #history = '';
  #isMended = false;

  constructor(world: SmallWorld, terminal: Terminal, setUps: SetUps) {
    this.#world = world;
    this.#terminal = terminal;
    this.#setUps = setUps;
    this.#repository = new Repository(world);
    terminal.isWanted = (one) => isUser(one) && this.#wantsUser();
  }

  /** The resources that the world's sort of use gives this colour, whether or not they still exist. */
  resourcesOf(colour: Colour): Resource[] {
    const { known } = this.#terminal;
    const hasColour = ({ key, kind, words, account }: Resource) => {
      if (kind === 'api') return words[0] === RUN_API && this.#isInProject(key);
      if (kind === 'billing') return this.#isInProject(key);
      return !key.includes('deleted:') && [key, words, known.get(account ?? '')?.words].join().includes(colour);
    };
    const all = [...known.values()];
    return useOf(this.#world).removes.flatMap((kind) => all.filter((one) => one.kind === kind && hasColour(one)));
  }

  #isInProject(key: string): boolean {
    return key.startsWith(`${this.#project().name} `);
  }

  #project() {
    const [project] = Object.values(this.#terminal.clouds.google.state.projects);
    if (project === undefined) throw new Error('the emulator has no project');
    return project;
  }

  /** Builds the old resource and its user. */
  async setUp(): Promise<void> {
    const [world, repository] = [this.#world, this.#repository];
    useOf(world).strip?.(this.#project());
    if (repository.groundSteps().length > 0) await this.#given([...ELSEWHERE, '--stack', 'ground']);
    this.#copyResult('green');
    if (createsUser(world)) return;
    if (world.way === 'rollback') await this.#interruptRun();
    else await this.#given(BASE_ALONE);
    this.#copyResult('blue');
    repository.target = 'blue';
    await this.#given(this.#userScope());
    if (has(world, 'by hand')) this.#setAccountByHand();
  }

  async #given(scope: readonly string[]): Promise<void> {
    this.#history += JSON.stringify([this.#save(), scope]);
    const restore = this.#setUps.get(this.#history);
    if (restore !== undefined) return restore(this.#terminal);
    const run = await this.#terminal.carryOut(['plan', ...scope]);
    if (run.exitCode !== 0) throw new Error(`the set-up exits ${run.exitCode}: ${diagnosticsOf(run)[0]?.detail}`);
    this.#terminal.clouds.now += SETTLING_MS;
    this.#setUps.set(this.#history, this.#terminal.savepoint());
  }

  #copyResult(colour: Colour): void {
    const { result } = useOf(this.#world);
    const [resource] = this.resourcesOf(colour);
    if (result === undefined || resource === undefined) return;
    // A Yandex resource's last name is its address, or else its id.
    const value = isYandex(this.#world)
      ? resource.names.at(-1)
      : valueAt(this.#terminal.clouds.google.state.resources[resource.key], result);
    this.#repository.copied[colour] = String(value);
    if (has(this.#world, 'opaque')) this.#terminal.aliases.set(resource.key, String(value));
  }

  #setAccountByHand(): void {
    const { clouds, story } = this.#terminal;
    const { input } = useOf(this.#world).user(this.#repository.copied.blue);
    story.push(`# Somebody lets ${USER} run as ${this.#repository.copied.blue}.`);
    clouds.google.send({
      method: 'PATCH',
      url: `https://run.googleapis.com/v2/${LOCATION}/services/${USER}`,
      body: input,
    });
    clouds.now += SETTLING_MS;
    this.#terminal.look();
  }

  async #interruptRun(): Promise<void> {
    this.#repository.hasBreaker = true;
    this.#save();
    this.#terminal.troubleOf = (write) => (write.includes(BREAKER) ? 'lost' : undefined);
    await this.#terminal.carryOut(['plan', ...BASE_ALONE]);
    // The fake `yc` draws its ids, so no other world has this history.
    this.#history += this.resourcesOf('blue')[0]?.key;
  }

  /** Edits the playbooks and starts the trouble. A user that the removing run can't apply gets its own run first. */
  async edit(): Promise<void> {
    const [world, repository] = [this.#world, this.#repository];
    this.#terminal.troubleOf = (write) => this.#troubleOf(write);
    repository.isUnready = world.step === 'unready';
    if (!keepsOldStep(world)) repository.old = 'dropped';
    if (createsUser(world)) {
      repository.target = 'blue';
      repository.hasBreaker = true;
    } else if (!isUnedited(world) && !destroysUser(world)) {
      this.#moveUser();
      if (!sharesRun(world) && world.step !== 'unselected') await this.#applyUser();
    }
    if (world.way === 'delete-step') repository.old = 'delete step';
    this.#save();
  }

  #troubleOf(write: string): Trouble | undefined {
    if (write.includes(BREAKER) && createsUser(this.#world)) return 'rejected';
    const words = [...this.#terminal.known.values()].find(isUser)?.words ?? [USER];
    if (!words.some((word) => write.includes(word))) return undefined;
    const { step } = this.#world;
    if (step === 'failing' || step === 'failed-earlier') return isYandex(this.#world) ? 'rejected' : 'refused';
    return step === 'crashing' ? 'operation half fails' : undefined;
  }

  #moveUser(): void {
    this.#repository.target = has(this.#world, 'bound') ? null : 'green';
  }

  #wantsUser(): boolean {
    const isToGo = destroysUser(this.#world) && (this.#isMended || !isLeftOut(this.#world));
    return this.#repository.protect === true || (this.#repository.target !== null && !isToGo);
  }

  /** Applies the user's step and what it needs, and removes nothing else. */
  async #applyUser(): Promise<void> {
    const { target, isWired, old } = this.#repository;
    this.#save();
    const needsNewOutput = this.#world.place === 'needing-stack' && isWired && old !== 'declared' && target !== null;
    if (needsNewOutput) await this.#terminal.carryOut(['plan', ...BASE, ...this.#withoutDeleteSteps()]);
    const only = target === null ? ['--prune', '--target', this.#userAddress()] : [];
    await this.#terminal.carryOut(['plan', ...this.#userScope(), ...only]);
  }

  #withoutDeleteSteps(): string[] {
    const steps = this.#repository.old === 'delete step' ? useOf(this.#world).used('blue') : [];
    return steps.flatMap(({ step }) => ['--exclude', step]);
  }

  /** The address of a pruned resource is its URN. */
  #userAddress(): string {
    const { action, input } = useOf(this.#world).user('blue');
    if (this.#repository.target !== null) return USER;
    return action.replace(/^google\.(\w+)\.(.+)\.ensure$/, `google:$1:$2:${input?.['name']}`);
  }

  /** Removes the old resource in the world's way. */
  async remove(): Promise<Command> {
    const [world, terminal] = [this.#world, this.#terminal];
    const scope = this.#removalScope();
    const prunesUser = has(world, 'bound') && this.#repository.target === null ? ['--prune'] : [];
    switch (world.way) {
      case 'destroy':
        return await terminal.carryOut(['destroy', ...(destroysUser(world) ? scope : BASE_ALONE)]);
      case 'prune':
        return await terminal.carryOut(['plan', ...scope, '--prune']);
      case 'clean-up':
        return await this.#cleanUp();
      case 'delete-step':
        return await terminal.carryOut(['plan', ...scope, ...prunesUser]);
      case 'replacement': {
        const address = scope.includes('--all') ? 'base:blue' : 'blue';
        return await terminal.carryOut(['plan', ...scope, ...prunesUser, '--replace', address]);
      }
      case 'authoritative':
        return await terminal.carryOut(['plan', ...scope, ...(has(world, 'revocation') ? [] : ['--prune'])]);
      case 'rollback':
        // What a rollback has kept is the stack's like any other resource.
        if (this.#isMended) return await terminal.carryOut(['plan', ...scope, '--prune']);
        return await (createsUser(world) ? terminal.carryOut(['plan', ...scope]) : terminal.type(ROLLBACK));
    }
  }

  async #cleanUp(): Promise<Command> {
    const terminal = this.#terminal;
    const sparesUser = this.#leavesUserOut() && this.#repository.target === null && isInOwnStack(this.#world);
    const spared = sparesUser ? ['--exclude', this.#userAddress()] : [];
    terminal.removeFile(CLEAN_UP);
    const listed = await terminal.type(['orphans', ...BASE, ...spared, '--plan-destroy', CLEAN_UP]);
    return terminal.hasFile(CLEAN_UP) ? await terminal.carryOut(['plan', CLEAN_UP, ...BASE]) : listed;
  }

  #leavesUserOut(): boolean {
    return isLeftOut(this.#world) && !this.#isMended;
  }

  #removalScope(): string[] {
    if (!this.#leavesUserOut()) return isInOwnStack(this.#world) ? BASE : ['--all'];
    return this.#world.place === 'same-playbook' ? [...BASE, '--exclude', this.#userAddress()] : BASE_ALONE;
  }

  #userScope(): string[] {
    const { place } = this.#world;
    if (isInOwnStack(this.#world)) return place === 'same-playbook' ? BASE : ['app.yaml', ...BASE];
    return [...(place === 'unlisted-stack' ? ELSEWHERE : []), '--stack', 'app'];
  }

  /** The work that no command can do: the team mends the broken step, releases the user or moves it, and applies that. */
  async mend(): Promise<void> {
    const [world, repository, terminal] = [this.#world, this.#repository, this.#terminal];
    terminal.story.push('# The team mends the step, and ends the use.');
    terminal.troubleOf = () => undefined;
    this.#isMended = true;
    repository.isUnready = false;
    repository.hasBreaker = false;
    if (world.way === 'rollback') repository.old = 'dropped';
    // Once a confirmed plan has disabled its API, nobody can delete the user without enabling that for a while.
    const lacksApi = this.#project().services[RUN_API]?.state === 'DISABLED';
    if (lacksApi) this.#setApiByHand('ENABLED');
    await this.#endUse();
    if (lacksApi) this.#setApiByHand('DISABLED');
  }

  async #endUse(): Promise<void> {
    const world = this.#world;
    if (this.#repository.protect && (destroysUser(world) || has(world, 'bound'))) await this.#releaseUser();
    if (destroysUser(world)) return;
    this.#moveUser();
    await this.#applyUser();
  }

  #setApiByHand(state: 'ENABLED' | 'DISABLED'): void {
    this.#terminal.story.push(`# Somebody sets ${RUN_API} to ${state}.`);
    this.#project().services[RUN_API] = { state };
    this.#terminal.look();
  }

  async #releaseUser(): Promise<void> {
    this.#repository.protect = false;
    this.#save();
    await this.#terminal.carryOut(['plan', ...this.#userScope(), '--target', USER]);
  }

  /** The commands that show whether anything is left to do. */
  lastReviews(): string[][] {
    const world = this.#world;
    const ofUser = ['plan', ...this.#userScope(), '--prune'];
    if (destroysUser(world)) return [['destroy', ...this.#removalScope()]];
    if (world.way === 'destroy') return [['destroy', ...BASE_ALONE], ofUser];
    return [['plan', ...this.#removalScope(), '--prune'], ...(world.place === 'unlisted-stack' ? [ofUser] : [])];
  }

  #save(): Record<string, string> {
    const texts = this.#repository.texts();
    this.#terminal.save(texts);
    return texts;
  }
}

function isUser({ words }: Resource): boolean {
  return words[0] === USER;
}
