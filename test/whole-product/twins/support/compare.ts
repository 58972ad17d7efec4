// Plays a twin beside the record of its original.
import { expect } from 'vitest';
import { onceWeakly } from '../../../../src/core/values/value.ts';
import { laterStages, type Stage } from './edits.ts';
import { Life, type Played } from './life.ts';
import { LIMITS } from './limits.ts';
import type { Original } from './originals.ts';
import { type Reference, type Route, referencesOf, twinOf } from './routes.ts';
import { sitesOf } from './sites.ts';

export interface Outcome {
  /** The references with which the twin has lived its original's life. */
  readonly references: number;
  /** The name of the limit, for each reference that had to be left out. */
  readonly exceptions: readonly string[];
}

/** The exit code of an apply that leaves a step held. */
const HELD = 2;

const recordOf = onceWeakly(async (original: Original) => {
  const life = await Life.open(original);
  const played: Played[] = [];
  const play = async (stage: Stage) => {
    for await (const one of life.play(stage)) {
      // Twins that fail alike would prove nothing. A removal may be held, though.
      const allowed = stage.verb === 'destroy' || stage.flags?.includes('--prune') ? [0, HELD] : [0];
      expect(allowed, `The original fails in ${one.command}:\n${messagesOf(one)}`).toContain(one.report.code);
      played.push(one);
    }
  };
  const create: Stage = { name: 'the create', sources: original, verb: 'apply' };
  await play(create);
  const applied = { steps: played.at(-1)?.report.steps ?? [], moduleOutputs: await life.moduleOutputs(original) };
  const sites = await sitesOf(original, applied);
  const later = await laterStages(original, sites);
  for (const stage of later) await play(stage);
  return { applied, sites, stages: [create, ...later], played };
});

/** Fails at the first difference that no limit excuses. An excused reference is written out, and the twin starts anew. */
export async function compareTwin(original: Original, route: Route): Promise<Outcome> {
  const { sites, applied } = await recordOf(original);
  let references = await referencesOf(route, sites, original, applied);
  const exceptions: string[] = [];
  while (references.length > 0) {
    const found = await firstDifference(original, references);
    if (found === undefined) break;
    const difference = { route, command: found.played.command, lines: found.more };
    const limitOf = (one: Reference) => Object.entries(LIMITS).find(([, limit]) => limit.excuses(one, difference))?.[0];
    // One reference of a step may be enough to explain its difference.
    const excused = new Map(
      references
        .filter(limitOf)
        .reverse()
        .map((one) => [one.address, one]),
    );
    if (excused.size === 0) throw new Error(describe(found, references));
    for (const one of excused.values()) exceptions.push(limitOf(one) ?? '');
    references = references.filter((one) => excused.get(one.address) !== one);
  }
  return { references: references.length, exceptions };
}

interface Found {
  readonly played: Played;
  readonly more: readonly string[];
  readonly fewer: readonly string[];
}

async function firstDifference(original: Original, references: readonly Reference[]): Promise<Found | undefined> {
  const record = await recordOf(original);
  const life = await Life.open(original);
  for (const stage of record.stages)
    for await (const played of life.play({ ...stage, sources: twinOf(stage.sources, references) })) {
      const { lines = [], order = [] } = record.played.find(({ command }) => command === played.command) ?? {};
      const more = without(played.lines, lines);
      const fewer = [
        ...without(lines, played.lines),
        ...(played.report.code === 0 ? without(order, played.order) : []),
      ];
      if (more.length + fewer.length > 0) return { played, more, fewer };
    }
  return undefined;
}

/** A line that is there twice counts twice. */
function without(lines: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const line of others) left.set(line, (left.get(line) ?? 0) + 1);
  return lines.filter((line) => (left.set(line, (left.get(line) ?? 0) - 1).get(line) ?? 0) < 0);
}

function describe({ played, more, fewer }: Found, references: readonly Reference[]): string {
  const few = (lines: readonly string[]) =>
    lines.length > 12 ? [...lines.slice(0, 12), `and ${lines.length - 12} more`] : lines;
  return [
    `The twin differs in ${played.command}.`,
    ...few(more).map((line) => `  only the twin: ${line}`),
    ...few(fewer).map((line) => `  only the original: ${line}`),
    messagesOf(played, more),
    ...references.map(({ address, keys, text }) => `  reference: ${address} ${keys.join('.')}: ${text}`),
  ].join('\n');
}

function messagesOf({ report, lines: all }: Played, lines = all): string {
  return [report, ...report.steps]
    .flatMap(({ diagnostics }) => diagnostics)
    .filter(({ code }) => lines.some((line) => line.endsWith(` says ${code}`)))
    .slice(0, 6)
    .map(({ address, code, detail }) => `  message: ${address} ${code}: ${detail}`)
    .join('\n');
}
