import type { Plugin } from 'rolldown';

export const rawImports: Plugin;
