import type { Dice } from '../dice.ts';
import { GoogleCloud } from './google.ts';
import type { Cloud, CloudRequest, Exchange, Handle, Thing, Things } from './things.ts';
import { YandexCloud } from './yandex.ts';

const START = Date.parse('2030-01-01T00:00:00Z');

/** A write that is still on its way, although its sender has given up or died. */
interface Straggler {
  readonly request: CloudRequest<unknown>;
  readonly sent: Exchange;
  readonly landsAt: number;
}

/** Both clouds, their one clock, and all that happened to them. */
export class World {
  now = START;
  /** Set while a write of `infra` is on its way. */
  isRace = false;
  readonly google = new GoogleCloud(() => this.now);
  readonly yandex: YandexCloud;
  readonly exchanges: Exchange[] = [];
  stragglers: Straggler[] = [];
  /** Told of each new map of things, while the clouds are still in that state. */
  onChange: ((things: Things) => void) | undefined;
  #seen: { readonly google: unknown; readonly yandex: unknown; readonly things: Map<string, Handle> } | undefined;

  /** The dice choose how slow the fake `yc` is, and how it spells its answers. */
  constructor(dice: Dice) {
    this.yandex = new YandexCloud({
      dialect: dice.pick(['0.x', '1.x']),
      version: '1.40.0',
      operationPolls: 1 + dice.below(3),
      freshOperationMissing: dice.chance(0.2),
      emptyList: dice.pick(['[]', 'null']),
      reverseRules: dice.chance(0.5),
      services: { partLists: dice.pick(['array', 'object']), strictGrants: dice.chance(0.5) },
    });
  }

  /** The same map until something changes. */
  things(): ReadonlyMap<string, Handle> {
    const [google, yandex] = [this.google.handles(), this.yandex.handles()];
    if (this.#seen?.google !== google || this.#seen.yandex !== yandex) {
      this.#seen = { google, yandex, things: new Map([...google, ...yandex].map((thing) => [thing.key, thing])) };
      this.onChange?.(this.#seen.things);
    }
    return this.#seen.things;
  }

  inProgress(): string[] {
    return [...this.google.inProgress(), ...this.yandex.inProgress()];
  }

  cloudOf({ key }: Thing): Cloud {
    return this.yandex.handles().some((thing) => thing.key === key) ? this.yandex : this.google;
  }

  /** Records an act of somebody in the console. */
  byHand(request: string, act: () => void): void {
    const { isRace } = this;
    const before: Things = this.things();
    act();
    const after = this.things();
    this.exchanges.push({
      by: 'console',
      at: this.now,
      request,
      isWrite: true,
      fate: 'answered',
      answer: '',
      isRace,
      before,
      after,
      inProgress: this.inProgress(),
    });
  }

  /** Lets time pass. Each straggler that is due lands at its own time. */
  passTo(time: number): void {
    const due = this.stragglers.filter(({ landsAt }) => landsAt <= time).sort((a, b) => a.landsAt - b.landsAt);
    this.stragglers = this.stragglers.filter((one) => !due.includes(one));
    for (const { request, sent, landsAt } of due) {
      this.now = Math.max(this.now, landsAt);
      const before = this.things();
      request.serve();
      this.exchanges.push({
        ...sent,
        by: 'late',
        sent,
        at: this.now,
        before,
        after: this.things(),
        inProgress: this.inProgress(),
      });
    }
    this.now = Math.max(this.now, time);
  }

  /** Makes `Date` follow this clock: the fake `yc` stamps its resources by it. Returns the undo. */
  takeOverDate(): () => void {
    const real = Date;
    const now = () => this.now;
    globalThis.Date = new Proxy(real, {
      construct: (target, given) => Reflect.construct(target, given.length === 0 ? [now()] : given),
      get: (target, key) => (key === 'now' ? now : Reflect.get(target, key)),
    });
    return () => {
      globalThis.Date = real;
    };
  }
}
