// The playbooks of a live run. Every resource has the run's name in its own, so none can be one that the project has.

/** @typedef {{ name: string, project: string, region: string, endpoint?: string }} Run */

/** The README's service. `reports` is a second database, for the prune. */
export const FIRST = { greeting: 'hello', databases: ['app', 'reports'] };
export const EDITED = { ...FIRST, greeting: 'hello again' };
export const PRUNED = { ...EDITED, databases: ['app'] };

/** Resource Manager tells the project's number and the caller's permissions, and Service Usage the enabled APIs. */
export const APIS = [
  'cloudresourcemanager',
  'compute',
  'iam',
  'run',
  'secretmanager',
  'servicenetworking',
  'serviceusage',
  'sqladmin',
];
/** Holds the token for an emulator's `--endpoint`, which never gets the caller's login. */
export const TOKEN_VARIABLE = 'INFRA_LIVE_TOKEN';

const subnetOf = ({ name, project, region }) => `projects/${project}/regions/${region}/subnetworks/${name}`;

/**
 * @param {Run} run
 * @param {typeof FIRST} version
 */
export function service(run, { greeting, databases }) {
  const { name, project, region } = run;
  const common = { project, region, name };
  const network = '{{ steps.network.outputs.network }}';
  return playbook(run, name, [
    { step: 'network', use: 'infra/network', with: common },
    {
      step: 'db',
      use: 'infra/postgres',
      protect: false,
      with: { ...common, network, databases, deletion_protection: false },
    },
    {
      step: 'app',
      use: 'infra/run-service',
      with: {
        ...common,
        image: 'us-docker.pkg.dev/cloudrun/container/hello',
        subnet: subnetOf(run),
        database: '{{ steps.db.outputs.connection }}',
        env: { GREETING: greeting },
      },
    },
  ]);
}

/**
 * Somebody else's change to the run's subnet, for `drift` to find.
 * @param {Run} run
 */
export function outsideChange(run) {
  const input = { name: subnetOf(run), privateIpGoogleAccess: false };
  return playbook(run, `${run.name}-outside`, [{ step: 'subnet', action: 'google.compute.subnetworks.ensure', input }]);
}

function playbook({ endpoint }, stack, workflow) {
  const access =
    endpoint === undefined
      ? { auth: { type: 'gcp_adc' } }
      : { endpoint, auth: { type: 'bearer', token_env: TOKEN_VARIABLE } };
  const defaults = { stack, reconcile: 'enforce', ...access };
  return `${JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: stack }, defaults, workflow }, null, 2)}\n`;
}
