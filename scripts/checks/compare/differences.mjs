import { diffArrays } from 'diff';

const LONGEST_VALUE = 200;

/** `changed` has a line for each value that differs. `added` has the keys that only `now` has in a document of ours. */
export function differences(then, now, ignored) {
  const changed = [];
  const added = new Set();
  const report = (keys, text) => changed.push(`${keys.join('.')}: ${text}`);

  function compare(before, after, keys) {
    if (ignored.includes(keys.at(-1))) return;
    if (keys.length === 2 && ['reads', 'writes'].includes(keys[1])) compareRequests(before, after, keys);
    else if (keys.length === 3 && keys[1] === 'printed') compareLines(before, after, keys);
    else if (areAlike(before, after)) compareMembers(before, after, keys);
    else if (before === undefined && isOutputKey(keys)) added.add(keys.at(-1));
    else if (before !== after) report(keys, `${short(before)} → ${short(after)}`);
  }

  function compareMembers(before, after, keys) {
    for (const key of Object.keys({ ...before, ...after })) {
      const name = Array.isArray(before) ? `[${before[key]?.address ?? key}]` : key;
      compare(before[key], after[key], [...keys, name]);
    }
  }

  function compareLines(before, after, keys) {
    for (const part of diffArrays(before.split('\n'), after.split('\n')))
      if (part.added || part.removed) for (const line of part.value) report(keys, `${part.added ? '+' : '-'} ${line}`);
  }

  // The order of independent steps is not promised.
  function compareRequests(before, after, keys) {
    const extra = [...after];
    for (const request of before) {
      const index = extra.indexOf(request);
      if (index < 0) report(keys, `no longer ${short(request)}`);
      else extra.splice(index, 1);
    }
    for (const request of extra) report(keys, `now also ${short(request)}`);
  }

  compare(then, now, []);
  return { changed, added };
}

function areAlike(before, after) {
  const isContainer = (value) => typeof value === 'object' && value !== null;
  return isContainer(before) && isContainer(after) && Array.isArray(before) === Array.isArray(after);
}

/** A key of the printed document, of its summary, or of one of its steps, entries and diagnostics. */
function isOutputKey([, part, ...keys]) {
  if (part !== 'output' || keys.at(-1).startsWith('[')) return false;
  const isOfElement = keys.at(-2)?.startsWith('[') && (keys.length === 3 || keys.at(-3) === 'diagnostics');
  return keys.length === 1 || keys.at(-2) === 'summary' || isOfElement;
}

function short(value) {
  const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? '(none)');
  return text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}...` : text;
}
