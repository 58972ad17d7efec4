// What the raw read of a resource says of its step's edits.

import { isStandingDanger } from '../../core/changes/baseline.ts';
import { type DangerKind, dangersBetween } from '../../core/changes/dangers.ts';
import { isModifier } from '../../core/changes/differences.ts';
import { type EditEvidence, Finder, isZero } from '../../core/changes/edit-evidence.ts';
import type { InputEdit } from '../../core/changes/edits-since-apply.ts';
import { reportFilter } from '../../core/secrets/report-filter.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import type { Declaration, PresentObservation } from '../../core/steps/action-spec.ts';
import type { OwnershipCatalogue } from '../../core/steps/catalogue.ts';
import { type Keys, memberAt, withValue } from '../../core/value-paths.ts';
import { holdsHidden, isHidden } from '../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals, objectOf } from '../../core/values/value.ts';

export interface ReadOfStep {
  readonly declaration: Declaration;
  readonly catalogue: OwnershipCatalogue;
  readonly live: PresentObservation;
}

export class ReadEvidence {
  readonly raw: EditEvidence;
  readonly #read: ReadOfStep;
  readonly #declared: JsonObject;
  readonly #finder: Finder;

  /** `declared` are the values that the edits lead to. */
  constructor(read: ReadOfStep, declared: JsonObject) {
    this.raw = read.live.evidence?.() ?? { live: read.live.actual };
    this.#read = read;
    this.#declared = declared;
    this.#finder = new Finder(declared, this.raw);
  }

  isReturned(keys: Keys): boolean {
    return this.raw.isReturned?.(keys) ?? Object.hasOwn(this.raw.live, keys[0] ?? '');
  }

  /** Whether the read has the new value or its effect. A removed value must be gone, or be what a new resource gets. */
  shows(edit: InputEdit): boolean {
    const { keys, after } = edit;
    if (this.raw.showsEffect?.(edit)) return true;
    if (!this.isReturned(keys)) return false;
    if (after !== null) return this.#finder.hasNewValue(this.raw.live, edit);
    const staying = this.#stayingValue(edit);
    if (staying === undefined || this.#isDefault(keys, staying)) return true;
    if (Array.isArray(edit.before)) return !this.#finder.keepsRemovedElement(this.raw.live, edit);
    return !isHidden(edit.before) && !this.#finder.has(keys, edit.before, staying) && this.dangerOf(edit) === null;
  }

  /** The danger of the value that stays in the edit's place, such as a public ACL. */
  dangerOf(edit: InputEdit): DangerKind | null {
    const staying = this.#stayingValue(edit);
    if (staying === undefined) return null;
    const { catalogue, declaration } = this.#read;
    const sides = [this.#declared, withValue(this.#declared, edit.keys, staying)] as const;
    return dangersBetween(catalogue, declaration.action.resourceType, sides).find(isStandingDanger)?.kind ?? null;
  }

  remedyFor({ keys: [field = ''] }: InputEdit): string | undefined {
    return this.#read.live.unsentFields?.[field]?.remedy;
  }

  /** The live value in the edit's place, if any report may show it. */
  shownValue({ keys, field, before }: InputEdit): Json | undefined {
    const { catalogue, declaration, live } = this.#read;
    const models = [memberAt(this.#declared, keys), before];
    if (!this.isReturned(keys) || isModifier(field)) return undefined;
    const { concealed = { ...objectOf(live.undeclared?.(this.#declared).live), ...live.change.before } } = this.raw;
    const found = this.#finder.find(this.raw.live, keys);
    if (found == null || !jsonEquals(found, this.#finder.find(concealed, keys))) return undefined;
    const filter = reportFilter(catalogue, declaration.action.resourceType, this.#declared);
    const shown = filter.value(hideLike(found, isHidden(before) ? models.slice(0, 1) : models), field);
    return holdsHidden(shown) || !jsonEquals(shown, found) ? undefined : shown;
  }

  /** The value that the cloud has in the edit's place. If no read shows it, that is the former one. */
  #stayingValue({ keys, before }: InputEdit): Json | undefined {
    if (!this.isReturned(keys)) return before ?? undefined;
    const found = this.#finder.find(this.raw.live, keys);
    if (found != null) return found;
    // Some APIs omit a zero.
    const hasHolder = isJsonObject(this.#finder.find(this.raw.live, keys.slice(0, -1)));
    return before !== null && hasHolder && isZero(before) && this.#finder.has(keys, before, undefined)
      ? before
      : undefined;
  }

  /** Without a known default, `0`, `false` and empty count as one. So does an object with nothing but defaults. */
  #isDefault(keys: Keys, value: Json): boolean {
    const known = this.raw.isDefault?.(keys, value);
    if (known !== undefined || !isJsonObject(value)) return known ?? isZero(value);
    return Object.entries(value).every(([key, member]) => this.#isDefault([...keys, key], member));
  }
}
