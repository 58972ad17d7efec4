import { googleCatalogue } from '../../../../src/providers/google/catalogue.ts';

export const kindsOf = (type: string, before: object, after: object) =>
  googleCatalogue.dangersOf(type, { name: 'x', ...before }, { name: 'x', ...after }).map(({ kind }) => kind);
