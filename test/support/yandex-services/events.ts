import { FOLDER } from '../cloud/yandex.ts';
import { EVERYTHING, edited, only, type Steps, SUBNET } from './steps.ts';

export const QUEUE = `yrn:yc:ymq:ru-central1:${FOLDER}:jobs`;
const ACCOUNT = { service_account_dependency: 'account' };
const LOG_GROUP = '{{ steps.logs.resource.id }}';

/** A trigger of each type, an API gateway, and the log options of all that has them. */
export const EVENTS: Steps = edited(
  {
    ...only(EVERYTHING, 'net', 'account', 'logs', 'function', 'nightly', 'api'),
    container: ['serverless.container', { name: 'app', image: 'cr.yandex/x/app:1' }],
    invoker: ['iam.grant', { role: 'functions.functionInvoker', ...ACCOUNT, function_dependency: 'function' }],
    viewer: ['iam.grant', { role: 'api-gateway.viewer', ...ACCOUNT, api_gateway_dependency: 'api' }],
    writer: ['iam.grant', { role: 'logging.writer', ...ACCOUNT, log_group_dependency: 'logs' }],
    uploads: [
      'serverless.trigger',
      {
        ...{
          name: 'uploads',
          type: 'object_storage',
          bucket_id: 'acme.files',
          events: ['update-object', 'create-object'],
        },
        ...{ prefix: 'in/', suffix: '.png', container_dependency: 'container', container_path: '/resize', ...ACCOUNT },
        retry_settings: { retry_attempts: 2 },
      },
    ],
    jobs: [
      'serverless.trigger',
      {
        ...{ name: 'jobs', type: 'message_queue', queue_id: QUEUE, queue_service_account_dependency: 'account' },
        ...{
          batch_size: 5,
          batch_cutoff_seconds: 0,
          function_dependency: 'function',
          function_tag: 'stable',
          ...ACCOUNT,
        },
      },
    ],
    errors: [
      'serverless.trigger',
      {
        ...{ name: 'errors', type: 'logging', log_group_dependency: 'logs', levels: ['fatal', 'ERROR'] },
        ...{ resource_types: ['serverless.container'], function_dependency: 'function', ...ACCOUNT },
      },
    ],
  },
  {
    function: { package_bucket_name: 'code', log_options: { log_group_id: LOG_GROUP, min_level: 'warn' } },
    container: { log_options: { folder_id: FOLDER } },
    nightly: {
      payload: 'all',
      dead_letter_queue: { queue_id: `${QUEUE}-dead`, service_account_id: '{{ steps.account.resource.id }}' },
    },
    api: { variables: { stage: 'test', limit: 5 }, network_dependency: 'net', log_options: { disabled: true } },
  },
);

export const EVENTS_EDITS = {
  logs: { data_stream: '/ru-central1/b1g1/etn1/logs' },
  function: { log_options: {} },
  container: { log_options: { disabled: true } },
  nightly: { payload: '', retry_settings: { retry_attempts: 5, interval_seconds: 60 } },
  api: { variables: { stage: 'prod' }, execution_timeout_seconds: 30, log_options: { min_level: 'ERROR' } },
  uploads: { name: 'images', events: ['delete-object'], suffix: '', retry_settings: { retry_attempts: 3 } },
  jobs: { queue_id: `${QUEUE}-2`, batch_size: 10, batch_cutoff_seconds: 20, function_tag: '$latest' },
  errors: { levels: ['WARN'], resource_ids: ['app'], stream_names: ['out'] },
};

/** The policies of a Kubernetes cluster and its nodes. */
export const POLICIES: Steps = edited(
  {
    ...only(EVERYTHING, 'net', 'account', 'editor', 'logs'),
    sub: ['vpc.subnet', SUBNET],
    ...only(EVERYTHING, 'k8s', 'nodes'),
  },
  {
    k8s: {
      maintenance_policy: { maintenance_window: [{ start_time: '0:00', duration: '90m' }] },
      master_logging: { log_group_id: LOG_GROUP, audit_enabled: true, events_enabled: false },
    },
    nodes: {
      maintenance_policy: {
        auto_repair: false,
        maintenance_window: [
          { day: 'Friday', start_time: '10:15', duration: '4h30m' },
          { day: 'monday', start_time: '22:00', duration: '3h0m0s' },
        ],
      },
      deploy_policy: { max_expansion: 0, max_unavailable: 1 },
      container_runtime: 'containerd',
    },
  },
);

export const POLICIES_EDITS = {
  k8s: { maintenance_policy: { auto_upgrade: false }, master_logging: { kube_apiserver_enabled: true } },
  nodes: { maintenance_policy: {}, deploy_policy: { max_expansion: 1 } },
};
