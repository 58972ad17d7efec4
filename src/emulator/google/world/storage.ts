import type { EmulatorSeed } from '../options.ts';
import type { Answer, HttpRequest } from '../wire/http.ts';
import { applyRoots, applySeed, resetToSeed } from './seed.ts';
import { StateFile, StateFileError } from './state-file.ts';
import type { World } from './world.ts';

interface Storage {
  /** Loads the newest state, handles one request and saves its changes. */
  exchange(request: HttpRequest, handle: () => Answer): Answer;
  close(): void;
}

export function keepInMemory(world: World, seed: EmulatorSeed): Storage {
  applySeed(world, seed);
  return { exchange: (_request, handle) => handle(), close: () => undefined };
}

export function keepInFile(world: World, seed: EmulatorSeed, path: string): Storage {
  const file = new StateFile(path);

  /** Without a file, starts from the seed and returns false. */
  function load(): boolean {
    world.unsaved = null;
    const state = file.read();
    if (state === 'missing') resetToSeed(world, seed);
    else if (state !== 'unchanged') world.state = state;
    return state !== 'missing';
  }

  function transact<T>(change: () => T): T {
    return file.locked(() => {
      load();
      const result = change();
      if (world.unsaved !== null) file.save(world.state, world.unsaved);
      return result;
    });
  }

  transact(() => applyRoots(world, seed));
  return {
    exchange(request, handle) {
      if (request.method === 'GET' && !request.path.includes('/operations/')) {
        load();
        const answer = handle();
        if (world.unsaved === null) return answer;
        // The read counted down a simulated lag: repeat it under the lock.
        file.forget();
      }
      return transact(handle);
    },

    /** Leaves the file as one JSON document. */
    close() {
      try {
        if (file.hasAppended) file.locked(() => load() && file.save(world.state, 'all'));
      } catch (error) {
        // Every change is saved already, so a file that can't be compacted loses nothing.
        if (!(error instanceof StateFileError)) throw error;
      }
    },
  };
}
