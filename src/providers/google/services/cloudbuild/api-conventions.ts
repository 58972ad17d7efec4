import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  nameForms: { main: 'locations/global/', other: '', collections: ['builds', 'githubEnterpriseConfigs', 'triggers'] },
  generatedLabels: /^(commit-sha|gcb-(build-id|trigger-(id|region)))$/,
};
