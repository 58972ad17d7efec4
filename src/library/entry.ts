// The package's entry point for programs. Whatever it exports is promised, and declared in dist/library.d.ts.
import type * as Promised from '@stateless-infra/infra';
import { InfraError as Failure } from './instance/infra-error.ts';
import { openInstance } from './instance.ts';
import { processSystem } from './system/system.ts';

export const openInfra: typeof Promised.openInfra = (options) => openInstance(processSystem(), options);

export const InfraError = Failure;
