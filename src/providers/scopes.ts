import { failure } from '../core/diagnostics.ts';
import type { Owned } from '../core/log/fold.ts';
import type { GuardSpec, Step } from '../core/steps/step.ts';
import type { JsonObject } from '../core/values/value.ts';

/** How a user names a cloud's scopes: the organisations, folders or projects that a command searches. */
export interface Scopes {
  /** Whether a value of `--from` can only be a scope of this cloud. */
  recognises(written: string): boolean;
  /** The scope of `inventory` and `import`. Throws DiagnosticError (USAGE) unless exactly one is named. */
  toSearch(flags: ScopeFlags, settings: JsonObject | null, steps: readonly Step[]): string;
  /** The scope on which `doctor` tests permissions, if any is known. Throws DiagnosticError (USAGE). */
  toDiagnose(flags: ScopeFlags, settings: JsonObject | null, guard: GuardSpec | null): string | null;
  /** The `settings` with which a provider reads the scope. */
  settingsFor(scope: string, settings: JsonObject | null): JsonObject | null;
  /** Where `import` looks for the one resource that the user has named. */
  locate(resource: string): { readonly name: string; readonly scope: string | null; readonly kinds: readonly string[] };
  /** The project or folder that an owned resource is in. Undefined if its fact does not tell. */
  homeOf(owned: Owned): string | undefined;
  /** An import of a scope has steps for its grants. */
  readonly importsGrants: boolean;
}

interface ScopeFlags {
  readonly provider: string | null;
  readonly from: string | null;
  readonly folder: string | null;
}

export const twoScopes = () => failure('USAGE', '--from and --folder name two scopes; give one of them.');
export const missingScope = (hint: string) => failure('USAGE', 'A scope is missing.', hint);
