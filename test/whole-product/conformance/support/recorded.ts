import { readFileSync } from 'node:fs';
import type { JsonObject } from '../../../../src/core/values/value.ts';

export interface Exchange {
  /** `absent` and `gone` are the reads before the create and after the delete; `own` is a method such as `setLabels`. */
  readonly role: 'absent' | 'create' | 'poll' | 'get' | 'update' | 'own' | 'delete' | 'gone';
  readonly method: string;
  readonly url: string;
  readonly body?: JsonObject;
  readonly status: number;
  readonly answer?: JsonObject;
}

/** The life of one resource. */
export interface Sample {
  readonly from: string;
  readonly tier: 'cassette' | 'likely' | 'unknown';
  readonly collection: string;
  readonly trace: readonly Exchange[];
}

export interface RecordedKind {
  readonly kind: string;
  readonly samples: readonly Sample[];
}

/** Reads a kind's file, with a valid value in place of each of the recorder's placeholders. */
export function readKind(path: string): RecordedKind {
  return JSON.parse(
    readFileSync(path, 'utf8').replace(
      /(?:\$\{|%24%7B)(\w+)(?:\}|%7D)/g,
      (_, name: string) => VALUES[name] ?? name.toLowerCase(),
    ),
  );
}

const VALUES: Readonly<Record<string, string>> = {
  projectId: 'example-project',
  projectNumber: '123456789012',
  organizationID: '1000',
  folderID: '2000',
};
