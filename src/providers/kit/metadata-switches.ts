import { gainsKey } from '../../core/secrets/ssh-key-lists.ts';
import { holdsHidden } from '../../core/values/redaction-marks.ts';
import { type Json, objectOf, textAt } from '../../core/values/value.ts';
import { widening } from './access-widening.ts';
import type { DangerRule } from './dangers.ts';

// The dangers of metadata items that turn something on or off.

type State = 'TRUE' | 'FALSE' | null;

/** Null if the item is not set, or its value is hidden. The last item of that key counts. */
export function switchIn(items: readonly Json[], name: string): State {
  const { value = null } = items.map(objectOf).findLast(({ key }) => key === name) ?? {};
  if (value === null || holdsHidden(value)) return null;
  return /^\s*(true|y|yes|1)\s*$/i.test(String(value)) ? 'TRUE' : 'FALSE';
}

function switching(name: string, describe: (had: State, has: State) => string | false) {
  const find: DangerRule['find'] = (_, before, after) => {
    const [had = null, has = null] = [before, after].map((side) =>
      switchIn(
        side.map(({ value }) => value),
        name,
      ),
    );
    const text = had !== has && describe(had, has);
    return text === false ? [] : [`${name} ${text}`];
  };
  return { switches: [name], find };
}

/** The item lets people in while it is on. */
export function opensIfOn(name: string): DangerRule {
  const rule = switching(name, (_, has) => has === 'TRUE' && 'is turned on');
  return { kind: 'public-access', needsBothSides: false, ...rule };
}

/** The item protects while it is on. One that is newly set to off overrides the project's. */
export function protectsIfOn(name: string): DangerRule {
  const rule = switching(name, (had, has) => (had === 'TRUE' || has === 'FALSE') && 'is turned off');
  return { kind: 'protection-off', needsBothSides: true, ...rule };
}

/** Each line of the item is a key that lets somebody log in. A hidden value can't be compared. */
export function admitsKeys(name: string): DangerRule {
  const listIn = (items: readonly Json[]) =>
    textAt(items.map(objectOf).findLast(({ key }) => key === name) ?? {}, 'value');
  return widening(
    (_, had, has) => (gainsKey(listIn(had), listIn(has)) ? [`${name} has a new key`] : []),
    'public-access',
  );
}
