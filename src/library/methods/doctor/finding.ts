import { advice, hintOf } from '../../../core/command-hints.ts';
import { type Diagnostic, detailOf } from '../../../core/diagnostics.ts';
import type { Check } from '../../../core/documents/reports.ts';

export interface Finding extends Check {
  readonly why?: Diagnostic;
}

export const ok = (name: string, detail: string): Finding => ({ name, status: 'ok', detail });
export const skipped = (name: string, detail: string): Finding => ({ name, status: 'skipped', detail });

export function failed(name: string, why: Diagnostic): Finding {
  const hint = hintOf(why);
  const detail = advice`${why.code}: ${detailOf(why)}${hint === null ? '' : advice` (${hint})`}`;
  return { name, status: 'fail', detail, why: { ...why, severity: 'error' } };
}

export function warned(name: string, why: Diagnostic): Finding {
  return { ...failed(name, why), status: 'warn', why: { ...why, severity: 'warning' } };
}
