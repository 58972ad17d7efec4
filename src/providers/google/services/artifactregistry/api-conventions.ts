import type { Conventions } from '../../tables/conventions.ts';

const FORMATS = ['docker', 'go', 'maven', 'npm', 'python'];

export const conventions: Conventions = {
  keepsNames: true,
  otherNames: [
    [
      /^projects\/([^/]+)\/locations\/([^/]+)\/repositories\/([^/]+)$/,
      ...FORMATS.map((one) => `$2-${one}.pkg.dev/$1/$3`),
    ],
  ],
};
