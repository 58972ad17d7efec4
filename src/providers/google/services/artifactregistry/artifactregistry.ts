import { textAt } from '../../../../core/values/value.ts';
import { protects } from '../../../kit/dangers.ts';
import { ZERO } from '../../definition/field-facts.ts';
import { maskingMembersOf } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { CLEANUP_DANGERS } from './cleanup.ts';

export const service = describeService('artifactregistry', {
  product: 'Artifact Registry',
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['repositories'] },
  referredTo: {
    byText: [
      [
        /^([a-z\d-]+)-[a-z]+\.pkg\.dev\/([^/]+)\/([^/]+)/,
        '//artifactregistry.googleapis.com/projects/$2/locations/$1/repositories/$3',
      ],
    ],
  },
  fields: { 'dockerConfig mavenConfig': { absent: ZERO }, mode: { absent: 'STANDARD_REPOSITORY' } },
});

const UPSTREAMS = ['apt', 'common', 'docker', 'maven', 'npm', 'python', 'yum'];

const CREDENTIALS = 'remoteRepositoryConfig.upstreamCredentials';

export const refinement = [
  refine('artifactregistry.repositories', {
    noun: 'artifact repository',
    summary: '{format}, {sizeBytes:gb} GB',
    traits: { isOpenedByGrant: true },
    // A repository with the name of a Container Registry host serves that host's images.
    addresses: (live) => {
      const [, project, host] = /^projects\/([^/]+)\/.*\/((?:\w+\.)?gcr\.io)$/.exec(textAt(live, 'name')) ?? [];
      return host ? `${host}/${project}` : '';
    },
    example: { project: 'acme-ci', location: 'europe', name: 'images', format: 'DOCKER' },
    requests: { complete: { update: maskingMembersOf(CREDENTIALS) } },
    changes: {
      knownInDepth: true,
      // Of a remote repository's upstream only the credentials can change.
      changeable: [CREDENTIALS],
      fixed: [
        'format',
        'mode',
        'kmsKeyName',
        'mavenConfig',
        ...UPSTREAMS.map((name) => `remoteRepositoryConfig.${name}Repository`),
      ],
    },
    lists: { sets: ['virtualRepositoryConfig.upstreamPolicies'] },
    deletion: { alsoDeletes: 'all its packages and images', holdsData: true, storesFiles: true },
    dangers: {
      cleanupPolicies: CLEANUP_DANGERS,
      cleanupPolicyDryRun: protects(),
      'dockerConfig.immutableTags': protects(),
      'platformLogsConfig.loggingState': protects('ENABLED'),
    },
    replacement: { contents: ['packages'], needs: ['format'] },
  }),
  refine('artifactregistry.repositories.packages', { deletion: { holdsData: true } }),
  refine('artifactregistry.repositories.files', { loses: 'its content' }),
  refine('artifactregistry.repositories.packages.versions', { loses: 'its files' }),
];
