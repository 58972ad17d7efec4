import type { Host } from '../request.ts';

export const SERVICE_NETWORKING: Host = { operations: 'cud' };
