// The advice on a person's screen. JSON only tells which diagnostic stops the run: all words come from the text.
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { Keys, Screen } from './person-in-prod.ts';

export interface Advice {
  /** The address that it stands under. */
  readonly step: string;
  readonly urn: string | null;
  readonly detail: string;
  /** Without a diagnostic, these are the closing lines. */
  readonly hint: string;
  /** The remedies that the report ends with. */
  readonly closing: string;
}

/** A person reads the words on a wide screen, and copies from `shown`, a narrow one. */
export interface ShownAdvice extends Advice {
  readonly shown: string;
}

/** Text that the narrow screen must have in one piece. */
export function copied({ shown }: ShownAdvice, text: string): string {
  expect(shown, 'the narrow screen').toContain(text);
  return text;
}

const FOREBODING = ['CONFLICT', 'STILL_OWNED', 'NOT_PRUNED', 'FIXED_FIELD_UNKNOWN', 'KEY_STAYS', 'NO_PLAYBOOK'];
const DIAGNOSTIC = /^( *)(?:error|warning|note)\[(\w+)\]:(.*\n(?:\1 .*\n)*)/gm;
/** The steps after a plan's digest, but for the command that confirms it. */
const CLOSING = /^(?:Digest: |No digest: ).*\n((?:(?!To \w+ exactly).*\n)*)/m;
const CLOSING_HINT = /hint: (.*\n(?:(?!.*hint: ).*\n)*)/;

/** The advice for a step that is blocked or held, a plan that fails, or a write that won't happen. */
export function adviceOn(screen: Screen, wantedCode?: string): Advice | undefined {
  const { steps, diagnostics, stdout, stderr } = screen;
  const stopped = steps.filter(({ change, held }) => change === 'blocked' || held !== null);
  const all = [...steps.flatMap((step) => step.diagnostics), ...diagnostics];
  const warned = all.filter(({ code }) => FOREBODING.includes(code));
  const stopping = steps.length === 0 ? diagnostics : [...stopped.flatMap((step) => step.diagnostics), ...warned];
  const found =
    wantedCode === undefined
      ? stopping.find(({ code, severity, hint }) => severity !== 'note' && code !== 'ACTION_NEEDED' && hint !== null)
      : all.find(({ code }) => code === wantedCode);
  const closing = CLOSING.exec(stdout)?.[1] ?? '';
  if (found === undefined && stdout !== '') {
    const [held] = stopped;
    return held && { step: held.address, urn: held.urn, detail: '', hint: closing, closing };
  }
  const bodiesIn = (text: string) =>
    [...text.matchAll(DIAGNOSTIC)].flatMap(([, , code, body = '']) => (code === (found?.code ?? code) ? body : []));
  // A plan ends with the hint of its stopped step. stderr repeats a warning, but a terminal does not show that.
  const isAtEnd = closing !== '' && stopped.some((step) => step.diagnostics.some((one) => one === found));
  const bodies = bodiesIn(isAtEnd ? stdout : stdout + stderr);
  const inEntry = bodies.find((body) => body.includes('hint: '));
  const [, atEnd = closing] = CLOSING_HINT.exec(closing) ?? [];
  const [detail = '', hint] = inEntry?.split('hint: ') ?? (isAtEnd ? [bodies[0], atEnd] : []);
  if (hint === undefined) throw new Error(`The text has no hint of ${found?.code}:\n${stdout}${stderr}`);
  return { step: found?.address ?? '', urn: found?.urn ?? null, detail, hint, closing };
}

/** A report that advises in its own lines. */
export const wholeText = (text: string): Advice => ({ step: '', urn: null, detail: '', hint: text, closing: '' });

export const textOf = ({ detail, hint, closing }: Advice) => detail + hint + (closing === hint ? '' : closing);

export function commandsIn(text: string): readonly string[] {
  const commands =
    /\b(?:infra (?:forget|adopt|plan|import|unlock|recover)|yc [a-z](?=.* --folder-id)).*?(?=[`)]|, [a-z]+ | and then |$)/gm;
  return text.match(commands) ?? [];
}

/** The lines that the advice gives to paste: into a step, under the playbook's `workload`, and into prod's file. */
export function linesToPaste(advice: ShownAdvice, step: string): Record<'inStep' | 'workload' | 'own', Keys> {
  const places = /this (?:under \S+ )?in (?:the steps? (.+?) of )?(playbook|envs\/prod)\.yaml:\n((?: *\w+: .*\n)+)/g;
  const found = { inStep: {}, workload: {}, own: {} };
  for (const [, steps, file, lines = ''] of advice.hint.matchAll(places)) {
    if (steps?.split(', ').includes(step) === false) continue;
    const place = steps !== undefined ? 'inStep' : file === 'playbook' ? 'workload' : 'own';
    found[place] = { ...parse(copied(advice, lines)), ...found[place] };
  }
  return found;
}
