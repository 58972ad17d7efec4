import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = { generatedLabels: /^(commit-sha|gcb-(build-id|trigger-(id|region)))$/ };
