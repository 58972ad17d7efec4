import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  nameForms: { main: 'locations/*/', other: 'zones/*/', collections: ['clusters'], lacksUpdates: true },
};
