// The reverse of `short-references.ts`: writes a full reference short, where completing it gives the same back.

import type { Spelled } from '../../../../core/steps/catalogue.ts';
import type { WrittenInput } from '../../../../core/steps/common-keys.ts';
import {
  eachLeaf,
  fieldKeys,
  type Keys,
  mapLeaves,
  memberAt,
  withoutPositions,
  withValue,
} from '../../../../core/value-paths.ts';
import { type Json, omit, textAt } from '../../../../core/values/value.ts';
import { projectOf, relativeName } from '../../tables/names.ts';
import type { ApiKind } from '../model/collections.ts';
import { referenceAt } from '../model/references.ts';
import { completeInput } from './complete.ts';

/** The id of a name or link, and then its collection and id. None for any other text. */
export function shortSpellings(text: string): readonly string[] {
  const name = relativeName(text);
  if (!/^(?:projects|zones|regions|global)\/\S+\/[^/\s]+$/.test(name)) return [];
  return [1, 2].map((length) => name.split('/').slice(-length).join('/'));
}

/** Compute reads a reference without a project in the project of `own`, the name of the resource that has it. */
export function withProject(text: string, own: string): string {
  return /^(?:zones|regions|global)\//.test(text) ? `projects/${projectOf(own)}/${text}` : text;
}

/** `value` is for the field at `path`, as plans print it. A field that the step writes in full by choice stays so. */
export function withShortReferences(kind: ApiKind, step: WrittenInput, path: string, value: Json): Spelled {
  const isCompleted = (field: Keys) => referenceAt(kind.rules.references, field.join('.'))?.bareId === 'completed';
  const shortOf = (field: Keys, text: string): Spelled | undefined =>
    shortSpellings(text).flatMap((written) => {
      const input = withValue(omit(step.input, field.slice(0, 1)), field, written);
      const completed = completeInput(kind, 'ensure', { ...step, input }).input;
      const plain = (name: string) => withProject(relativeName(name), textAt(completed, 'name'));
      const declared = memberAt(completed, field);
      return typeof declared === 'string' && plain(declared) === plain(text) ? { written, declared } : [];
    })[0];
  const prefersFull = (field: Keys) => {
    const written: string[] = [];
    eachLeaf(step.input, (leaf, keys) => {
      if (typeof leaf === 'string' && fieldKeys(keys).join() === field.join()) written.push(leaf);
    });
    return written.every((text) => shortSpellings(text).length > 0) && written.some((text) => shortOf(field, text));
  };
  const outer = withoutPositions(path).split('.');
  const inForm = (form: keyof Spelled) =>
    mapLeaves(value, (leaf, keys) => {
      const field = [...outer, ...fieldKeys(keys)];
      if (typeof leaf !== 'string' || !isCompleted(field) || prefersFull(field)) return leaf;
      return shortOf(field, leaf)?.[form] ?? leaf;
    }) as Json;
  return { written: inForm('written'), declared: inForm('declared') };
}
