import type { GoogleJob } from './jobs.mjs';

export const SEED: GoogleJob['seed'];
export const JOBS: Readonly<
  Record<
    'steps' | 'stacks' | 'chain' | 'members' | 'grants' | 'records' | 'objects',
    (cwd: string, origin: string, size: number) => string | Promise<string>
  >
>;
