import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  nameForms: { main: '', other: 'locations/global/', collections: ['managedZones', 'policies', 'responsePolicies'] },
};
