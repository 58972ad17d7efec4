// Asks the planner what the delete of each kind in the API tables loses, so that a new kind can't be forgotten.
import { expect, test } from 'vitest';
import { deleteLosesData } from '../../../src/plan/dangers/lost-data.ts';
import { GENERIC_KINDS, RESOURCES } from '../../../src/providers/google/actions.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { WITHOUT_DATA } from './support/kinds-without-data.ts';
import { KINDS_OF_RULED_APIS, namesIn } from './support/ruled-apis.ts';

/** The kinds that no table has, by reason. */
const WRITTEN_WITHOUT_DATA: Readonly<Record<string, string>> = {
  'Its delete only disables it.': 'secretmanager.secrets.versions',
  'Google deletes only an empty one.': 'folder',
  'It is access, a link or a setting.': `
    accesscontextmanager.accessPolicies.servicePerimeters.egressPolicies
    accesscontextmanager.accessPolicies.servicePerimeters.ingressPolicies
    accesscontextmanager.accessPolicies.servicePerimeters.resources auditConfigs bigquery.datasets.authorizations
    billing-link binding compute.projects.metadata service serviceIdentities servicenetworking.services.connections
    sharedVpcHosts sharedVpcServiceProjects`,
};

const RETAINING = { messageRetentionDuration: '86400s' };

const DELETABLE = KINDS_OF_RULED_APIS.filter(({ api }) => api.collections().some((one) => one.delete !== undefined));

test('the delete of each kind is a loss of data, or has a reason for being none', () => {
  const types = new Set([...DELETABLE, ...RESOURCES].map(({ type }) => type));
  const without = [...types].filter((type) => !deleteLosesData(googleCatalogue, type, RETAINING));
  const excused = [
    ...Object.values(WITHOUT_DATA).flatMap((text) => namesIn(text, '.')),
    ...Object.values(WRITTEN_WITHOUT_DATA).flatMap((text) => text.trim().split(/\s+/)),
  ];
  expect(without.sort()).toEqual(excused.sort());
});

test('each kind with unprotected data can be deleted, and has no protection', () => {
  const losing = GENERIC_KINDS.refinements.flatMap(({ kind, loses }) => (loses ? kind : []));
  const wrong = losing.filter((type) => {
    const { protectedByDefault, holdsData } = googleCatalogue.traitsOf(type);
    const isDataStore = holdsData || googleCatalogue.deletion.dataStateOf(type, RETAINING).holdsData;
    return protectedByDefault || isDataStore || !DELETABLE.some((kind) => kind === GENERIC_KINDS.named(type));
  });
  expect(wrong).toEqual([]);
});
