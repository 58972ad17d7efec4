import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = { keepsNames: true };
