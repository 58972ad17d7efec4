// The package's entry point for programs. Whatever it exports is promised, and declared in dist/library.d.ts.
import type * as Promised from '@stateless-infra/infra';
import * as rows from '../eventlog/foreign/foreign-rows.ts';
import { InfraError as Failure } from './instance/infra-error.ts';
import { openInstance } from './instance.ts';
import { processSystem } from './system/system.ts';

export const openInfra: typeof Promised.openInfra = (options) => openInstance(processSystem(), options);

export const InfraError = Failure;

// NoETL's names. The commands read the same rows as a stream. The casts only drop `readonly` from a fact's lists.
export const extractFactsFromTierRecords =
  rows.extractFactsFromTierRecords as typeof Promised.extractFactsFromTierRecords;
export const extractFactsFromEventlog = rows.extractFactsFromEventlog as typeof Promised.extractFactsFromEventlog;
export const foldTierRecords: typeof Promised.foldTierRecords = rows.foldTierRecords;
