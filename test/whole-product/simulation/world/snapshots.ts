import { snapshotOf } from '../../judge/judge.ts';
import type { Snapshot } from '../../judge/resource.ts';
import type { Things } from './things.ts';
import type { World } from './world.ts';

/** From now on, keeps the judge's view of each state of the world. Returns the way to look one up. */
export function keepSnapshots(world: World): (things: Things) => Snapshot {
  const snapshots = new WeakMap<Things, Snapshot>();
  let latest: Snapshot | undefined;
  world.onChange = (things) => {
    latest = snapshotOf(world.google.state, world.yandex.state, latest);
    snapshots.set(things, latest);
  };
  return (things) => {
    const snapshot = snapshots.get(things);
    if (snapshot === undefined) throw new RangeError('these things are older than the first snapshot');
    return snapshot;
  };
}
