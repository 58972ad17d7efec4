import type { Dice } from '../dice.ts';
import type { Trouble, Weather } from '../world/scheduler.ts';
import type { CloudRequest } from '../world/things.ts';

const WRITE_TROUBLES: Readonly<Record<Trouble, number>> = {
  refused: 3,
  unavailable: 2,
  busy: 4,
  'operation fails': 2,
  'operation half fails': 2,
  late: 1,
  lost: 4,
  dropped: 2,
  'kill before': 3,
  'kill after': 4,
};
const READ_TROUBLES: readonly Trouble[] = ['refused', 'unavailable', 'late', 'dropped', 'kill before'];

/** `race`: while the latest write is on its way. `read`: before a read is served. */
type Moment = 'wait' | 'race' | 'read';

/** Lets somebody act in the console. */
export type Meddler = (moment: Moment, latestWrite: string) => void;

/** The troubles of one command. */
export class Storm implements Weather {
  readonly killsAtEnd: boolean;
  readonly #dice: Dice;
  readonly #tell: (line: string) => void;
  readonly #meddle: Meddler;
  readonly #writeChance: number;
  readonly #readChance: number;
  #actsLeft: number;
  #latestWrite = '';
  /** Somebody else is at work on a resource, and edits it during the next wait. */
  isBusy = false;

  constructor(dice: Dice, tell: (line: string) => void, meddle: Meddler) {
    this.#dice = dice;
    this.#tell = tell;
    this.#meddle = meddle;
    this.#writeChance = dice.pick([0, 0.15, 0.4]);
    this.#readChance = dice.pick([0, 0, 0, 0.04]);
    this.#actsLeft = dice.pick([0, 1, 2, 4]);
    this.killsAtEnd = dice.chance(0.06);
  }

  troubleOf({ isWrite, text }: CloudRequest<unknown>): Trouble | undefined {
    const dice = this.#dice;
    if (isWrite) this.#latestWrite = text;
    if (isWrite && this.#actsLeft > 0 && dice.chance(0.25)) this.#act('race');
    if (!isWrite && this.#actsLeft > 1 && dice.chance(0.08)) this.#act('read');
    if (!dice.chance(isWrite ? this.#writeChance : this.#readChance)) return undefined;
    const trouble = isWrite ? dice.weighted(WRITE_TROUBLES) : dice.pick(READ_TROUBLES);
    this.isBusy ||= trouble === 'busy';
    this.#tell(`${trouble}: ${text.slice(0, 110)}`);
    return trouble;
  }

  onWait(): void {
    const isDue = this.isBusy || (this.#actsLeft > 0 && this.#dice.chance(0.4));
    if (!isDue) return;
    this.isBusy = false;
    this.#act('wait');
  }

  #act(moment: Moment): void {
    this.#actsLeft -= 1;
    this.#meddle(moment, this.#latestWrite);
  }
}
