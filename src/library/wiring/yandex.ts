import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { VOCABULARIES } from '../../core/cloud-names.ts';
import { once, textAt } from '../../core/values/value.ts';
import { readRecorder } from '../../playbook/files/read-recorder.ts';
import { ConcurrencyLimit } from '../../providers/kit/concurrency-limit.ts';
import { KeyedMutex } from '../../providers/kit/keyed-mutex.ts';
import type { OpenedProvider, ProviderRequest } from '../../providers/lifecycle-provider.ts';
import type { OpenYandexRequest } from '../../providers/yandex/open-provider.ts';
import type { CopyPlace } from '../../providers/yandex/private-copy.ts';
import type { ResolvedExecutable } from '../../providers/yandex/yc/executable.ts';
import type { EmulatedYc } from '../emulators/yc.ts';
import { claimOf, removeLeftCopies } from '../system/leftover-temp-files.ts';
import { allowedFoldersOf } from '../workspace/allowed-folders.ts';
import { type CloudContext, type CloudDefinition, modeOf, OFFLINE, type OpenedCloud, openOnce } from './cloud.ts';

export const yandex: CloudDefinition = {
  vocabulary: VOCABULARIES.yandex,
  catalogue: async () => (await import('../../providers/yandex/catalogue.ts')).yandexCatalogue,
  open: yandexCloud,
  pipelineSignIn: async (request) =>
    (await import('../../providers/yandex/pipeline/job-sign-in.ts')).signInJob(request),
  scopes: async () => (await import('../../providers/yandex/watching/scopes.ts')).yandexScopes,
  policies: async () => (await import('../../providers/yandex/policies.ts')).yandexPolicies,
  prices: async () => (await import('../../providers/yandex/prices/catalogue.ts')).yandexPrices,
  hierarchy: async () => (await import('../../providers/yandex/locate-in-hierarchy.ts')).locateYandex,
  pipelineAccess: {
    homeKey: 'folder_id',
    lists: { grants: 'the roles, by folder and identity' },
    derivation: async () => (await import('../../providers/yandex/pipeline/pipeline-access.ts')).deriveAccess,
  },
  pipelineJobs: {
    logUrl: (bucket) => `s3://${bucket}/infra`,
    variables: () => ({}),
    signIn: (identity, { repositoryId }) => ({
      'identity-provider': `yandex:infra-${repositoryId}`,
      // Yandex chooses the ids. Without the variable, the job still starts, and says how to set it.
      'service-account': `\${{ fromJSON(vars.INFRA_ACCOUNTS || '{}').${identity} }}`,
    }),
    tools: ['yc'],
    checksBranch: false,
    hasPreflight: false,
    refusals: {
      gitlab:
        "Yandex admits only exact subjects, and a merge request's subject has the name of its branch. So the plan job could not sign in.",
      previews:
        'A preview runs unreviewed code, so it needs a folder and a log of its own, which the bootstrap does not create.',
    },
  },
  descriptions: {
    explain: async (name) => (await import('../../providers/yandex/describe/explain.ts')).explainYandex(name),
    commonKinds: async () => [(await yandex.descriptions.explain('yandex', null)).facts['kinds']].flat().map(String),
    hasOwnInputs: true,
    actionTables: async () => (await import('../../providers/yandex/describe/action-tables.ts')).yandexActionTables,
    schema: async () => (await import('../../providers/yandex/describe/json-schema.ts')).yandexSchema(),
  },
  terraform: {
    dictionary: async () => (await import('../../providers/yandex/terraform/explain.ts')).yandexDictionary,
    translator: async (request) =>
      (await import('../../providers/yandex/terraform/translator.ts')).yandexTranslator(request),
    authorityFor: ({ auth, settings }, resources, folder) => {
      const id = folder ?? resources.map(({ values }) => textAt(values, 'folder_id')).find(Boolean) ?? '';
      return { auth, endpoint: null, settings: { ...settings, folder_id: id } };
    },
    records: async (states) => (await import('../../providers/yandex/terraform/records.ts')).yandexRecords(states),
    needsAllStates: true,
    claims: async (state) => (await import('../../providers/yandex/terraform/claims.ts')).yandexClaims(state),
    importTargets: async () => (await import('../../providers/yandex/terraform/import-targets.ts')).importTargetOf,
  },
};

/** Each read is a process, and a search asks all folders together. */
const READS_AT_ONCE = 32;

/** The fake accepts any profile. */
const EMULATOR_AUTH = { type: 'yc_profile', credential: null, scopes: [], token: null, tokenEnv: null };

/** Yandex Cloud through `yc`: one provider for each distinct auth and settings, one executable for all of them. */
function yandexCloud(context: CloudContext): OpenedCloud {
  const { call, workspace, readOnly, signal } = context;
  const { offline, emulator } = modeOf(context);
  const { tape } = call;
  const load = () => import('../../providers/yandex/open-provider.ts');
  let emulated: Promise<EmulatedYc> | undefined;
  const executable = once<Promise<ResolvedExecutable>, void>(async () => {
    // A replay runs no command.
    if (tape?.isReplay) return { kind: 'found', path: '' };
    if (!emulator) return findYc(context);
    emulated = (await import('../emulators/yc.ts')).installEmulatedYc(context);
    return { kind: 'found', path: (await emulated).path };
  });
  const jobToken = emulator ? undefined : call.host.jobTokens?.yc;
  const program = { executable, environment: call.host.env, jobToken, runnerOf: call.host.runnerOf, signal };
  const mutex = new KeyedMutex();
  const allReads = new ConcurrencyLimit(() => READS_AT_ONCE);
  const requestOf = ({ auth, settings = null }: ProviderRequest): OpenYandexRequest => ({
    ...program,
    auth: emulator || tape?.isReplay ? EMULATOR_AUTH : auth,
    settings,
    credentials: workspace.config.credentials,
    files: copyPlace(context),
    readOnly,
    fence: context.fence,
    tape,
    sleep: call.host.timing?.sleep,
    mutex,
    allReads,
  });
  const opened = new Map<string, Promise<OpenedProvider>>();
  return {
    open: (request) =>
      openOnce(opened, [request.auth, request.settings], async () =>
        offline ? OFFLINE : (await load()).openYandex(requestOf(request)),
      ),
    openOn: async (_scopeId, request) => (offline ? OFFLINE : (await load()).openYandexReader(requestOf(request))),
    diagnose: async (probe) =>
      (await import('../../providers/yandex/doctor.ts')).diagnoseYandex(probe, requestOf(probe.request)),
    checkLocally: async (declaration) => {
      const { machineFileProblems } = await import('../../providers/yandex/machine/machine-files.ts');
      const { fileProblems } = await import('../../providers/yandex/local-files.ts');
      // An untrusted playbook must not learn which files the caller has.
      const place = call.flags.untrusted ? null : copyPlace(context);
      return [
        ...(await machineFileProblems({ declaration, desired: declaration.desired }, place)),
        ...(await fileProblems(declaration, place)),
      ];
    },
    close: async () => (await emulated)?.close(),
  };
}

async function findYc({ call, workspace, playbooks }: CloudContext): Promise<ResolvedExecutable> {
  const { resolveExecutable } = await import('./yandex-executable.ts');
  const { cwd, env } = call.host;
  // Anyone may have put a `yc` beside a playbook or its infra.yaml.
  const files = playbooks.flatMap(({ fullSource, config }) => [
    ...fullSource.files.map((file) => file.fullPath),
    config.file,
  ]);
  const untrusted = [...new Set([...files, workspace.config.file].filter((file) => file !== null).map(dirname))];
  return resolveExecutable({ given: call.flags.yc ?? (env['INFRA_YC'] || null), path: env['PATH'], cwd, untrusted });
}

function copyPlace({ call: { host, flags, providersFiles }, workspace, playbooks }: CloudContext): CopyPlace {
  const folders = () => playbooks[0]?.fullSource.files.map(({ fullPath }) => dirname(fullPath)) ?? [];
  return {
    folder: folders()[0] ?? null,
    folderOf: (address) => {
      const [loaded] = playbooks;
      const index = loaded?.playbook.parts?.findIndex(({ steps }) => steps.some((step) => step.address === address));
      const module = loaded?.playbook.steps.find((step) => step.address === address)?.module;
      return module?.folder ?? folders()[index ?? 0] ?? null;
    },
    allowed: allowedFoldersOf({ host, flags }, workspace.config),
    uid: host.uid,
    onRead: (path, bytes, mode) => {
      providersFiles?.add(path);
      readRecorder.getStore()?.read(path, bytes, mode);
    },
    tempFolder: tmpdir(),
    claim: () => claimOf(host),
    sweep: () => removeLeftCopies(host),
  };
}
