import type { Diagnostic } from '../../core/diagnostics.ts';
import type { Coverage, Difference, EngineEvent, StreamEvent } from '../../core/documents/events.ts';
import type { HumanOptions } from '../../views/human/style.ts';
import type { Detail, View } from '../../views/model/view.ts';
import type { ExitCode } from '../exit-codes.ts';

export type ViewOf = (detail: Detail) => View;

/** A verb's result. `human` is for one that is a text in itself, such as a playbook. NDJSON is written as events. */
export type Renderers = { json(): object } & ({ readonly view: ViewOf } | { human(options: HumanOptions): string });

export type Diagnosed = { readonly diagnostics: readonly Diagnostic[]; readonly steps?: readonly Diagnosed[] };

/** Takes all that a verb has to say. The command line prints it, and the library hands it to the calling program. */
export interface Reporter {
  /** Whether anybody reads whole events. */
  readonly isStreaming: boolean;
  /** Remarks for a person who watches the run. */
  readonly log: { note(text: string): void };
  /** An event that also shows as progress. */
  emit(event: EngineEvent): void;
  stream(event: StreamEvent): void;
  /** A warning that can't wait for the result. */
  warnNow(diagnostic: Diagnostic): void;
  /** Shows a plan before a question. */
  preview(view: ViewOf): void;
  result(report: Diagnosed, renderers: Renderers): Promise<void>;
  /** Takes the place of a result. Returns the exit code of the reasons. */
  failure(reasons: readonly Diagnostic[], differences?: readonly Difference[] | null): Promise<ExitCode>;
}

/** Streams a summary that has the length of each list. */
export function streamCounts(
  output: Reporter,
  lists: Readonly<Record<string, readonly unknown[]>>,
  coverage: Coverage = {},
): void {
  const counts = Object.entries(lists).map(([key, { length }]) => [key, length]);
  output.stream({ type: 'summary', summary: Object.fromEntries(counts), ...coverage });
}
