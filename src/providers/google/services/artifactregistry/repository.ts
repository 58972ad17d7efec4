import { refine } from '../../generic/model/refine.ts';

const UPSTREAMS = ['apt', 'common', 'docker', 'maven', 'npm', 'python', 'yum'];

export const refinement = refine('artifactregistry.repositories', {
  noun: 'artifact repository',
  knownInDepth: true,
  example: { project: 'acme-ci', location: 'europe', name: 'images', format: 'DOCKER' },
  name: 'projects/{project}/locations/{location}/repositories/{name}',
  // Of a remote repository's upstream only the credentials can change.
  fixed: [
    'format',
    'mode',
    'kmsKeyName',
    'mavenConfig',
    ...UPSTREAMS.map((name) => `remoteRepositoryConfig.${name}Repository`),
  ],
  sets: ['virtualRepositoryConfig.upstreamPolicies'],
  deletes: 'all its packages and images',
});
