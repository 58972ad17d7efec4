import { OF_FUNCTIONS, OF_PARENT, type Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = {
  madeBy: ({ name }) => {
    if (name.endsWith('/repositories/gcf-artifacts')) return OF_FUNCTIONS;
    return /\/repositories\/[^/]+\/(dockerImages|\w*[pP]ackages|mavenArtifacts)\//.test(name) ? OF_PARENT : null;
  },
};
