import { onTestFinished } from 'vitest';
import { CLOUD_NAMES, VOCABULARIES } from '../../../src/core/cloud-names.ts';
import { failure } from '../../../src/core/diagnostics.ts';
import type { CloudDefinition } from '../../../src/library/wiring/cloud.ts';
import { CLOUDS } from '../../../src/library/wiring/registry.ts';
import { identityOf } from '../../../src/providers/doctor.ts';
import { PROVIDER } from './actions.ts';
import { memoryCatalogue } from './catalogue.ts';
import type { MemoryPool } from './provider.ts';

function unsupported(): never {
  throw failure('UNSUPPORTED', 'The in-memory cloud has no inventory, policies, manual or Terraform provider.');
}

const NO_INVENTORY = {
  kinds: [],
  listResources: unsupported,
  getResource: unsupported,
  discoverInventory: unsupported,
  draftSteps: unsupported,
  translateLive: unsupported,
};

function definitionOf(pool: MemoryPool): CloudDefinition {
  return {
    vocabulary: {
      title: 'Memory',
      login: { type: 'mem_login', summary: 'the test', detail: 'the running test' },
      otherAuthTypes: [],
      ownKeys: [],
    },
    catalogue: async () => memoryCatalogue,
    open: () => ({
      open: (request) => pool.open(request),
      async openOn(_scope, request) {
        const opened = await pool.open(request);
        return opened.kind === 'open' ? { ...opened, provider: Object.assign(opened.provider, NO_INVENTORY) } : opened;
      },
      checkLocally: async () => [],
      async diagnose({ request }) {
        const opened = await this.openOn('', request);
        return opened.kind === 'open' ? [await identityOf(PROVIDER, opened.provider)] : [];
      },
      close: () => pool.close(),
    }),
    pipelineSignIn: null,
    scopes: async () => ({
      recognises: () => false,
      toSearch: unsupported,
      toDiagnose: () => null,
      settingsFor: (_scope, settings) => settings,
      locate: unsupported,
      homeOf: () => undefined,
      importsGrants: false,
    }),
    policies: unsupported,
    prices: async () => null,
    hierarchy: async () => () => () => [],
    pipelineAccess: null,
    pipelineJobs: {
      logUrl: (bucket) => `s3://${bucket}/infra`,
      variables: () => ({}),
      signIn: (identity, { home }) => ({ 'identity-provider': home, 'service-account': identity }),
      tools: [],
      checksBranch: true,
      hasPreflight: false,
      refusals: {},
    },
    descriptions: {
      explain: unsupported,
      commonKinds: async () => [],
      hasOwnInputs: false,
      actionTables: async () => ({ ownNames: () => [], grantOn: () => 'this cloud has no grants' }),
      schema: unsupported,
    },
    terraform: {
      dictionary: unsupported,
      translator: unsupported,
      authorityFor: (given) => given,
      records: unsupported,
      needsAllStates: false,
      claims: unsupported,
      importTargets: async () => () => null,
    },
  };
}

/** Adds the in-memory cloud to the registry until the test ends. The product has no way to do that. */
export async function registerMemoryCloud(pool: MemoryPool): Promise<void> {
  // The loader words its hints when it is imported, and later test files share that module.
  await import('../../../src/playbook/load.ts');
  const definition = definitionOf(pool);
  const names = CLOUD_NAMES as string[];
  names.push(PROVIDER);
  Reflect.set(VOCABULARIES, PROVIDER, definition.vocabulary);
  Reflect.set(CLOUDS, PROVIDER, definition);
  onTestFinished(() => {
    names.pop();
    Reflect.deleteProperty(VOCABULARIES, PROVIDER);
    Reflect.deleteProperty(CLOUDS, PROVIDER);
  });
}
