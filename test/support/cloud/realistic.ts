import { parseDocument, visit } from 'yaml';
import {
  type GoogleEmulator,
  type GoogleEmulatorOptions,
  startGoogleEmulator,
} from '../../../src/emulator/google/server.ts';
import { FakeClock } from '../fake-clock.ts';
import { closeAfterwards } from '../opened.ts';
import { infraInside } from '../program/cli-host.ts';
import { copyFixture, playbooksOfFixture } from './fixtures.ts';
import { Cloud, SEED } from './google.ts';
import { UNFOLDED } from './playbooks.ts';

/** A fresh organisation on the realistic emulator. Commands run in this process, on the emulator's fake clock. */
export async function openRealisticCloud(options: GoogleEmulatorOptions = {}): Promise<RealisticCloud> {
  const clock = new FakeClock();
  const emulator = await startGoogleEmulator({
    ...options,
    clock: clock.forEmulator,
    knobs: { realistic: true, ...options.knobs },
    seed: { ...SEED, ...options.seed },
  });
  return closeAfterwards(new RealisticCloud(emulator, clock));
}

export class RealisticCloud extends Cloud {
  readonly clock: FakeClock;

  constructor(emulator: GoogleEmulator, clock: FakeClock) {
    super(emulator, (argv, options) => infraInside(argv, { ...options, now: clock.now, timing: clock.timing }));
    this.clock = clock;
  }

  override async close(): Promise<void> {
    await super.close();
    this.clock.close();
  }

  /** Copies a folder of `fixtures/playbooks`, and points its playbooks at this cloud. Nothing else of it changes. */
  useFixture(name: string): void {
    copyFixture(name, this.folder);
    for (const file of playbooksOfFixture(name)) this.#pointHere(file);
  }

  #pointHere(file: string): void {
    const playbook = parseDocument(this.readText(file));
    visit(playbook, { Pair: (_, { key }) => (String(key) === 'auth' ? visit.REMOVE : undefined) });
    if (!playbook.has('defaults')) playbook.set('defaults', playbook.createNode({}));
    for (const key of ['endpoint', 'auth']) playbook.setIn(['defaults', key], this.defaults[key]);
    this.writeText(file, playbook.toString(UNFOLDED));
  }
}
